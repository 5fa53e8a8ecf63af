package coffer.simulation.limit;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The limits and periods that are small on all nodes, for a whole run. */
public record Shrinking(Map<Limit, Long> limits, Map<Period, Duration> periods) {
  /**
   * @param shrinksLimits whether two thirds of the limits are small, or none
   * @param uploadsWait whether uploads must outlast pauses of minutes, which a node that is short
   *     of memory or patience need not allow
   */
  public static Shrinking random(
      RandomGenerator random, boolean shrinksLimits, boolean uploadsWait) {
    var periods = Period.shortened(random);
    var limits = new EnumMap<Limit, Long>(Limit.class);
    for (var limit : Limit.of(Limit.Span.RUN)) {
      if (shrinksLimits && random.nextInt(3) > 0) {
        limits.put(limit, limit.small(random));
      }
    }
    if (uploadsWait) {
      periods.remove(Period.UNFINISHED_PIECE);
      limits.remove(Limit.TRANSFER_BYTES);
      limits.remove(Limit.STRIPE_BYTES);
      limits.remove(Limit.LAGGING_BYTES);
    }
    return new Shrinking(limits, periods);
  }
}
