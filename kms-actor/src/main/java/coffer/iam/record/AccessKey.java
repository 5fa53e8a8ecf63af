package coffer.iam.record;

import java.util.Arrays;

/**
 * The stored record of a user's access key.
 *
 * @param user the name of its user; empty for the root user of an {@link Account}
 * @param sealed the secret access key, encrypted under the root key
 * @param createdMillis milliseconds since 1970, UTC
 */
public record AccessKey(
    String id, String account, String user, boolean active, byte[] sealed, long createdMillis) {

  /** The purpose under which the root key wraps the secret of an access key. */
  public static String purpose(String id) {
    return "iam-secret/" + id;
  }

  public AccessKey with(boolean nowActive) {
    return new AccessKey(id, account, user, nowActive, sealed, createdMillis);
  }

  public AccessKey of(String renamedUser) {
    return new AccessKey(id, account, renamedUser, active, sealed, createdMillis);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AccessKey that
        && id.equals(that.id)
        && account.equals(that.account)
        && user.equals(that.user)
        && active == that.active
        && Arrays.equals(sealed, that.sealed)
        && createdMillis == that.createdMillis;
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  @Override
  public String toString() {
    return "AccessKey[" + id + "]";
  }
}
