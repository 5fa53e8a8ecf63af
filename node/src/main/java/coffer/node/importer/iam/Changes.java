package coffer.node.importer.iam;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The calls that give the target the policies, groups and users of a plan, without the keys. */
final class Changes {
  private static final int OLD_VERSIONS_MAX = 4;

  /**
   * @param what for the report; empty for a call that only serves another
   */
  record Call(String what, String action, Map<String, String> parameters) {
    /** Without the parameters, which may have a secret. */
    @Override
    public String toString() {
      return what.isEmpty() ? action : action + " for " + what;
    }
  }

  private final String account;
  private final List<Call> calls = new ArrayList<>();
  private final Set<String> policies = new HashSet<>();
  private final Set<String> groups = new HashSet<>();
  private final Set<String> users = new HashSet<>();

  Changes(Plan plan, TargetAccount target, String account) {
    this.account = account;
    plan.policies().forEach((name, document) -> policy(name, document, target));
    plan.groups().forEach((name, attached) -> group(name, attached, target));
    plan.users().forEach((name, user) -> user(name, user, target));
  }

  List<Call> calls() {
    return calls;
  }

  /** Whether a user's rights change, so that between two calls it could have too many. */
  boolean affect(String user) {
    return users.contains(user);
  }

  private String arn(String policy) {
    return "arn:aws:iam::" + account + ":policy" + TargetAccount.PATH + policy;
  }

  private void add(String what, String action, Map<String, String> parameters) {
    calls.add(new Call(what, action, parameters));
  }

  private void policy(String name, String document, TargetAccount target) {
    var old = target.policies.get(name);
    if (old == null) {
      add(
          "policy " + name,
          "CreatePolicy",
          Map.of("PolicyName", name, "Path", TargetAccount.PATH, "PolicyDocument", document));
    } else if (!old.document().equals(document)) {
      policies.add(name);
      if (old.versions().size() >= OLD_VERSIONS_MAX) {
        var oldest = old.versions().getFirst();
        add("", "DeletePolicyVersion", Map.of("PolicyArn", arn(name), "VersionId", oldest));
      }
      add(
          "new version of policy " + name,
          "CreatePolicyVersion",
          Map.of("PolicyArn", arn(name), "PolicyDocument", document, "SetAsDefault", "true"));
    }
  }

  private void group(String name, Set<String> attached, TargetAccount target) {
    if (!target.groups.containsKey(name)) {
      add("group " + name, "CreateGroup", Map.of("GroupName", name, "Path", TargetAccount.PATH));
    }
    if (attach("Group", name, target.groups.getOrDefault(name, Set.of()), attached)) {
      groups.add(name);
    }
  }

  private void user(String name, Plan.User user, TargetAccount target) {
    var subject = "user " + name;
    if (!target.users.containsKey(name)) {
      add(subject, "CreateUser", Map.of("UserName", name, "Path", TargetAccount.PATH));
    }
    var old = target.users.getOrDefault(name, TargetAccount.User.NEW);
    if (!old.usesKms()) {
      add(
          "",
          "PutUserPolicy",
          Map.of(
              "UserName", name, "PolicyName", Plan.KMS_POLICY, "PolicyDocument", KeyPlan.ONLY_KMS));
    }
    boolean changed = attach("User", name, old.policies(), user.policies());
    for (var group : without(old.groups(), user.groups())) {
      var member = Map.of("UserName", name, "GroupName", group);
      add("removal of " + subject + " from group " + group, "RemoveUserFromGroup", member);
    }
    for (var group : without(user.groups(), old.groups())) {
      var member = Map.of("UserName", name, "GroupName", group);
      add(subject + " in group " + group, "AddUserToGroup", member);
    }
    if (changed
        || !old.groups().equals(user.groups())
        || !Collections.disjoint(groups, user.groups())) {
      users.add(name);
    }
  }

  /** Returns whether the holder's policies or their contents change. */
  private boolean attach(String kind, String name, Set<String> old, Set<String> wanted) {
    var holder = (kind.equals("User") ? "user " : "group ") + name;
    for (var policy : without(old, wanted)) {
      add(
          "removal of policy " + policy + " from " + holder,
          "Detach" + kind + "Policy",
          Map.of(kind + "Name", name, "PolicyArn", arn(policy)));
    }
    for (var policy : without(wanted, old)) {
      add(
          "policy " + policy + " for " + holder,
          "Attach" + kind + "Policy",
          Map.of(kind + "Name", name, "PolicyArn", arn(policy)));
    }
    return !old.equals(wanted) || !Collections.disjoint(policies, wanted);
  }

  private static Set<String> without(Set<String> all, Set<String> removed) {
    var left = new TreeSet<>(all);
    left.removeAll(removed);
    return left;
  }
}
