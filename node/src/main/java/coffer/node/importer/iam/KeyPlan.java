package coffer.node.importer.iam;

import coffer.node.importer.iam.MinioExport.ServiceAccount;
import coffer.node.importer.policy.MinioPolicy;
import coffer.node.importer.policy.Statements;
import coffer.node.importer.report.Report;
import coffer.policy.PolicyDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The access keys of users: their own, and one for each of their service accounts. */
final class KeyPlan {
  private static final int KEYS_MAX = 1000;

  /** Leaves room for characters of several bytes. */
  private static final int POLICY_CHARS_MAX = PolicyDocument.BYTES_MAX / 4 * 3;

  /** What a key may do whose policy cannot be stored: nothing in S3. */
  static final String ONLY_KMS =
      Statements.SSE_KMS.documents(POLICY_CHARS_MAX).orElseThrow().getFirst();

  /**
   * @param original its name in MinIO
   * @param groups in MinIO
   * @param usable whether it has no more rights than in MinIO
   */
  record Owner(String original, String name, List<String> groups, boolean usable) {}

  private final MinioExport export;
  private final Report report;
  private final Map<String, Map<String, ServiceAccount>> byParent = new TreeMap<>();

  KeyPlan(MinioExport export, Report report) {
    this.export = export;
    this.report = report;
    export.serviceAccounts().forEach(this::add);
  }

  private void add(String id, ServiceAccount account) {
    var parent = account.parent();
    boolean mapped =
        export.externalPolicies().containsKey(parent) || export.userPolicies().containsKey(parent);
    if (account.external() || (mapped && !export.users().containsKey(parent))) {
      report.leftBehind(
          "service account " + id,
          "its parent " + parent + " is a user of LDAP or another identity provider");
    } else {
      byParent.computeIfAbsent(parent, first -> new TreeMap<>()).put(id, account);
    }
  }

  /** The parents that are neither users nor of an identity provider. */
  List<String> possibleRoots() {
    return byParent.keySet().stream().filter(name -> !export.users().containsKey(name)).toList();
  }

  List<Plan.Key> of(Owner owner) {
    var keys = new ArrayList<Plan.Key>();
    var user = export.users().get(owner.original());
    boolean active = owner.usable() && (user == null || user.enabled());
    if (user != null) {
      keys.add(
          new Plan.Key(
              owner.original(),
              owner.name(),
              user.secret(),
              active,
              Optional.empty(),
              Optional.empty(),
              ""));
    }
    for (var account : byParent.getOrDefault(owner.original(), Map.of()).entrySet()) {
      if (keys.size() < KEYS_MAX) {
        keys.add(key(account.getKey(), account.getValue(), owner, active));
      } else {
        report.leftBehind(
            "service account " + account.getKey(), "a user can have " + KEYS_MAX + " keys");
      }
    }
    return keys;
  }

  private Plan.Key key(String id, ServiceAccount account, Owner owner, boolean ownerActive) {
    var subject = "service account " + id;
    var obstacles = new ArrayList<String>();
    var policy = account.policy().map(json -> policy(subject, json, owner, obstacles));
    account.groups().stream()
        .filter(group -> !owner.groups().contains(group))
        .filter(group -> !export.policiesOfGroup(group).isEmpty())
        .forEach(group -> obstacles.add("it is in the group " + group + ", and its parent is not"));
    obstacles.forEach(why -> report.leftBehind(subject, "it stays inactive: " + why));
    return new Plan.Key(
        id,
        owner.name(),
        account.secret(),
        ownerActive && account.enabled() && obstacles.isEmpty(),
        policy,
        account.expiration(),
        account.description());
  }

  private String policy(String subject, String json, Owner owner, List<String> obstacles) {
    var translation = MinioPolicy.ofIdentity(json);
    PolicyPlan.report(subject, translation, true, report);
    if (!translation.faithful()) {
      obstacles.add("its policy has lost a denial or a condition");
    }
    var statements = translation.statements();
    if (!owner.name().equals(owner.original())) {
      statements = statements.forUser(owner.original());
      if (statements.testUserName()) {
        obstacles.add("its policy tests aws:username, and its parent has another name here");
      }
    }
    var documents = statements.and(Statements.SSE_KMS).documents(POLICY_CHARS_MAX);
    if (documents.isEmpty() || documents.get().size() > 1) {
      obstacles.add("its policy would have more than " + POLICY_CHARS_MAX + " characters");
      return ONLY_KMS;
    }
    return documents.get().getFirst();
  }
}
