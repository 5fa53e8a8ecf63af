package coffer.policy;

import java.util.List;

/** The evaluation of the policies attached to an identity; see {@link PolicyEvaluator}. */
public final class IdentityPolicies {
  private IdentityPolicies() {}

  /**
   * Evaluates the policies of the request's principal. Root and Coffer's own identity are always
   * allowed. For others an explicit Deny in any policy wins over an Allow in any; without either
   * the result is {@link Decision#NO_MATCH}. Permissions boundary and session policies grant
   * nothing: each of them must allow the request, too.
   */
  public static Decision decide(AccessRequest request) {
    return PolicyEvaluator.evaluate(request).decision();
  }

  /** The reason of a refusal by identity policies alone, in AWS's words. */
  public static String refusal(Decision decision, String action) {
    return decision == Decision.DENY
        ? PolicyType.IDENTITY.explicitDeny()
        : PolicyType.IDENTITY.implicitDeny(action);
  }

  /**
   * Whether an Allow in the policy of a bucket or key that names the user, or the role of the
   * session, is enough for the principal.
   */
  public static boolean acceptsGrant(AccessRequest request) {
    return switch (request.principal().type()) {
      case ROOT, USER, SERVICE, ANONYMOUS -> true;
      case ASSUMED_ROLE, FEDERATED_USER ->
          PolicyEvaluator.within(
                  request,
                  PolicyType.SESSION,
                  () -> PolicyEvaluator.byCeilings(request, new Steps()))
              .allowed();
    };
  }

  /** Evaluates several policies together. They deny if they take too many {@link Steps}. */
  public static Decision decide(List<PolicyDocument> policies, AccessRequest request) {
    return decide(policies, request, new Steps());
  }

  /** The same with steps that the caller counts. */
  public static Decision decide(List<PolicyDocument> policies, AccessRequest request, Steps steps) {
    try {
      return combined(policies, request, steps);
    } catch (Steps.Exceeded tooCostly) {
      return Decision.DENY;
    }
  }

  static Decision combined(List<PolicyDocument> policies, AccessRequest request, Steps steps) {
    var decision = Decision.NO_MATCH;
    for (var policy : policies) {
      switch (policy.evaluate(request, steps)) {
        case DENY -> {
          return Decision.DENY;
        }
        case ALLOW -> decision = Decision.ALLOW;
        case NO_MATCH -> {}
      }
    }
    return decision;
  }
}
