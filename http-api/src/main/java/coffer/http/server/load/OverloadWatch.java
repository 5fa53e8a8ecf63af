package coffer.http.server.load;

import coffer.http.server.load.Overload.Cause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** The decision whether a node is overloaded, and by what. Thread-safe. */
final class OverloadWatch implements Lane.Pressure {
  /** An overload lasts this long after its last sign, so that polls of the status see it. */
  static final long LASTING_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long CPU_PERIOD_NANOS = Duration.ofMillis(500).toNanos();
  private static final double CPU_BUSY = 0.85;

  private final LongSupplier nanoTime;
  private final DoubleSupplier cpuLoad;
  private Cause cause = Cause.CPU;
  private long signAt;
  private long refused;
  private long cpuAt;
  private volatile Cause measured = Cause.CONNECTIONS;

  /**
   * @param cpuLoad the share of the available CPU time that was used since the last call
   */
  OverloadWatch(LongSupplier nanoTime, DoubleSupplier cpuLoad) {
    this.nanoTime = nanoTime;
    this.cpuLoad = cpuLoad;
    signAt = nanoTime.getAsLong() - LASTING_NANOS;
    cpuAt = signAt;
  }

  @Override
  public synchronized void report(boolean memory, boolean refusal) {
    var now = memory ? Cause.MEMORY : slowPart();
    if (refusal || now != Cause.CONNECTIONS) {
      report(now, refusal);
    }
  }

  synchronized void report(Cause now, boolean refusal) {
    if (!isOverloaded()) {
      refused = 0;
    }
    refused += refusal ? 1 : 0;
    cause = now;
    signAt = nanoTime.getAsLong();
  }

  /** Before the first measurement, only a full queue can have refused a request. */
  private Cause slowPart() {
    return nanoTime.getAsLong() - cpuAt < LASTING_NANOS ? measured : Cause.CONNECTIONS;
  }

  @Override
  public void measure() {
    long now = nanoTime.getAsLong();
    long passed;
    synchronized (this) {
      passed = now - cpuAt;
      if (passed < CPU_PERIOD_NANOS) {
        return;
      }
      cpuAt = now;
    }
    double load = cpuLoad.getAsDouble();
    // The first reading covers the quiet time before.
    if (passed >= LASTING_NANOS) {
      measured = Cause.CONNECTIONS;
    } else {
      measured = load >= CPU_BUSY ? Cause.CPU : Cause.STORAGE;
    }
  }

  @Override
  public synchronized boolean isCpuBusy() {
    return slowPart() == Cause.CPU;
  }

  private boolean isOverloaded() {
    return nanoTime.getAsLong() - signAt < LASTING_NANOS;
  }

  synchronized Optional<Overload> overload(int waiting) {
    return isOverloaded() ? Optional.of(new Overload(cause, waiting, refused)) : Optional.empty();
  }
}
