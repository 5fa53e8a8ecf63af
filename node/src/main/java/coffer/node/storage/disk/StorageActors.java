package coffer.node.storage.disk;

import coffer.node.runtime.dispatch.SerialExecutor;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.StorageActor.Work;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;

/**
 * The workers of one disk, each of which does one task at a time. At most {@link #QUEUE_MAX} tasks
 * wait; further ones are refused as BUSY.
 */
final class StorageActors {
  private static final int QUEUE_MAX = 1024;
  private static final int WRITERS = 16;
  private static final int READERS = 8;
  private static final int FEWEST = 4;
  private static final String DISPATCHER = "coffer.storage-dispatcher";

  /** The mailbox of a worker. */
  interface Worker extends Consumer<Work<?>> {}

  private final List<Worker> writers;
  private final List<Worker> readers;
  private final List<Worker> finders;
  private final Semaphore claims = new Semaphore(QUEUE_MAX);
  private final Semaphore questions = new Semaphore(QUEUE_MAX);
  private final AtomicInteger next = new AtomicInteger();

  /** For periodic maintenance. */
  final Worker maintenance;

  /**
   * Finishes blobs while another sync is in progress: the next sync covers all that wait for it.
   */
  final Worker finisher;

  /** Completes blobs that were finished together, so that the next sync need not wait. */
  final Executor answers;

  private StorageActors(ActorSystem<?> system, int drives, Function<String, Worker> start) {
    writers = several(Math.clamp(4 * WRITERS / drives, FEWEST, WRITERS), "writer", start);
    readers = several(Math.clamp(6 * READERS / drives, FEWEST, READERS), "reader", start);
    finders = several(FEWEST, "finder", start);
    finisher = start.apply("finisher");
    maintenance = start.apply("maintenance");
    answers = system.executionContext();
  }

  /** {@link StorageActor}s, for a node's only disk. */
  static StorageActors onDispatcher(ActorSystem<?> system) {
    Props props = DispatcherSelector.fromConfig(DISPATCHER);
    return new StorageActors(
        system,
        1,
        name -> system.systemActorOf(StorageActor.create(), "storage-" + name, props)::tell);
  }

  /**
   * For one of several drives. Actors that hang would take the dispatcher from the other drives,
   * and keep the actor system from ending.
   */
  static StorageActors onOwnThreads(ActorSystem<?> system, int drives) {
    return new StorageActors(
        system,
        drives,
        name -> {
          var executor = new SerialExecutor();
          return work -> executor.execute(work::run);
        });
  }

  private static List<Worker> several(int count, String kind, Function<String, Worker> start) {
    return IntStream.range(0, count).mapToObj(index -> start.apply(kind + "-" + index)).toList();
  }

  /** The next writer, round robin. */
  Worker writer() {
    return nextOf(writers);
  }

  /** The next reader, round robin. */
  Worker reader() {
    return nextOf(readers);
  }

  private Worker nextOf(List<Worker> workers) {
    return workers.get(Math.floorMod(next.getAndIncrement(), workers.size()));
  }

  <T extends @Nullable Object> CompletionStage<T> ask(Worker worker, Callable<T> work) {
    return limited(claims, worker, work);
  }

  /** As {@link #ask}, for the catalogue: while it is audited, no read waits behind a question. */
  <T> CompletionStage<T> find(Callable<T> work) {
    return limited(questions, nextOf(finders), work);
  }

  private static <T extends @Nullable Object> CompletionStage<T> limited(
      Semaphore places, Worker worker, Callable<T> work) {
    if (!places.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new ChunkStoreException(Kind.BUSY, "the disk's queue is full"));
    }
    var done = new CompletableFuture<T>();
    worker.accept(new Work<>(work, done, places::release));
    return done;
  }

  /** As {@link #ask}, but never refused. */
  <T extends @Nullable Object> CompletionStage<T> always(Worker worker, Callable<T> work) {
    var done = new CompletableFuture<T>();
    worker.accept(new Work<>(work, done, () -> {}));
    return done;
  }
}
