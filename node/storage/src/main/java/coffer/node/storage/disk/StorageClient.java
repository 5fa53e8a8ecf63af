package coffer.node.storage.disk;

import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The way to a drive's {@link StorageActor}. Every task gets an answer: those that the actor has
 * not started when it stops fail with CLOSED. Safe for use by several threads.
 */
final class StorageClient {
  private static final String DISPATCHER = "coffer.storage-dispatcher";

  private final ChunkStore store;
  private final ActorRef<StorageActor.Command> actor;
  private final Executor answers;

  /** Whoever removes a job answers it. */
  private final Set<DiskJob<?>> unstarted = ConcurrentHashMap.newKeySet();

  private final Executor leftovers = new SerialExecutor();
  private volatile boolean stopped;

  /** Starts the actor of one of so many drives. */
  StorageClient(ChunkStore store, int drives, ActorSystem<?> system) {
    this.store = store;
    answers = system.executionContext();
    var parts =
        new StorageActor.Parts(drives, this::run, SerialExecutor.THREADS, answers, this::onStop);
    actor =
        system.systemActorOf(
            StorageActor.create(parts),
            "storage-" + UUID.randomUUID(),
            DispatcherSelector.fromConfig(DISPATCHER));
  }

  <T> CompletionStage<T> ask(DiskTask<T> task) {
    var job = new DiskJob<>(task);
    unstarted.add(job);
    var _ = job.answer.whenComplete((_, _) -> unstarted.remove(job));
    if (stopped) {
      cancel(job);
    } else {
      actor.tell(new StorageActor.Submit(job));
    }
    return job.answer;
  }

  /** For continuations that should not hold a thread of the drive. */
  Executor answers() {
    return answers;
  }

  private void run(DiskJob<?> job) {
    if (unstarted.remove(job)) {
      job.run(store);
    }
  }

  void stop() {
    actor.tell(new StorageActor.Stop());
  }

  private void onStop() {
    stopped = true;
    unstarted.forEach(this::cancel);
  }

  private void cancel(DiskJob<?> job) {
    if (job.task instanceof DiskTask.Abandon) {
      // Its open file would keep the drive from being unmounted.
      leftovers.execute(() -> run(job));
    } else if (unstarted.remove(job)) {
      job.fail(new ChunkStoreException(Kind.CLOSED, "the chunk store is closed"), Runnable::run);
    }
  }
}
