package coffer.iam.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored record of a user's access key.
 *
 * @param user the name of its user; empty for the root user of an {@link Account}
 * @param sealed the secret access key, encrypted under the root key
 * @param createdMillis milliseconds since 1970, UTC
 * @param terms null unless the key was imported
 * @param generation a random number that changes whenever the sessions made from the key end for
 *     good; null until then
 */
public record AccessKey(
    String id,
    String account,
    String user,
    boolean active,
    byte[] sealed,
    long createdMillis,
    @JsonInclude(Include.NON_NULL) @Nullable Terms terms,
    @JsonInclude(Include.NON_NULL) @Nullable Long generation) {

  /**
   * The properties that only imported keys have.
   *
   * @param policy JSON; if present, it has to allow each request besides the user's policies
   * @param expiresMillis milliseconds since 1970, UTC; null for never
   */
  public record Terms(@Nullable String policy, @Nullable Long expiresMillis, String description) {}

  /** A key of the first generation. */
  public AccessKey(
      String id,
      String account,
      String user,
      boolean active,
      byte[] sealed,
      long createdMillis,
      @Nullable Terms terms) {
    this(id, account, user, active, sealed, createdMillis, terms, null);
  }

  /** A key that Coffer has generated. */
  public AccessKey(
      String id, String account, String user, boolean active, byte[] sealed, long createdMillis) {
    this(id, account, user, active, sealed, createdMillis, null);
  }

  /** The policy that narrows the permissions of the key's user. */
  public Optional<String> policy() {
    return Optional.ofNullable(terms).map(Terms::policy);
  }

  /** The time from which the key is refused, in milliseconds since 1970. */
  public Optional<Long> expiration() {
    return Optional.ofNullable(terms).map(Terms::expiresMillis);
  }

  /** The purpose under which the root key wraps the secret of an access key. */
  public static String purpose(String id) {
    return "iam-secret/" + id;
  }

  public AccessKey with(boolean nowActive) {
    return new AccessKey(id, account, user, nowActive, sealed, createdMillis, terms, generation);
  }

  /** The same key, under which only the sessions of that generation are valid. */
  public AccessKey inGeneration(@Nullable Long other) {
    return new AccessKey(id, account, user, active, sealed, createdMillis, terms, other);
  }

  public AccessKey of(String renamedUser) {
    return new AccessKey(
        id, account, renamedUser, active, sealed, createdMillis, terms, generation);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AccessKey that
        && id.equals(that.id)
        && account.equals(that.account)
        && user.equals(that.user)
        && active == that.active
        && Arrays.equals(sealed, that.sealed)
        && createdMillis == that.createdMillis
        && Objects.equals(terms, that.terms)
        && Objects.equals(generation, that.generation);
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
