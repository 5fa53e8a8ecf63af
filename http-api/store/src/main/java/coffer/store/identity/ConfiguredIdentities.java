package coffer.store.identity;

import coffer.iam.directory.ConfiguredUser;
import coffer.policy.PolicyDocument;
import coffer.policy.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The identities of the configuration file, read at start-up and kept in memory. */
public final class ConfiguredIdentities implements Identities {
  private final Map<String, AccessKey> byAccessKeyId;
  private final Map<String, List<AccessKey>> keysByArn;
  private final Map<String, Principal> byArn;
  private final List<ConfiguredUser> users;

  /**
   * A pair of long-term credentials.
   *
   * @param secret the secret access key; never logged
   */
  public record Credentials(String accessKeyId, String secret) {
    @Override
    public String toString() {
      return "Credentials[" + accessKeyId + "]";
    }
  }

  /**
   * A user of the account.
   *
   * @param name the user name, unique in the account
   * @param keys the access keys; empty to disable access
   * @param policies the parsed identity policies
   */
  public record User(String name, List<Credentials> keys, List<PolicyDocument> policies) {
    public User {
      keys = List.copyOf(keys);
      policies = List.copyOf(policies);
    }
  }

  /**
   * An account with its root user and IAM users.
   *
   * @param id twelve digits
   */
  public record Account(String id, List<Credentials> rootKeys, List<User> users) {
    public Account {
      rootKeys = List.copyOf(rootKeys);
      users = List.copyOf(users);
    }
  }

  /**
   * @throws IllegalArgumentException if two identities have the same ARN or access key ID, or an
   *     account ID does not have twelve digits
   */
  public ConfiguredIdentities(List<Account> accounts) {
    var keys = new HashMap<String, AccessKey>();
    var principals = new HashMap<String, Principal>();
    for (var account : accounts) {
      if (!account.id().matches("[0-9]{12}")) {
        throw new IllegalArgumentException("account ID must have twelve digits: " + account.id());
      }
      add(Principal.root(account.id()), account.rootKeys(), keys, principals);
      for (var user : account.users()) {
        add(principal(account.id(), user), user.keys(), keys, principals);
      }
    }
    this.byAccessKeyId = Map.copyOf(keys);
    this.keysByArn =
        keys.values().stream().collect(Collectors.groupingBy(key -> key.principal().arn()));
    this.byArn = Map.copyOf(principals);
    this.users =
        accounts.stream()
            .flatMap(account -> account.users().stream().map(user -> shown(account.id(), user)))
            .toList();
  }

  /** All users, for the IAM API. */
  public List<ConfiguredUser> users() {
    return users;
  }

  private static ConfiguredUser shown(String account, User user) {
    return new ConfiguredUser(
        account,
        user.name(),
        principal(account, user).principalId(),
        user.keys().stream().map(Credentials::accessKeyId).toList(),
        user.policies().stream().map(PolicyDocument::json).toList());
  }

  private static Principal principal(String account, User user) {
    var arn = "arn:aws:iam::" + account + ":user/" + user.name();
    return new Principal(
        Principal.Type.USER, account, arn, "AIDA" + user.name(), user.name(), user.policies());
  }

  private static void add(
      Principal principal,
      List<Credentials> credentials,
      Map<String, AccessKey> keys,
      Map<String, Principal> principals) {
    if (principals.put(principal.arn(), principal) != null) {
      throw new IllegalArgumentException("duplicate identity: " + principal.arn());
    }
    for (var one : credentials) {
      var key = new AccessKey(one.accessKeyId(), one.secret(), principal);
      if (keys.put(one.accessKeyId(), key) != null) {
        throw new IllegalArgumentException("duplicate access key: " + one.accessKeyId());
      }
    }
  }

  @Override
  public Optional<AccessKey> accessKey(String accessKeyId) {
    return Optional.ofNullable(byAccessKeyId.get(accessKeyId));
  }

  @Override
  public Optional<Principal> principal(String arn) {
    return Optional.ofNullable(byArn.get(arn));
  }

  @Override
  public boolean hasKey(Principal holder, Predicate<AccessKey> test) {
    return keysByArn.getOrDefault(holder.arn(), List.of()).stream().anyMatch(test);
  }
}
