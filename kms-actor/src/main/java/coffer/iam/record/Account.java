package coffer.iam.record;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored record of an account. One of a configuration file has a record only once the API has
 * changed it.
 *
 * @param name unique; empty for an account of a configuration file
 * @param createdMillis milliseconds since 1970, UTC; 0 for an account of a configuration file
 * @param rootKeyId the access key of its root user; null for an account of a configuration file
 * @param limit for all of its requests together
 * @param userLimits by the name of the user, in lower case
 */
public record Account(
    String id,
    String name,
    State state,
    long createdMillis,
    @Nullable String rootKeyId,
    AccountQuota quota,
    RateLimit limit,
    Map<String, RateLimit> userLimits) {
  /** The record of a deleted account stays, so that its ID is never given to another. */
  public enum State {
    ACTIVE,
    SUSPENDED,
    DELETED
  }

  public Account {
    userLimits = Map.copyOf(userLimits);
  }

  /** An account of a configuration file that the API has not changed. */
  public static Account configured(String id) {
    return new Account(id, "", State.ACTIVE, 0, null, AccountQuota.NONE, RateLimit.NONE, Map.of());
  }

  /** All that stays of a deleted account. */
  public Account deleted() {
    return configured(id).with(State.DELETED);
  }

  public Account with(State now) {
    return new Account(id, name, now, createdMillis, rootKeyId, quota, limit, userLimits);
  }

  public Account with(AccountQuota now) {
    return new Account(id, name, state, createdMillis, rootKeyId, now, limit, userLimits);
  }

  public Account with(RateLimit now) {
    return new Account(id, name, state, createdMillis, rootKeyId, quota, now, userLimits);
  }

  public Account withUserLimits(Map<String, RateLimit> now) {
    return new Account(id, name, state, createdMillis, rootKeyId, quota, limit, now);
  }

  public Account withRootKey(String now) {
    return new Account(id, name, state, createdMillis, now, quota, limit, userLimits);
  }
}
