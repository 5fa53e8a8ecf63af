package coffer.node.storage.disk;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * An executor of one disk's blocking work, one task at a time, on a dispatcher of its own. Each
 * disk has several; all work on a blob that is being written goes to the same one, which keeps it
 * in order. Messages stay inside the process and carry chunks by reference.
 */
final class StorageActor {

  /** The actor's messages. */
  sealed interface Command {}

  /**
   * A task on the store.
   *
   * @param done completed on the storage dispatcher
   * @param claim frees the place in the disk's queue when the task starts
   */
  record Work<T>(Callable<T> work, CompletableFuture<T> done, Runnable claim) implements Command {

    void run() {
      claim.run();
      try {
        done.complete(work.call());
      } catch (Exception failed) {
        done.completeExceptionally(failed);
      }
    }
  }

  private StorageActor() {}

  static Behavior<Command> create() {
    return Behaviors.receiveMessage(
        command ->
            switch (command) {
              case Work<?> work -> {
                work.run();
                yield Behaviors.same();
              }
            });
  }
}
