package coffer.store.identity;

import coffer.policy.Principal;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The directory of accounts, users and access keys. Look-ups happen for each request and must not
 * block.
 */
public interface Identities {

  /**
   * @param secret the secret access key; never logged
   * @param generation see {@link coffer.iam.record.AccessKey}; 0 for the first
   */
  record AccessKey(String accessKeyId, String secret, Principal principal, long generation) {
    public AccessKey(String accessKeyId, String secret, Principal principal) {
      this(accessKeyId, secret, principal, 0);
    }

    @Override
    public String toString() {
      return "AccessKey[" + accessKeyId + "]";
    }
  }

  Optional<AccessKey> accessKey(String accessKeyId);

  /**
   * The identity with its current policies, for the creator of a session; empty if it no longer
   * exists.
   */
  Optional<Principal> principal(String arn);

  /**
   * The user that a {@linkplain coffer.policy.BoundArn stored name} means, with its present name
   * and policies; empty if it no longer exists.
   */
  default Optional<Principal> holder(String storedName) {
    return principal(storedName);
  }

  /** Whether an account has a role of exactly this name, under any path. */
  default boolean hasRole(String account, String name) {
    return false;
  }

  /**
   * Whether a user or root user has an active access key that passes a test; true if that is not
   * known.
   */
  default boolean hasKey(Principal holder, Predicate<AccessKey> test) {
    return true;
  }

  /**
   * The principal of temporary credentials, with the current policies of its user or role; empty if
   * that no longer exists.
   */
  default Optional<Principal> principal(TemporaryTicket ticket) {
    return Optional.empty();
  }

  /**
   * Records the use of an access key after its signature has been verified. Must not block.
   *
   * @param service the service that the request was signed for
   */
  default void used(AccessKey key, String service) {}
}
