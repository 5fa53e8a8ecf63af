package coffer.store.session;

import coffer.policy.Grantee;
import coffer.policy.Principal;
import java.util.List;
import java.util.Map;

/**
 * The revocations of sessions that a node knows at one moment. They have rising numbers. A session
 * carries the number of the latest one before it, and ends with any later one that covers it, so no
 * clock decides. Pure.
 *
 * @param latest the number of the last revocation; 0 before the first
 * @param forgotten the highest number among those whose scopes are no longer stored. They count as
 *     covering all sessions, so that none comes back
 * @param numbers by the {@linkplain SessionScope scope's} bucket, then by the {@linkplain
 *     coffer.policy.BoundArn stored name} of its principal
 */
public record Revocations(long latest, long forgotten, Map<String, Map<String, Long>> numbers) {
  /** Those of a store in which no session was ever ended. */
  public static final Revocations NONE = new Revocations(0, 0, Map.of());

  /**
   * Whether a session has been ended. One comparison, unless it is older than a revocation.
   *
   * @param before the latest revocation before the session
   * @param creator with its present and former names
   */
  public boolean end(long before, String bucket, Principal creator) {
    return before < latest
        && (endAll(before, bucket)
            || creator.namedBy(name -> endThoseOf(before, bucket, name)) != Grantee.NONE);
  }

  /** The same for a creator that is known by its stored names. */
  boolean end(long before, String bucket, List<String> names) {
    return endAll(before, bucket)
        || names.stream().anyMatch(name -> endThoseOf(before, bucket, name));
  }

  private boolean endAll(long before, String bucket) {
    return before < forgotten || before < number(bucket, SessionScope.ALL);
  }

  private boolean endThoseOf(long before, String bucket, String name) {
    return before < number(bucket, name) || before < number(SessionScope.ALL, name);
  }

  private long number(String bucket, String name) {
    return numbers.getOrDefault(bucket, Map.of()).getOrDefault(name, 0L);
  }
}
