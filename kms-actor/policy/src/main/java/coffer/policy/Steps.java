package coffer.policy;

import java.util.List;

/**
 * The work of one evaluation of policies. A step is about the comparison of two characters. Tenants
 * write the policies and anybody the requests, so an evaluation that needs more than {@link #MAX}
 * steps is given up, and denies. Not thread-safe.
 */
public final class Steps {
  /** A few milliseconds. Usual requests take a few thousand steps. */
  public static final int MAX = 2_000_000;

  /** Of a request that is evaluated for each of its keys, of which it can have a thousand. */
  public static final long OF_REQUEST_MAX = 100L * MAX;

  private static final long LOOK_UP = 50;

  private final long max;
  private long taken;

  final ComparedText compared = new ComparedText(this);

  /** Ends an evaluation. Whoever catches it must deny the request. */
  static final class Exceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Exceeded() {
      super(null, null, false, false);
    }
  }

  public Steps() {
    this(MAX);
  }

  private Steps(long max) {
    this.max = max;
  }

  /** For work that is small because Coffer chooses one of the two texts. */
  static Steps unlimited() {
    return new Steps(Long.MAX_VALUE);
  }

  public long taken() {
    return taken;
  }

  /** Finds the values of a condition key, and counts that. */
  List<String> lookUp(ConditionValues request, String key) {
    var values = request.of(key);
    take(LOOK_UP + key.length() + 4L * values.size());
    return values;
  }

  /**
   * @throws Exceeded if these are too many
   */
  void take(long steps) {
    taken += steps;
    if (taken > max) {
      throw new Exceeded();
    }
  }
}
