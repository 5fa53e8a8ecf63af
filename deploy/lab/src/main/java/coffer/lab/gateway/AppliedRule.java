package coffer.lab.gateway;

import java.util.function.Consumer;

/** A {@link TrafficRule} under way. Closing it ends the fault. */
public final class AppliedRule implements AutoCloseable {
  private final String fault;
  private final TrafficRule rule;
  private final long seed;
  private final Consumer<AppliedRule> onEnd;
  private final Quota quota;
  private final Line up;
  private final Line down;
  private volatile boolean ended;

  AppliedRule(String fault, TrafficRule rule, long seed, Quota quota, Consumer<AppliedRule> onEnd) {
    this.fault = fault;
    this.rule = rule;
    this.seed = seed;
    this.quota = quota;
    this.onEnd = onEnd;
    this.up = line(seed);
    this.down = line(mix(seed));
  }

  private Line line(long randomness) {
    return switch (rule.effect()) {
      case Effect.Bandwidth(var bytesPerSecond) -> new Throttle(bytesPerSecond);
      case Effect.Loss(var share) -> new LossyLine(share, randomness);
      default -> new Throttle(Long.MAX_VALUE);
    };
  }

  /** The fault as its user wrote it. */
  String fault() {
    return fault;
  }

  Effect effect() {
    return rule.effect();
  }

  Line up() {
    return up;
  }

  Line down() {
    return down;
  }

  Quota quota() {
    return quota;
  }

  /** Runs the action when a rule for the next requests has affected the last of them. */
  public void whenUsedUp(Runnable action) {
    quota.whenUsedUp(action);
  }

  boolean ended() {
    return ended;
  }

  /**
   * Decides whether the rule touches a request. With the same seed, the same identity has the same
   * fate.
   *
   * @param identity from {@link RequestIdentities}
   * @return a number from 0 to 1 for the details of the effect, or -1 if the request is spared
   */
  double draw(String zone, S3Call call, long identity) {
    if (ended || !rule.filter().matches(zone, call)) {
      return -1;
    }
    long mixed = mix(seed ^ identity);
    return fraction(mixed) < rule.share() ? fraction(mix(mixed)) : -1;
  }

  private static double fraction(long random) {
    return (random >>> 11) * 0x1p-53;
  }

  /** The finalizer of SplitMix64, with its increment. */
  static long mix(long value) {
    long mixed = value + 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  @Override
  public void close() {
    ended = true;
    onEnd.accept(this);
  }
}
