package coffer.lab.cluster;

import java.time.Duration;

/**
 * What happens to data on its way from one place to another.
 *
 * @param delay by which it arrives later
 * @param jitter the most by which the delay varies, up and down; the order is kept
 * @param loss share of lost packets, from 0 to 1, which TCP sends again
 * @param bytesPerSecond the most that passes; 0 for no limit
 */
public record LinkCondition(Duration delay, Duration jitter, double loss, long bytesPerSecond) {
  /** Data passes as it comes. */
  public static final LinkCondition FREE = new LinkCondition(Duration.ZERO, Duration.ZERO, 0, 0);

  public LinkCondition {
    if (delay.isNegative() || jitter.isNegative() || !(loss >= 0 && loss <= 1)) {
      throw new IllegalArgumentException("invalid delay, jitter or loss");
    }
    if (bytesPerSecond < 0) {
      throw new IllegalArgumentException("a rate must not be negative");
    }
  }

  public static LinkCondition delayed(Duration delay, Duration jitter) {
    return new LinkCondition(delay, jitter, 0, 0);
  }

  public static LinkCondition losing(double share) {
    return new LinkCondition(Duration.ZERO, Duration.ZERO, share, 0);
  }

  public static LinkCondition limited(long bytesPerSecond) {
    return new LinkCondition(Duration.ZERO, Duration.ZERO, 0, bytesPerSecond);
  }

  /** Returns what happens to data that meets both. */
  LinkCondition and(LinkCondition other) {
    long slower =
        bytesPerSecond == 0 || other.bytesPerSecond == 0
            ? Math.max(bytesPerSecond, other.bytesPerSecond)
            : Math.min(bytesPerSecond, other.bytesPerSecond);
    return new LinkCondition(
        delay.plus(other.delay),
        jitter.plus(other.jitter),
        1 - (1 - loss) * (1 - other.loss),
        slower);
  }
}
