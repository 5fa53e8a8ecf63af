package coffer.node.runtime.clock;

import java.time.Duration;

/**
 * The pauses of background work, which tests shorten all alike with the system property {@code
 * coffer.intervals.divisor}. Not for timeouts: the machine is no faster.
 */
public final class Intervals {
  private static final int DIVISOR = Math.max(1, Integer.getInteger("coffer.intervals.divisor", 1));

  private Intervals() {}

  public static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds).dividedBy(DIVISOR);
  }
}
