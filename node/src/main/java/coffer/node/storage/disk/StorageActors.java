package coffer.node.storage.disk;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.StorageActor.Command;
import coffer.node.storage.disk.StorageActor.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;

/**
 * The pool of {@link StorageActor}s of one disk. At most {@link #QUEUE_MAX} tasks wait; further
 * ones are refused as BUSY.
 */
final class StorageActors {
  private static final int QUEUE_MAX = 1024;
  private static final int WRITERS = 16;
  private static final int READERS = 8;
  private static final String DISPATCHER = "coffer.storage-dispatcher";

  private final List<ActorRef<Command>> writers = new ArrayList<>();
  private final List<ActorRef<Command>> readers = new ArrayList<>();
  private final Semaphore claims = new Semaphore(QUEUE_MAX);
  private final AtomicInteger next = new AtomicInteger();

  /** For periodic maintenance. */
  final ActorRef<Command> maintenance;

  /**
   * Finishes blobs while another sync is in progress: the next sync covers all that wait for it.
   */
  final ActorRef<Command> finisher;

  /** Completes blobs that were finished together, so that the next sync need not wait. */
  final Executor answers;

  StorageActors(ActorSystem<?> system) {
    for (int index = 0; index < WRITERS; index++) {
      writers.add(spawn(system, "storage-writer-" + index));
    }
    for (int index = 0; index < READERS; index++) {
      readers.add(spawn(system, "storage-reader-" + index));
    }
    finisher = spawn(system, "storage-finisher");
    maintenance = spawn(system, "storage-maintenance");
    answers = system.executionContext();
  }

  private static ActorRef<Command> spawn(ActorSystem<?> system, String name) {
    Props onItsDispatcher = DispatcherSelector.fromConfig(DISPATCHER);
    return system.systemActorOf(StorageActor.create(), name, onItsDispatcher);
  }

  /** The next writer, round robin. */
  ActorRef<Command> writer() {
    return writers.get(Math.floorMod(next.getAndIncrement(), WRITERS));
  }

  /** The next reader, round robin. */
  ActorRef<Command> reader() {
    return readers.get(Math.floorMod(next.getAndIncrement(), READERS));
  }

  <T extends @Nullable Object> CompletionStage<T> ask(ActorRef<Command> actor, Callable<T> work) {
    if (!claims.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new ChunkStoreException(Kind.BUSY, "the disk's queue is full"));
    }
    var done = new CompletableFuture<T>();
    actor.tell(new Work<>(work, done, claims::release));
    return done;
  }

  /** As {@link #ask}, but never refused. */
  <T extends @Nullable Object> CompletionStage<T> always(
      ActorRef<Command> actor, Callable<T> work) {
    var done = new CompletableFuture<T>();
    actor.tell(new Work<>(work, done, () -> {}));
    return done;
  }
}
