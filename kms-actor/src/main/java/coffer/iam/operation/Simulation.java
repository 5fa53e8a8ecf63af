package coffer.iam.operation;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.binding.PrincipalBinding;
import coffer.policy.AccessRequest;
import coffer.policy.Decision;
import coffer.policy.IdentityPolicies;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyEvaluator;
import coffer.policy.PolicySyntaxException;
import coffer.policy.Principal;
import coffer.policy.ResourcePolicies;
import coffer.policy.Steps;
import coffer.policy.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * The circumstances of simulated requests, which the evaluator of real ones decides.
 *
 * @param conditions the values by condition key, in lower case
 * @param resourcePolicy the policy that every resource is taken to have
 * @param resourceOwner the account of resources whose ARN names none
 * @param missing the keys that any of the policies asks for and that have no value
 */
record Simulation(
    Principal caller,
    Map<String, List<String>> conditions,
    Optional<PolicyDocument> resourcePolicy,
    Optional<String> resourceOwner,
    List<String> missing) {
  private static final Pattern OWNER = Pattern.compile("(?:arn:aws:iam::)?([0-9]{12})(?::root)?");
  private static final Pattern OWNED = Pattern.compile("arn:[^:]*:[^:]*:[^:]*:([0-9]{12}):.*");

  static Simulation of(Principal caller, IamParameters parameters, PrincipalBinding binding) {
    if (parameters.has("ResourceHandlingOption")) {
      throw invalid("ResourceHandlingOption is not supported: its scenarios are those of EC2.");
    }
    var conditions = SimulatedContext.of(caller, parameters);
    var policy = parameters.optional("ResourcePolicy", 131_072).map(json -> policy(json, binding));
    return new Simulation(
        caller,
        conditions,
        policy,
        parameters.optional("ResourceOwner", 2048).map(Simulation::account),
        missing(caller, policy, conditions.keySet()));
  }

  private static PolicyDocument policy(String json, PrincipalBinding binding) {
    PolicyDocument policy;
    try {
      policy = PolicyDocument.parse(binding.boundPolicy(json));
    } catch (PolicySyntaxException wrong) {
      throw invalid("ResourcePolicy is invalid: " + wrong.getMessage());
    }
    if (!policy.namesPrincipals()) {
      throw invalid("ResourcePolicy has a statement without a principal.");
    }
    return policy;
  }

  private static String account(String owner) {
    var account = OWNER.matcher(owner);
    if (!account.matches()) {
      throw invalid("ResourceOwner must be the ID of an account or the ARN of its root: " + owner);
    }
    return account.group(1);
  }

  private static IamException invalid(String message) {
    return new IamException(Code.InvalidInput, message);
  }

  /**
   * The {@code EvaluationResult} of an action on a resource.
   *
   * @param cost is told the {@link Steps} that it took
   */
  Fields result(String action, String resource, LongConsumer cost) {
    var request = new AccessRequest(caller, action, resource, conditions);
    // The decision has the steps of a real request, and the details have their own.
    var deciding = new Steps();
    var explaining = new Steps();
    var result =
        new Fields()
            .with("EvalActionName", action)
            .with("EvalResourceName", resource)
            .with(
                "EvalDecision",
                switch (verdict(request, deciding).decision()) {
                  case ALLOW -> "allowed";
                  case DENY -> "explicitDeny";
                  case NO_MATCH -> "implicitDeny";
                })
            .with("MatchedStatements", matched(request, explaining))
            .with("MissingContextValues", missing)
            .with(
                "PermissionsBoundaryDecisionDetail",
                caller
                    .boundary()
                    .map(
                        boundary ->
                            IdentityPolicies.decide(boundary.policies(), request, explaining))
                    .map(
                        by ->
                            new Fields()
                                .with("AllowedByPermissionsBoundary", by == Decision.ALLOW)));
    cost.accept(deciding.taken() + explaining.taken());
    return result;
  }

  private Verdict verdict(AccessRequest request, Steps steps) {
    if (resourcePolicy.isEmpty() && resourceOwner.isEmpty()) {
      return PolicyEvaluator.evaluate(request, steps);
    }
    var owned = OWNED.matcher(request.resource());
    var owner = owned.matches() ? owned.group(1) : resourceOwner.orElse(caller.account());
    boolean ofKey = request.action().regionMatches(true, 0, "kms:", 0, 4);
    return PolicyEvaluator.evaluate(
        request,
        ofKey && resourcePolicy.isPresent()
            ? ResourcePolicies.ofKey(owner, resourcePolicy.get())
            : ResourcePolicies.ofBucket(owner, resourcePolicy),
        steps);
  }

  private List<Fields> matched(AccessRequest request, Steps steps) {
    var matched = new ArrayList<Fields>();
    int number = 1;
    for (var policy : caller.policies()) {
      if (policy.appliesTo(request, steps)) {
        matched.add(source("PolicyInputList." + number, "IAM Policy"));
      }
      number++;
    }
    resourcePolicy
        .filter(policy -> policy.appliesTo(request, steps))
        .ifPresent(policy -> matched.add(source("ResourcePolicy", "Resource Policy")));
    return matched;
  }

  private static Fields source(String id, String type) {
    return new Fields().with("SourcePolicyId", id).with("SourcePolicyType", type);
  }

  private static List<String> missing(
      Principal caller, Optional<PolicyDocument> resourcePolicy, Set<String> given) {
    var keys = new TreeSet<String>();
    caller.policies().forEach(policy -> keys.addAll(policy.conditionKeys()));
    caller.limits().forEach(limit -> limit.forEach(policy -> keys.addAll(policy.conditionKeys())));
    resourcePolicy.ifPresent(policy -> keys.addAll(policy.conditionKeys()));
    keys.removeAll(given);
    return List.copyOf(keys);
  }
}
