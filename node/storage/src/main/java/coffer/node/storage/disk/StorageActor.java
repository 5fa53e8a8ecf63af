package coffer.node.storage.disk;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The actor of one drive. It owns the drive's {@link DiskQueue}, admits or refuses each job, and
 * starts it on a thread of that drive. It never touches the drive itself, so one that hangs blocks
 * neither a dispatcher nor shutdown.
 */
final class StorageActor {
  /** The actor's messages. */
  sealed interface Command {}

  record Submit(DiskJob<?> job) implements Command {}

  record Stop() implements Command {}

  /**
   * @param next takes another job for the same thread, unless that has left already
   */
  private record Completed(DiskJob<?> job, CompletableFuture<Optional<DiskJob<?>>> next)
      implements Command {}

  /**
   * The actor's dependencies.
   *
   * @param drives of the node
   * @param work runs a job and completes its answer; blocks
   * @param threads has a thread for each task
   * @param answers completes refusals, so that callers' continuations do not run in the actor
   * @param stopped runs when no further job will be started
   */
  record Parts(
      int drives,
      Consumer<DiskJob<?>> work,
      Executor threads,
      Executor answers,
      Runnable stopped) {}

  private final ActorRef<Command> self;
  private final Parts parts;
  private final DiskQueue queue;

  private StorageActor(ActorRef<Command> self, Parts parts) {
    this.self = self;
    this.parts = parts;
    queue = new DiskQueue(parts.drives);
  }

  /** It resumes after a failure, since a new queue would not know the jobs that are running. */
  static Behavior<Command> create(Parts parts) {
    return Behaviors.supervise(
            Behaviors.<Command>setup(
                context -> new StorageActor(context.getSelf(), parts).running()))
        .onFailure(SupervisorStrategy.resume());
  }

  private Behavior<Command> running() {
    return Behaviors.receive(
        (_, command) -> onCommand(command),
        (_, signal) -> {
          if (signal instanceof PostStop) {
            parts.stopped.run();
          }
          return Behaviors.same();
        });
  }

  private Behavior<Command> onCommand(Command command) {
    switch (command) {
      case Submit(var job) -> {
        if (!queue.offer(job)) {
          job.fail(new ChunkStoreException(Kind.BUSY, "the disk's queue is full"), parts.answers);
        }
      }
      case Completed(var job, var next) -> {
        queue.completed(job);
        var first = queue.poll();
        if (first != null && !next.complete(Optional.of(first))) {
          start(first);
        }
      }
      case Stop() -> {
        return Behaviors.stopped();
      }
    }
    for (var job = queue.poll(); job != null; job = queue.poll()) {
      start(job);
    }
    return Behaviors.same();
  }

  private void start(DiskJob<?> job) {
    parts.threads.execute(() -> work(job));
  }

  /** On a thread of the drive. */
  private void work(DiskJob<?> first) {
    var job = Optional.<DiskJob<?>>of(first);
    while (job.isPresent()) {
      parts.work.accept(job.get());
      var next = new CompletableFuture<Optional<DiskJob<?>>>();
      self.tell(new Completed(job.get(), next));
      next.complete(Optional.empty());
      job = next.join();
    }
  }
}
