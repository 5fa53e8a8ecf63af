package coffer.node.runtime.clock;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures for how long a condition has held without a break. It counts {@link AwakeTime}, so a
 * pause of this process is not blamed on a disk or on another node. For one thread.
 */
public final class ConditionTimer {
  private final AwakeTime awake;
  private final Duration limit;
  private Duration held = Duration.ZERO;

  /**
   * @param tick the pause between the calls of {@link #hasLasted}
   */
  public ConditionTimer(LongSupplier nanoTime, Duration tick, Duration limit) {
    awake = new AwakeTime(nanoTime, tick);
    this.limit = limit;
  }

  /** Records whether the condition holds now, and returns whether it has held for the limit. */
  public boolean hasLasted(boolean holds) {
    var elapsed = awake.tick();
    held = holds ? held.plus(elapsed) : Duration.ZERO;
    return held.compareTo(limit) >= 0;
  }

  public void reset() {
    held = Duration.ZERO;
  }
}
