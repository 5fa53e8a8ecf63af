package coffer.node.importer.iam;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The content of the archive of {@code mc admin cluster iam export}. Maps are sorted by name.
 *
 * @param policies JSON by name
 * @param users by their access key ID, which is also their name
 * @param userPolicies the names of policies by user
 * @param externalPolicies the same for users of LDAP and other identity providers
 * @param unknown files and fields that this release does not read
 */
record MinioExport(
    Map<String, String> policies,
    Map<String, User> users,
    Map<String, Group> groups,
    Map<String, ServiceAccount> serviceAccounts,
    Map<String, List<String>> userPolicies,
    Map<String, List<String>> groupPolicies,
    Map<String, List<String>> externalPolicies,
    List<String> unknown) {
  /** A secret access key, which no text shows. */
  record Secret(String value) {
    @Override
    public String toString() {
      return "Secret";
    }
  }

  record User(Secret secret, boolean enabled) {}

  record Group(boolean enabled, List<String> members) {}

  /**
   * @param groups those of the parent when it created the account
   * @param external whether its claims come from an identity provider
   */
  record ServiceAccount(
      String parent,
      Secret secret,
      boolean enabled,
      List<String> groups,
      boolean external,
      Optional<String> policy,
      Optional<Instant> expiration,
      String description) {}

  List<String> policiesOfUser(String name) {
    return userPolicies.getOrDefault(name, List.of());
  }

  List<String> policiesOfGroup(String name) {
    return groupPolicies.getOrDefault(name, List.of());
  }
}
