package coffer.node.storage.disk;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A task with its answer. Compared by identity. */
final class DiskJob<T> {
  final DiskTask<T> task;
  final CompletableFuture<T> answer = new CompletableFuture<>();

  DiskJob(DiskTask<T> task) {
    this.task = task;
  }

  /** Blocks. */
  void run(ChunkStore store) {
    try {
      answer.complete(task.run(store));
    } catch (RuntimeException failed) {
      fail(failed, Runnable::run);
    } catch (Error fatal) {
      fail(new IllegalStateException(fatal), Runnable::run);
    }
  }

  /** Fails its stream at once, and its answer on the executor. */
  void fail(RuntimeException cause, Executor answers) {
    if (task instanceof DiskTask.OfStream<?> step) {
      step.stream().fail(cause);
    }
    answers.execute(() -> answer.completeExceptionally(cause));
  }
}
