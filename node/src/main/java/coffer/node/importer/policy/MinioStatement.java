package coffer.node.importer.policy;

import coffer.node.importer.policy.MinioActions.Action;
import coffer.node.importer.policy.MinioActions.Scope;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The translation of one of MinIO's statements into statements that decide the same requests. */
final class MinioStatement {
  private static final Set<String> ELEMENTS =
      Set.of(
          "Sid",
          "Effect",
          "Principal",
          "Action",
          "NotAction",
          "Resource",
          "NotResource",
          "Condition");

  private final JsonNode json;
  private final MinioResources places;
  private final Findings findings;
  private final boolean allow;
  private final List<String> actions;
  private final List<String> notActions;
  private final boolean notResources;
  private final List<String> resources;

  MinioStatement(JsonNode json, MinioResources places, Findings findings) {
    this.json = json;
    this.places = places;
    this.findings = findings;
    this.allow = PolicyJson.allows(json);
    this.actions = PolicyJson.texts(json.path("Action"));
    this.notActions = PolicyJson.texts(json.path("NotAction"));
    this.notResources = !PolicyJson.texts(json.path("NotResource")).isEmpty();
    this.resources = PolicyJson.texts(json.path(notResources ? "NotResource" : "Resource"));
  }

  List<Statement> translated() {
    actions.stream()
        .filter(pattern -> !MinioActions.has(pattern))
        .forEach(pattern -> findings.absent(allow, pattern));
    var meant = MinioActions.ALL.stream().filter(this::means).toList();
    if (meant.isEmpty()) {
      return List.of();
    }
    var conditions = Condition.of(json.path("Condition"));
    var refusal =
        conditions.isEmpty() || !isWellFormed()
            ? Optional.of("the statement does not have the form of MinIO's statements")
            : refusal(conditions.get(), meant);
    if (refusal.isPresent()) {
      findings.lost(allow, refusal.get());
      return List.of();
    }
    if (conditions.get().stream().anyMatch(one -> one.key().equalsIgnoreCase("aws:SourceIp"))) {
      findings.notes.add("behind a proxy, aws:SourceIp needs the setting trusted-proxies");
    }
    return deniesAll() ? denialOfAll(conditions.get()) : byAction(meant, conditions.get());
  }

  private boolean isWellFormed() {
    return PolicyJson.hasOnly(json, ELEMENTS)
        && actions.isEmpty() != notActions.isEmpty()
        && (!notResources || PolicyJson.texts(json.path("Resource")).isEmpty())
        && !resources.isEmpty()
        && MinioResources.areKnown(resources);
  }

  private boolean means(Action action) {
    return (actions.isEmpty() || actions.stream().anyMatch(one -> action.isMeantBy(one, allow)))
        && notActions.stream().noneMatch(one -> action.isMeantBy(one, !allow));
  }

  /** MinIO accepts a key only with actions that have it, so Coffer must have it there as well. */
  private Optional<String> refusal(List<Condition> conditions, List<Action> meant) {
    for (var condition : conditions) {
      var refusal = condition.refusal();
      if (refusal.isPresent()) {
        return refusal;
      }
      for (var pattern : actions) {
        var named = meant.stream().filter(action -> action.isMeantBy(pattern, allow)).toList();
        if (!named.isEmpty() && named.stream().noneMatch(one -> condition.occursWith(one.name()))) {
          return Optional.of("requests for " + pattern + " have no " + condition.key() + " here");
        }
      }
    }
    return Optional.empty();
  }

  private boolean deniesAll() {
    return !allow && !notResources && (actions.contains("s3:*") || actions.contains("*"));
  }

  /** Stays a wildcard, so that it also covers what the operator allows later. */
  private List<Statement> denialOfAll(List<Condition> conditions) {
    var all =
        Stream.of(Scope.values())
            .flatMap(scope -> places.of(resources, scope, true).stream())
            .distinct()
            .toList();
    return all.isEmpty()
        ? List.of()
        : List.of(new Statement(false, List.of("s3:*"), false, all, conditions));
  }

  /** Coffer refuses resources and keys that an action cannot have, so each gets only its own. */
  private List<Statement> byAction(List<Action> meant, List<Condition> conditions) {
    var groups = new LinkedHashMap<Statement, List<String>>();
    for (var action : meant) {
      var tested = conditions.stream().filter(one -> one.occursWith(action.name())).toList();
      if (!conditions.stream().allMatch(one -> tested.contains(one) || one.holdsWithoutKey())) {
        continue;
      }
      var named = places.of(resources, action.scope(), allow == notResources);
      var where = notResources && named.isEmpty() ? places.all(action.scope()) : named;
      boolean not = notResources && !named.isEmpty();
      if (!where.isEmpty()) {
        groups
            .computeIfAbsent(
                new Statement(allow, List.of(), not, where, tested), first -> new ArrayList<>())
            .add(action.name());
      }
    }
    return groups.entrySet().stream().map(one -> one.getKey().withActions(one.getValue())).toList();
  }
}
