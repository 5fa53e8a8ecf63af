package coffer.lab.gateway;

/**
 * A fault between applications and S3: what happens to a share of some requests.
 *
 * @param share of the matching requests, more than 0 and at most 1
 */
public record TrafficRule(RequestFilter filter, double share, Effect effect) {
  public TrafficRule {
    if (!(share > 0 && share <= 1)) {
      throw new IllegalArgumentException("a share must be more than 0% and at most 100%");
    }
  }

  /** A rule for all matching requests. */
  public static TrafficRule always(RequestFilter filter, Effect effect) {
    return new TrafficRule(filter, 1, effect);
  }
}
