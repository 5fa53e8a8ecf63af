package coffer.http.identity;

import coffer.policy.PolicyDocument;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@link coffer.store.identity.ConfiguredIdentities} under their names in release
 * 0.2.0. They are classes and no records, so that one value can have both types.
 */
public final class ConfiguredIdentities {
  private ConfiguredIdentities() {}

  /** A pair of long-term credentials. Its text leaves the secret out. */
  public static class Credentials {
    private final String accessKeyId;
    private final String secret;

    public Credentials(String accessKeyId, String secret) {
      this.accessKeyId = accessKeyId;
      this.secret = secret;
    }

    public String accessKeyId() {
      return accessKeyId;
    }

    public String secret() {
      return secret;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
      return other instanceof Credentials that
          && Objects.equals(accessKeyId, that.accessKeyId)
          && Objects.equals(secret, that.secret);
    }

    @Override
    public final int hashCode() {
      return Objects.hash(accessKeyId, secret);
    }

    @Override
    public final String toString() {
      return "Credentials[" + accessKeyId + "]";
    }
  }

  /** A user of an account. */
  public static class User {
    private final String name;
    private final List<? extends Credentials> keys;
    private final List<PolicyDocument> policies;

    public User(String name, List<? extends Credentials> keys, List<PolicyDocument> policies) {
      this.name = name;
      this.keys = List.copyOf(keys);
      this.policies = List.copyOf(policies);
    }

    public String name() {
      return name;
    }

    public List<? extends Credentials> keys() {
      return keys;
    }

    public List<PolicyDocument> policies() {
      return policies;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
      return other instanceof User that
          && Objects.equals(name, that.name)
          && Objects.equals(keys, that.keys)
          && Objects.equals(policies, that.policies);
    }

    @Override
    public final int hashCode() {
      return Objects.hash(name, keys, policies);
    }

    @Override
    public final String toString() {
      return "User[name=" + name + ", keys=" + keys + ", policies=" + policies + "]";
    }
  }

  /** An account with its root user and IAM users. */
  public static class Account {
    private final String id;
    private final List<? extends Credentials> rootKeys;
    private final List<? extends User> users;

    public Account(String id, List<? extends Credentials> rootKeys, List<? extends User> users) {
      this.id = id;
      this.rootKeys = List.copyOf(rootKeys);
      this.users = List.copyOf(users);
    }

    public String id() {
      return id;
    }

    public List<? extends Credentials> rootKeys() {
      return rootKeys;
    }

    public List<? extends User> users() {
      return users;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
      return other instanceof Account that
          && Objects.equals(id, that.id)
          && Objects.equals(rootKeys, that.rootKeys)
          && Objects.equals(users, that.users);
    }

    @Override
    public final int hashCode() {
      return Objects.hash(id, rootKeys, users);
    }

    @Override
    public final String toString() {
      return "Account[id=" + id + ", rootKeys=" + rootKeys + ", users=" + users + "]";
    }
  }
}
