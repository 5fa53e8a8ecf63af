package coffer.node.backup;

import coffer.node.runtime.pace.Throttle;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The pace at which a backup reads: its limit, or a tenth of it while the machine's processors are
 * busy with something else. Priorities of processes would not do: Linux weighs sessions and
 * services first, and a backup is a session of its own.
 */
final class Pace {
  private static final int SHARE_WHEN_BUSY = 10;

  private final Throttle limit;
  private final Throttle whenBusy;
  private final BooleanSupplier busy;

  /**
   * @param bytesPerSecond the limit
   * @param busy whether others need the processors now
   */
  Pace(long bytesPerSecond, BooleanSupplier busy, LongSupplier nanoTime, Throttle.Sleeper sleeper) {
    limit = Throttle.of((double) bytesPerSecond, Duration.ZERO, nanoTime, sleeper);
    whenBusy =
        Throttle.of((double) bytesPerSecond / SHARE_WHEN_BUSY, Duration.ZERO, nanoTime, sleeper);
    this.busy = busy;
  }

  static Pace of(long bytesPerSecond) {
    return new Pace(
        bytesPerSecond, new OtherLoad()::isHigh, System::nanoTime, Throttle.Sleeper.THREAD);
  }

  /** Waits until these bytes may be read. */
  void take(long bytes) throws IOException {
    try {
      (busy.getAsBoolean() ? whenBusy : limit).take(bytes);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }
}
