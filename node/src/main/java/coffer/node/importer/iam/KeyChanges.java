package coffer.node.importer.iam;

import coffer.node.client.RemoteFailure;
import coffer.node.importer.iam.Changes.Call;
import coffer.node.importer.report.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The calls about access keys that come before and after the {@link Changes}. No key is active
 * while the rights of its user change, so a run may end at any call.
 */
final class KeyChanges {
  /** Errors that are about one key, not about the run. */
  private static final Set<String> OF_KEY =
      Set.of("EntityAlreadyExists", "ValidationError", "MalformedPolicyDocument");

  private final IamClient iam;
  private final Report report;
  private final List<Call> before = new ArrayList<>();
  private final List<Call> after = new ArrayList<>();

  /** Asks the target about each key, which writes nothing. */
  KeyChanges(Plan plan, TargetAccount target, Changes changes, IamClient iam, Report report) {
    this.iam = iam;
    this.report = report;
    plan.users()
        .forEach(
            (name, user) ->
                add(name, user, target.users.getOrDefault(name, TargetAccount.User.NEW), changes));
    // An export that shares no user with earlier ones says nothing about theirs.
    boolean sameSource = !Collections.disjoint(plan.users().keySet(), target.users.keySet());
    target.users.forEach(
        (name, user) -> {
          if (plan.users().containsKey(name) || user.activeKeys().isEmpty()) {
            return;
          }
          if (sameSource) {
            user.activeKeys().forEach(id -> retire(name, id));
          } else {
            report.note("user " + name, "it is from another export, and its keys stay active");
          }
        });
  }

  List<Call> before() {
    return before;
  }

  List<Call> after() {
    return after;
  }

  private void add(String name, Plan.User user, TargetAccount.User old, Changes changes) {
    var stale = new HashSet<>(old.activeKeys());
    for (var key : user.keys()) {
      String change;
      try {
        change = IamClient.text(iam.call("ImportAccessKey", key.parameters(true)), "Change");
      } catch (RemoteFailure refused) {
        if (!OF_KEY.contains(refused.code())) {
          throw refused;
        }
        report.leftBehind(key.shown(), String.valueOf(refused.getMessage()));
        continue;
      }
      boolean paused = stale.remove(key.id()) && changes.affect(name);
      if (paused) {
        before.add(deactivation("", name, key.id()));
      }
      var what =
          switch (change) {
            case "None" -> "";
            case "Updated" -> "change of " + key.shown();
            default -> key.shown();
          };
      if (paused || !what.isEmpty()) {
        after.add(new Call(what, "ImportAccessKey", key.parameters(false)));
      }
    }
    stale.stream().sorted().forEach(id -> retire(name, id));
  }

  private void retire(String user, String id) {
    var what = "deactivation of access key " + id + ", which the export no longer gives " + user;
    before.add(deactivation(what, user, id));
  }

  private static Call deactivation(String what, String user, String id) {
    return new Call(
        what, "UpdateAccessKey", Map.of("UserName", user, "AccessKeyId", id, "Status", "Inactive"));
  }
}
