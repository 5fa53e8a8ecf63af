package coffer.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A statement of a policy.
 *
 * @param allow whether the effect is Allow rather than Deny
 * @param principal the principals it applies to; empty in identity policies, which apply to their
 *     identity
 * @param notActions whether the element is {@code NotAction}, so that {@code actions} are excluded;
 *     likewise {@code notResources}
 * @param conditions all of which must hold
 */
record Statement(
    Optional<String> sid,
    boolean allow,
    Optional<PrincipalPattern> principal,
    boolean notActions,
    List<String> actions,
    boolean notResources,
    List<String> resources,
    List<Condition> conditions) {

  static final String ADMIN_PREFIX = "coffer:";

  private static final int STATEMENT_STEPS = 10;

  Statement {
    actions = List.copyOf(actions);
    resources = List.copyOf(resources);
    conditions = List.copyOf(conditions);
  }

  /** Whether the statement applies to the request, and how it matches the principal. */
  Grantee match(AccessRequest request, Steps steps) {
    steps.take(STATEMENT_STEPS);
    // The principal is the cheapest check and rules out most statements.
    var who = principal.isPresent() ? principal.get().match(request.principal()) : Grantee.CALLER;
    return who != Grantee.NONE && appliesTo(request, steps) ? who : Grantee.NONE;
  }

  /**
   * Whether the statement allows something to everyone, without a condition that restricts the
   * caller.
   */
  boolean isPublic(boolean atAccessPoint) {
    return allow
        && principal.filter(PrincipalPattern::anyone).isPresent()
        && conditions.stream()
            .noneMatch(
                condition ->
                    condition.restrictsCaller() && !(atAccessPoint && condition.isOnAccessPoint()));
  }

  /** The condition keys that the statement uses, also as variables. */
  Stream<String> keys() {
    var texts =
        Stream.concat(
            resources.stream(), conditions.stream().flatMap(one -> one.values().stream()));
    return Stream.concat(
        conditions.stream().map(Condition::key),
        texts.flatMap(text -> PolicyVariables.names(text).stream()));
  }

  private boolean appliesTo(AccessRequest request, Steps steps) {
    return namesAction(request.action(), steps)
        && namesResource(request, steps)
        && holds(request, steps);
  }

  boolean namesAction(String action, Steps steps) {
    for (var pattern : actions) {
      if (Wildcard.matches(pattern, action, true, steps)
          && (!needsName(action) || OwnActions.has(pattern))) {
        return !notActions;
      }
    }
    return notActions && !needsName(action);
  }

  private boolean needsName(String action) {
    return allow && OwnActions.has(action);
  }

  private boolean namesResource(AccessRequest request, Steps steps) {
    for (var written : resources) {
      var pattern = written;
      if (PolicyVariables.areIn(written)) {
        pattern = PolicyVariables.resolve(written, request.conditions(), true, steps);
        if (pattern == null && PolicyVariables.arePending(written, request.conditions(), steps)) {
          return allow;
        }
        // What is unknown cannot be excluded, so the Allow would cover everything.
        if (pattern == null && allow && notResources) {
          return false;
        }
      }
      if (pattern != null && Wildcard.matches(pattern, request.resource(), false, steps)) {
        return !notResources;
      }
    }
    return notResources;
  }

  private boolean holds(AccessRequest request, Steps steps) {
    for (var condition : conditions) {
      if (!condition.holds(request.conditions(), allow, steps)) {
        return false;
      }
    }
    return true;
  }
}
