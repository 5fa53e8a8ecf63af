package coffer.node.importer.iam;

import static coffer.node.importer.iam.IamClient.members;
import static coffer.node.importer.iam.IamClient.text;

import coffer.store.text.XmlElement;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the target account has: of earlier imports in detail, of all else only the names. */
final class TargetAccount {
  /** The path of all that an import creates, and the only one under which it changes anything. */
  static final String PATH = "/minio-import/";

  /**
   * @param versions their IDs, the oldest first, without the one in force
   */
  record Policy(String document, List<String> versions) {}

  /**
   * @param policies the imported ones among those that are attached
   * @param activeKeys those of its imported keys that are active
   */
  record User(Set<String> policies, Set<String> groups, boolean usesKms, Set<String> activeKeys) {
    static final User NEW = new User(Set.of(), Set.of(), false, Set.of());
  }

  final Map<String, Policy> policies = new HashMap<>();
  final Map<String, Set<String>> groups = new HashMap<>();
  final Map<String, User> users = new TreeMap<>();
  final Set<String> otherPolicies = new HashSet<>();
  final Set<String> otherGroups = new HashSet<>();
  final Set<String> otherUsers = new HashSet<>();

  static TargetAccount read(IamClient iam) {
    var account = new TargetAccount();
    iam.eachPage(
        "GetAccountAuthorizationDetails",
        Map.of(
            "Filter.member.1", "User",
            "Filter.member.2", "Group",
            "Filter.member.3", "LocalManagedPolicy"),
        page -> {
          members(page, "Policies").forEach(account::addPolicy);
          members(page, "GroupDetailList").forEach(account::addGroup);
          members(page, "UserDetailList").forEach(user -> account.addUser(user, iam));
        });
    account.users.values().forEach(user -> user.groups().retainAll(account.groups.keySet()));
    return account;
  }

  private static boolean isImported(XmlElement detail) {
    return text(detail, "Path").equals(PATH);
  }

  private void addPolicy(XmlElement detail) {
    var name = text(detail, "PolicyName");
    if (!isImported(detail)) {
      otherPolicies.add(name);
      return;
    }
    var inForce = text(detail, "DefaultVersionId");
    var versions = members(detail, "PolicyVersionList").reversed();
    var ids = versions.stream().map(version -> text(version, "VersionId")).toList();
    var document = text(versions.get(ids.indexOf(inForce)), "Document");
    policies.put(
        name,
        new Policy(
            URLDecoder.decode(document, StandardCharsets.UTF_8),
            ids.stream().filter(id -> !id.equals(inForce)).toList()));
  }

  private void addGroup(XmlElement detail) {
    if (isImported(detail)) {
      groups.put(text(detail, "GroupName"), attached(detail));
    } else {
      otherGroups.add(text(detail, "GroupName"));
    }
  }

  private void addUser(XmlElement detail, IamClient iam) {
    var name = text(detail, "UserName");
    if (!isImported(detail)) {
      otherUsers.add(name);
      return;
    }
    var keys = new TreeSet<String>();
    iam.eachPage(
        "ListAccessKeys",
        Map.of("UserName", name),
        page ->
            members(page, "AccessKeyMetadata").stream()
                .filter(key -> text(key, "Imported").equals("true"))
                .filter(key -> text(key, "Status").equals("Active"))
                .forEach(key -> keys.add(text(key, "AccessKeyId"))));
    var memberOf = new TreeSet<String>();
    members(detail, "GroupList").forEach(group -> memberOf.add(group.text()));
    boolean usesKms =
        members(detail, "UserPolicyList").stream()
            .anyMatch(inline -> text(inline, "PolicyName").equals(Plan.KMS_POLICY));
    users.put(name, new User(attached(detail), memberOf, usesKms, keys));
  }

  private static Set<String> attached(XmlElement detail) {
    var names = new TreeSet<String>();
    for (var policy : members(detail, "AttachedManagedPolicies")) {
      var name = text(policy, "PolicyName");
      if (text(policy, "PolicyArn").endsWith(":policy" + PATH + name)) {
        names.add(name);
      }
    }
    return names;
  }
}
