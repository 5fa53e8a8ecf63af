package coffer.policy;

import coffer.policy.ResourcePolicies.Kind;
import coffer.policy.Verdict.Denied;
import java.util.function.Supplier;

/**
 * The decision on a request by all policies that apply to it; every service authorizes through it.
 * An explicit deny in any policy wins. Otherwise the resource's side and the caller's side both
 * have to allow, except that within an account a bucket needs no policy, and that a resource which
 * names the caller closely enough stands in for the caller's policies, see {@link Grantee}.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_evaluation-logic_policy-eval-denyallow.html">IAM:
 *     how AWS enforcement code logic evaluates requests</a>
 */
public final class PolicyEvaluator {
  private static final Verdict ALLOWED = new Verdict.Allowed();

  private PolicyEvaluator() {}

  /**
   * Decides by the caller's own policies: for an action without a resource, or on a resource of the
   * caller's account that has no policy.
   */
  public static Verdict evaluate(AccessRequest request) {
    return evaluate(request, new Steps());
  }

  /** The same with steps that the caller counts. */
  public static Verdict evaluate(AccessRequest request, Steps steps) {
    return within(
        request,
        PolicyType.IDENTITY,
        () -> byIdentity(request, steps).and(byCeilings(request, steps)));
  }

  /** Decides by the caller's own policies and those of the resource. */
  public static Verdict evaluate(AccessRequest request, ResourcePolicies resource) {
    return evaluate(request, resource, new Steps());
  }

  /** The same with steps that the caller counts. */
  public static Verdict evaluate(AccessRequest request, ResourcePolicies resource, Steps steps) {
    return within(request, resource.type(), () -> byBoth(request, resource, steps));
  }

  /** Denies explicitly if the steps are too many, since a Deny may be among what was not read. */
  static Verdict within(AccessRequest request, PolicyType type, Supplier<Verdict> evaluation) {
    try {
      return evaluation.get();
    } catch (Steps.Exceeded tooCostly) {
      return new Denied(request, type, true, true);
    }
  }

  private static Verdict byBoth(AccessRequest request, ResourcePolicies resource, Steps steps) {
    var policy = resource.policy();
    if (policy.isPresent() && policy.get().denies(request, steps)) {
      return new Denied(request, resource.type(), true);
    }
    var ceilings = byCeilings(request, steps);
    var own = byIdentity(request, steps).and(ceilings);
    if (own.decision() == Decision.DENY) {
      return own;
    }
    var caller = request.principal();
    var ofKey = caller.keyPolicy();
    if (ofKey.isPresent()
        && IdentityPolicies.combined(ofKey.get().policies(), request, steps) != Decision.ALLOW) {
      return new Denied(request, PolicyType.SESSION, false);
    }
    boolean within = caller.hasAccount() && caller.account().equals(resource.account());
    boolean implied = within && resource.kind() == Kind.BUCKET;
    if (implied && own.allowed()) {
      return own;
    }
    var named =
        mayAllow(resource.kind(), caller) && policy.isPresent()
            ? policy.get().grantee(request, steps)
            : Grantee.NONE;
    if (implied) {
      named = named.or(Grantee.ACCOUNT);
    } else if (!within && caller.hasAccount() && named != Grantee.NONE) {
      // One account cannot overrule what another lets its identities do.
      named = Grantee.ACCOUNT;
    }
    var sides = new Sides(own, ceilings, new Denied(request, resource.type(), false));
    return sides.given(named).allowed() ? ALLOWED : sides.given(named.or(resource.grants().get()));
  }

  /** Whether an Allow in the resource's policy counts. Only S3 serves anonymous callers. */
  private static boolean mayAllow(Kind kind, Principal caller) {
    return switch (kind) {
      case BUCKET -> true;
      case FOREIGN_OBJECT -> false;
      case KEY, TRUST -> caller.type() != Principal.Type.ANONYMOUS;
    };
  }

  /**
   * The verdicts that a request without an explicit deny can get.
   *
   * @param own by all policies of the caller
   * @param ceilings by its permissions boundary and session policies
   * @param unnamed if the resource does not name it
   */
  private record Sides(Verdict own, Verdict ceilings, Verdict unnamed) {
    Verdict given(Grantee named) {
      return switch (named) {
        case CALLER -> ALLOWED;
        case ISSUER -> ceilings;
        case ACCOUNT -> own;
        case NONE -> unnamed;
      };
    }
  }

  private static Verdict byIdentity(AccessRequest request, Steps steps) {
    var caller = request.principal();
    var decision =
        switch (caller.type()) {
          case ROOT -> Decision.ALLOW;
          case SERVICE, ANONYMOUS -> caller.hasAccount() ? Decision.ALLOW : Decision.NO_MATCH;
          case USER, ASSUMED_ROLE, FEDERATED_USER ->
              IdentityPolicies.combined(caller.policies(), request, steps);
        };
    return verdict(decision, PolicyType.IDENTITY, request);
  }

  /** Decides by the permissions boundary and the session policies, each of which has to allow. */
  static Verdict byCeilings(AccessRequest request, Steps steps) {
    Verdict verdict = ALLOWED;
    for (var ceiling : request.principal().ceilings()) {
      var decision = IdentityPolicies.combined(ceiling.policies(), request, steps);
      verdict = verdict.and(verdict(decision, ceiling.type(), request));
    }
    return verdict;
  }

  private static Verdict verdict(Decision decision, PolicyType type, AccessRequest request) {
    return decision == Decision.ALLOW
        ? ALLOWED
        : new Denied(request, type, decision == Decision.DENY);
  }
}
