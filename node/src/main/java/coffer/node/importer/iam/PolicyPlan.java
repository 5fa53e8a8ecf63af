package coffer.node.importer.iam;

import coffer.node.importer.policy.IdentityTranslation;
import coffer.node.importer.policy.MinioPolicy;
import coffer.node.importer.policy.Statements;
import coffer.node.importer.report.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The managed policies for an export, within Coffer's limits of their size and number. */
final class PolicyPlan {
  private static final int CHARS_MAX = 6144;
  private static final int ATTACHED_MAX = 10;

  private final Names names;
  private final Report report;
  private final Map<String, String> documents = new TreeMap<>();
  private final Map<String, Statements> statements = new HashMap<>();
  private final Map<String, List<String>> parts = new HashMap<>();
  private final Set<String> unfaithful = new HashSet<>();

  PolicyPlan(MinioExport export, TargetAccount target, Report report) {
    this.names = new Names(128, target.policies.keySet(), target.otherPolicies);
    this.report = report;
    var used = new HashSet<String>();
    export.userPolicies().values().forEach(used::addAll);
    export.groupPolicies().values().forEach(used::addAll);
    for (var name : Planner.lowerCaseFirst(export.policies().keySet())) {
      var translation = MinioPolicy.ofIdentity(export.policies().getOrDefault(name, ""));
      report("policy " + name, translation, used.contains(name), report);
      add(name, translation);
    }
  }

  /**
   * @param used false for a policy that nobody has, as with some of MinIO's built-in ones
   */
  static void report(String subject, IdentityTranslation translation, boolean used, Report report) {
    translation.losses().forEach(loss -> report.leftBehind(subject, loss));
    translation.notes().forEach(note -> report.note(subject, note));
    if (!translation.leftOut().isEmpty()) {
      var reason = "these actions do not exist here: " + String.join(", ", translation.leftOut());
      if (used) {
        report.leftBehind(subject, reason);
      } else {
        report.note(subject, reason + "; no user or group has the policy");
      }
    }
  }

  private void add(String name, IdentityTranslation translation) {
    var subject = "policy " + name;
    var stored = store(name, translation.statements(), Integer.MAX_VALUE);
    if (stored.isEmpty()) {
      report.leftBehind(
          subject, "a statement has more than " + CHARS_MAX + " characters, or the name is taken");
    }
    if (stored.isEmpty() || !translation.faithful()) {
      unfaithful.add(name);
    }
    var own = stored.orElse(List.of());
    statements.put(name, stored.isEmpty() ? Statements.NONE : translation.statements());
    parts.put(name, own);
    if (own.size() > 1) {
      report.note(subject, "it is too long for one policy, and becomes " + String.join(", ", own));
    } else if (own.size() == 1 && !own.getFirst().equals(name)) {
      report.note(subject, Planner.renamed(own.getFirst()));
    }
  }

  private Optional<List<String>> store(String name, Statements content, int partsMax) {
    var cut = content.documents(CHARS_MAX).filter(all -> all.size() <= partsMax);
    var stored = new HashMap<String, String>();
    var given = new ArrayList<String>();
    for (var document : cut.orElse(List.of())) {
      // No policy of MinIO has a comma in its name.
      var part = names.give(given.isEmpty() ? name : name + ",part" + (given.size() + 1));
      if (part.isEmpty()) {
        return Optional.empty();
      }
      given.add(part.get());
      stored.put(part.get(), document);
    }
    documents.putAll(stored);
    return cut.map(all -> given);
  }

  Map<String, String> documents() {
    return documents;
  }

  /** One of the policies that has lost a denial or a condition. */
  Optional<String> anyUnfaithful(Collection<String> policies) {
    return policies.stream().filter(unfaithful::contains).findFirst();
  }

  Statements joined(Collection<String> policies) {
    return policies.stream()
        .map(name -> statements.getOrDefault(name, Statements.NONE))
        .reduce(Statements.NONE, Statements::and);
  }

  /**
   * What to attach in the place of MinIO's policies; empty if they cannot be made to fit.
   *
   * @param holder such as {@code user alice}
   */
  Optional<Set<String>> attached(String holder, Collection<String> policies) {
    var all = new TreeSet<String>();
    policies.forEach(name -> all.addAll(parts.getOrDefault(name, List.of())));
    if (all.size() <= ATTACHED_MAX) {
      return Optional.of(all);
    }
    report.note(holder, "it has more than " + ATTACHED_MAX + " policies, which are joined");
    return own(holder, joined(policies));
  }

  /** Policies for one holder alone; empty if they are more than can be attached. */
  Optional<Set<String>> own(String holder, Statements content) {
    return store(holder.replaceFirst(" ", ","), content, ATTACHED_MAX).map(TreeSet::new);
  }
}
