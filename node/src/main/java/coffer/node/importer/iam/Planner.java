package coffer.node.importer.iam;

import coffer.node.importer.policy.MinioPolicy;
import coffer.node.importer.report.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides what the target should have, and reports what it cannot have. Calls nothing. */
final class Planner {
  private static final int GROUPS_MAX = 10;
  private static final String TOO_LONG = "its policies are too long even when joined";
  private static final String ALL_OF_S3 =
      "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:*\",\"Resource\":\"*\"}}";

  private final MinioExport export;
  private final Report report;
  private final PolicyPlan policies;
  private final KeyPlan keys;
  private final Names userNames;
  private final Names groupNames;
  private final Map<String, Set<String>> groups = new TreeMap<>();
  private final Map<String, Plan.User> users = new TreeMap<>();
  private final Map<String, String> namesOfGroups = new HashMap<>();
  private final Map<String, List<String>> groupsOfUsers = new HashMap<>();

  Planner(MinioExport export, TargetAccount target, Report report) {
    this.export = export;
    this.report = report;
    this.policies = new PolicyPlan(export, target, report);
    this.keys = new KeyPlan(export, report);
    this.userNames = new Names(64, target.users.keySet(), target.otherUsers);
    this.groupNames = new Names(128, target.groups.keySet(), target.otherGroups);
  }

  /**
   * @param root the access key ID that is known to work at the source
   */
  Plan plan(Optional<String> root) {
    lowerCaseFirst(export.groups().keySet()).forEach(this::addGroup);
    lowerCaseFirst(export.users().keySet()).forEach(this::addUser);
    keys.possibleRoots().forEach(name -> addRoot(name, root.equals(Optional.of(name))));
    Remainder.report(export, report);
    return new Plan(policies.documents(), groups, users);
  }

  /** Of names that differ only in case, the usual spelling is kept. */
  static List<String> lowerCaseFirst(Collection<String> names) {
    return names.stream()
        .sorted(String.CASE_INSENSITIVE_ORDER.thenComparing(Comparator.reverseOrder()))
        .toList();
  }

  static String renamed(String name) {
    return "its name is taken or not allowed here, and becomes " + name;
  }

  private boolean isEnabled(String group) {
    var found = export.groups().get(group);
    return found != null && found.enabled();
  }

  private void addGroup(String original) {
    var subject = "group " + original;
    Optional.ofNullable(export.groups().get(original)).stream()
        .flatMap(group -> group.members().stream().distinct())
        .forEach(
            user -> groupsOfUsers.computeIfAbsent(user, no -> new ArrayList<>()).add(original));
    if (!isEnabled(original)) {
      report.note(subject, "it is disabled, and is not created");
      return;
    }
    var name = groupNames.give(original);
    var attached = policies.attached(subject, export.policiesOfGroup(original));
    if (name.isEmpty() || attached.isEmpty()) {
      report.leftBehind(subject, name.isEmpty() ? "its name is taken" : TOO_LONG);
      return;
    }
    if (!name.get().equals(original)) {
      report.note(subject, renamed(name.get()));
    }
    namesOfGroups.put(original, name.get());
    groups.put(name.get(), attached.get());
  }

  private Optional<String> nameOfUser(String original) {
    var subject = "user " + original;
    var name = userNames.isForeign(original) ? Optional.<String>empty() : userNames.give(original);
    if (name.isEmpty()) {
      report.leftBehind(
          subject,
          "the account has a user of this name that no import created; it is not changed, and gets"
              + " neither the key nor the service accounts");
    } else if (!name.get().equals(original)) {
      report.note(subject, renamed(name.get()) + "; its access key stays the same");
    }
    return name;
  }

  private void addUser(String original) {
    nameOfUser(original).ifPresent(name -> addUser(original, name));
  }

  private void addUser(String original, String name) {
    var subject = "user " + original;
    boolean renamed = !name.equals(original);
    var all = groupsOfUsers.getOrDefault(original, List.of());
    var direct = new TreeSet<>(export.policiesOfUser(original));
    var effective = new TreeSet<>(direct);
    var memberOf = new TreeSet<String>();
    for (var group : all.stream().filter(this::isEnabled).toList()) {
      var ofGroup = export.policiesOfGroup(group);
      var there = namesOfGroups.get(group);
      effective.addAll(ofGroup);
      if (there == null
          || memberOf.size() == GROUPS_MAX
          || (renamed && policies.joined(ofGroup).useUserName())) {
        direct.addAll(ofGroup);
        report.note(subject, "it cannot join the group " + group + ", and gets its policies");
      } else {
        memberOf.add(there);
      }
    }
    var attached =
        renamed && policies.joined(direct).useUserName()
            ? policies.own(subject, policies.joined(direct).forUser(original))
            : policies.attached(subject, direct);
    var obstacle =
        obstacle(effective, all, renamed)
            .or(() -> attached.isEmpty() ? Optional.of(TOO_LONG) : Optional.empty());
    obstacle.ifPresent(why -> report.leftBehind(subject, "its keys stay inactive: " + why));
    var owner = new KeyPlan.Owner(original, name, all, obstacle.isEmpty());
    // Without the denials among its own policies, it must not have what groups allow.
    var joins = attached.isPresent() ? memberOf : Set.<String>of();
    users.put(name, new Plan.User(attached.orElse(Set.of()), joins, keys.of(owner)));
  }

  private Optional<String> obstacle(Set<String> effective, List<String> groups, boolean renamed) {
    if (renamed && policies.joined(effective).testUserName()) {
      return Optional.of("a policy tests aws:username, and the user has another name here");
    }
    return policies
        .anyUnfaithful(effective)
        .map(policy -> "the policy " + policy + " has lost a denial or a condition")
        .or(
            () ->
                groups.stream()
                    .filter(group -> !isEnabled(group))
                    .findFirst()
                    .map(group -> "MinIO refuses the members of the disabled group " + group));
  }

  /** The export does not name the root user, and that of an earlier time has no rights left. */
  private void addRoot(String original, boolean confirmed) {
    var subject = "user " + original;
    var name = nameOfUser(original);
    if (name.isEmpty()) {
      return;
    }
    if (confirmed) {
      report.note(
          subject,
          "MinIO's root user becomes a user with all rights to S3, for its service accounts; its"
              + " own key is not in the export");
    } else {
      report.leftBehind(
          subject,
          "it is not in the export, so its service accounts stay inactive; if it is MinIO's root"
              + " user, run the import with COFFER_SOURCE_ACCESS_KEY_ID="
              + original);
    }
    var attached = policies.own(subject, MinioPolicy.ofIdentity(ALL_OF_S3).statements());
    var owner = new KeyPlan.Owner(original, name.get(), List.of(), confirmed);
    users.put(name.get(), new Plan.User(attached.orElse(Set.of()), Set.of(), keys.of(owner)));
  }
}
