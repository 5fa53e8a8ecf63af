package coffer.iam.record;

import org.jspecify.annotations.Nullable;

/**
 * The most that an account or a user may ask of one node in a second. Null stands for no limit.
 *
 * @param bytes of the bodies of requests and responses together
 */
public record RateLimit(@Nullable Long requests, @Nullable Long bytes) {
  public static final RateLimit NONE = new RateLimit(null, null);
}
