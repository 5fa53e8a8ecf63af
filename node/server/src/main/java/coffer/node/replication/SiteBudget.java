package coffer.node.replication;

import coffer.node.client.copy.VersionUpload;
import coffer.node.runtime.pace.Throttle;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * What the rules of one site share: its rate limit, and the requests that may be on their way. Each
 * rule that is busy gets an equal part of those at once, without waiting for the others to give
 * theirs back. So a rule that is slow or stuck holds up no other.
 */
final class SiteBudget {
  /** What is on its way at once: 128 small objects, or 16 streams of large ones. */
  private static final int UNITS = 128;

  /** For rules that still use a larger part than is theirs now, and for very many rules. */
  private static final int UNITS_MAX = 4 * UNITS;

  private static final int UNITS_OF_STREAM = 8;
  private static final long SMALL_BYTES = 1 << 20;

  /** Under a rate limit fewer bodies are sent at once, or each would look dead to the site. */
  private static final long RATE_OF_UNIT = 64 << 10;

  /** Without it, each wait for the disk or for an answer would be lost to the rate. */
  private static final Duration RATE_CREDIT = Duration.ofMillis(250);

  private static final CompletableFuture<Void> NOTHING_BEFORE =
      CompletableFuture.completedFuture(null);

  private final Throttle rate;
  private final int units;
  private final Semaphore free = new Semaphore(UNITS_MAX, true);
  private final AtomicInteger busyRules = new AtomicInteger();
  private final Map<String, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

  /**
   * @param bytesPerSecond 0 for no limit
   */
  SiteBudget(long bytesPerSecond) {
    rate = bytesPerSecond == 0 ? Throttle.NONE : Throttle.of(bytesPerSecond, RATE_CREDIT);
    units = bytesPerSecond == 0 ? UNITS : Math.clamp(bytesPerSecond / RATE_OF_UNIT, 1, UNITS);
  }

  Throttle rate() {
    return rate;
  }

  Share share() {
    return new Share();
  }

  /** Runs work after all that was begun for the same path, by whatever rule or scan. */
  void inTurn(String path, Runnable work) {
    var mine = new CompletableFuture<Void>();
    var before = Objects.requireNonNullElse(turns.put(path, mine), NOTHING_BEFORE);
    try {
      Waits.of(before);
      work.run();
    } finally {
      // If this wait was interrupted, the next in line must still wait for the work before it.
      var _ =
          before.thenRun(
              () -> {
                turns.remove(path, mine);
                mine.complete(null);
              });
    }
  }

  /** The part of one rule. */
  final class Share {
    /** Keeps small objects from passing a large one for ever. */
    private final Semaphore queue = new Semaphore(1, true);

    private int used;

    /** Waits for room for so many bytes, and does the work. */
    <T> T use(long bytes, Supplier<T> work) {
      int needed = bytes <= SMALL_BYTES ? 1 : UNITS_OF_STREAM * VersionUpload.streams(bytes);
      Waits.holding(queue, 1, () -> Waits.on(() -> take(needed)));
      try {
        return Waits.holding(free, needed, work);
      } finally {
        giveBack(needed);
      }
    }

    private synchronized int take(int needed) throws InterruptedException {
      while (used > 0 && used + needed > units / busyRules.get()) {
        wait();
      }
      if (used == 0) {
        busyRules.incrementAndGet();
      }
      used += needed;
      return used;
    }

    private synchronized void giveBack(int taken) {
      used -= taken;
      if (used == 0) {
        busyRules.decrementAndGet();
      }
      notifyAll();
    }
  }
}
