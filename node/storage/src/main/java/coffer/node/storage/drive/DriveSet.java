package coffer.node.storage.drive;

import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Violations;
import coffer.node.storage.drive.DriveStatus.State;
import coffer.stage.Reason;
import coffer.worker.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The drives that a node has now, and what they share. Only the methods that say so block. */
final class DriveSet {
  private static final Logger LOG = LoggerFactory.getLogger(DriveSet.class);

  final DriveSetup setup;
  final DriveTimeouts timeouts;
  final Hardware hardware;
  final Claims claims;
  final MoveChecks checks;
  final Violations violations = new Violations();
  final PendingMoves pending = new PendingMoves();
  final Searches searches = new Searches();
  final CrowdedDrives crowded = new CrowdedDrives();

  final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
  final List<Runnable> serviceListeners = new CopyOnWriteArrayList<>();
  final List<Consumer<String>> correctionListeners = new CopyOnWriteArrayList<>();
  final List<Consumer<String>> damageListeners = new CopyOnWriteArrayList<>();

  private volatile List<Drive> drives = List.of();
  private volatile DriveChoice<Drive> choice;
  private volatile int expected = 2;
  private volatile boolean several;
  private volatile boolean closed;
  private volatile long time;
  private final Worker clock;

  DriveSet(DriveSetup setup, DriveTimeouts timeouts, Hardware hardware) {
    this.setup = setup;
    this.timeouts = timeouts;
    this.hardware = hardware;
    claims = new Claims(setup.clock().millis());
    checks = new MoveChecks(setup.guard(), claims, violations);
    choice = new DriveChoice<>(List.of(), setup.standalone());
    clock =
        setup.workers().add("checking the drives for hangs", this::tick).retrying(timeouts.tick());
  }

  /** The data folder first. */
  List<Drive> all() {
    return drives;
  }

  Drive data() {
    return drives.getFirst();
  }

  List<OpenDrive> inService() {
    return stores(Drive::open);
  }

  /** The drives in service, and those that serve only reads. */
  List<OpenDrive> readable() {
    return stores(Drive::readable);
  }

  private List<OpenDrive> stores(Function<Drive, @Nullable OpenDrive> store) {
    var open = new ArrayList<OpenDrive>();
    for (var drive : drives) {
      var serving = store.apply(drive);
      if (serving != null) {
        open.add(serving);
      }
    }
    return open;
  }

  DriveChoice<Drive> choice() {
    return choice;
  }

  /** Replaces the drives; call also after a drive's role has changed. */
  void set(List<Drive> now) {
    drives = List.copyOf(now);
    choice =
        new DriveChoice<>(
            now.stream().filter(drive -> !drive.known().role().isLeaving()).toList(),
            setup.standalone());
  }

  /**
   * Whether the node runs as one with several drives, so that writes take claims and faulty drives
   * are taken out of service. Once true, this stays true until the node stops.
   */
  boolean isSeveral() {
    return several;
  }

  /** Says how many drives are about to be opened, so that each takes only its share of memory. */
  void expect(int count) {
    expected = Math.max(2, count);
  }

  int sharing() {
    return expected;
  }

  synchronized void becomeSeveral() {
    if (!several && !closed) {
      // Writes to a single drive take no claims, so the drives must be asked for the siblings of
      // all blobs from before now.
      claims.forgetUntil(setup.clock().millis());
      several = true;
      clock.wakeIn(timeouts.tick());
    }
  }

  /**
   * The clock for hangs, in nanoseconds. It counts ticks, so that a process that was suspended does
   * not find all its drives hung.
   */
  long time() {
    return time;
  }

  private Duration tick() {
    time = time() + timeouts.tick().toNanos();
    drives.forEach(drive -> drive.watch.check());
    return timeouts.tick();
  }

  DriveIdentity identity(String id) {
    return new DriveIdentity(setup.store(), setup.node(), id);
  }

  /**
   * @param ofService whether a drive has entered or left service
   */
  void changed(boolean ofService) {
    if (closed) {
      return;
    }
    if (ofService) {
      pending.requestPass();
      serviceListeners.forEach(DriveSet::tell);
    }
    changeListeners.forEach(DriveSet::tell);
  }

  private static void tell(Runnable listener) {
    try {
      listener.run();
    } catch (RuntimeException failed) {
      LOG.warn("cannot report a change of the drives: {}", Reason.of(failed));
    }
  }

  void corrected(String piece) {
    correctionListeners.forEach(listener -> listener.accept(piece));
  }

  /**
   * Asks all drives in service at once.
   *
   * @param skipped the failures that leave a drive out of the answer
   */
  <T extends @Nullable Object> CompletableFuture<Map<OpenDrive, T>> askAll(
      Function<OpenDrive, CompletableFuture<T>> question, Predicate<Throwable> skipped) {
    var search = searches.begin();
    var asked = new LinkedHashMap<OpenDrive, CompletableFuture<T>>();
    inService().forEach(open -> asked.put(open, question.apply(open)));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .handle(
            (_, _) -> {
              search.end();
              requireOpen();
              var answers = new LinkedHashMap<OpenDrive, T>();
              asked.forEach(
                  (open, answer) -> {
                    if (!answer.isCompletedExceptionally()
                        || !skipped.test(answer.exceptionNow())) {
                      answers.put(open, answer.join());
                    }
                  });
              return answers;
            });
  }

  /** Asks all drives in service at once, and leaves out those that are closed or do not answer. */
  <T extends @Nullable Object> CompletableFuture<Map<OpenDrive, T>> askAll(
      Function<OpenDrive, CompletableFuture<T>> question) {
    return askAll(question, failure -> OpenDrive.is(Kind.CLOSED, failure));
  }

  /** Waits for an answer, and throws its failure. */
  static <T extends @Nullable Object> T await(CompletionStage<T> answer) {
    try {
      return answer.toCompletableFuture().get();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new ChunkStoreException(Kind.CLOSED, "interrupted");
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new ChunkStoreException(Kind.FAILED, Reason.of(failed));
    }
  }

  /** Waits until the deadline of {@link System#nanoTime} at most; returns whether it is done. */
  static <T extends @Nullable Object> boolean isDoneBy(CompletableFuture<T> answer, long deadline) {
    try {
      answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException unanswered) {
      LOG.trace("no answer", unanswered);
    }
    return answer.isDone();
  }

  /**
   * Fails if the drives are closed. Otherwise a caller could take an answer from no drives to mean
   * that the node has no pieces.
   */
  void requireOpen() {
    if (closed) {
      throw new ChunkStoreException(Kind.CLOSED, "the drives are closed");
    }
  }

  /**
   * Closes all stores. Blocks until they are closed. With several drives the wait is limited, and
   * drives that are hung or slow are not waited for.
   */
  void close() {
    synchronized (this) {
      closed = true;
    }
    clock.stop();
    var closing = new LinkedHashMap<Drive, CompletableFuture<Void>>();
    for (var drive : drives) {
      var open = drive.readable();
      boolean answers = open == null ? drive.state() != State.HUNG : !open.isSlow();
      var stopped = drive.watch.stop();
      if (answers) {
        closing.put(drive, stopped);
      }
    }
    long deadline = System.nanoTime() + 2 * timeouts.answer().toNanos();
    closing.forEach(
        (drive, stopped) -> {
          if (!several) {
            stopped.join();
          } else if (!isDoneBy(stopped, deadline)) {
            LOG.warn("{} does not close; its next start recovers it", drive);
          }
        });
  }
}
