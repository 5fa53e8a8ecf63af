package coffer.worker;

/**
 * The one rate limiter. Tokens can be overdrawn, and those who wait are served in order, also when
 * the rate changes. Times are those of {@link System#nanoTime}. Not safe for several threads.
 */
public final class TokenBucket {
  private static final double SECOND = 1e9;

  private double taken;
  private double earned;
  private long filledAt;

  public TokenBucket(double tokens, long now) {
    earned = tokens;
    filledAt = now;
  }

  /** Adds the tokens since the last call. Time may seem to go back if it is read before a lock. */
  public void fill(double perSecond, double capacity, long now) {
    long nanos = Math.max(0, now - filledAt);
    earned = Math.min(earned + nanos / SECOND * perSecond, taken + capacity);
    filledAt += nanos;
  }

  /** Takes tokens, or gives them back if negative; returns how many were taken before them. */
  public double take(double tokens) {
    double before = taken;
    taken += tokens;
    return before;
  }

  /** Negative while it is overdrawn. */
  public double left() {
    return earned - taken;
  }

  /** How many of all the tokens taken have been earned. */
  public double paid() {
    return Math.min(earned, taken);
  }

  /** The time until so many are {@link #paid}; 0 if they are. */
  public long nanosUntil(double paid, double perSecond) {
    return Math.max(0, Math.round((paid - earned) / perSecond * SECOND));
  }
}
