package coffer.policy;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the name of an original means for its copy. Policies were written for the original, so a new
 * name must neither escape their denials nor fall under a pattern that leaves the original out.
 */
public final class CopiedResource {
  private static final Verdict ALLOWED = new Verdict.Allowed();

  private CopiedResource() {}

  /**
   * Decides whether the original's name stands against a request to the copy. The request must pass
   * {@link PolicyEvaluator} too.
   *
   * @param copy the ARN of the copy, with which the resource of the request begins
   * @param original the ARN of the original
   * @param policy of the copy
   */
  public static Verdict evaluate(
      AccessRequest request,
      String copy,
      String original,
      Optional<PolicyDocument> policy,
      Steps steps) {
    return PolicyEvaluator.within(
        request, PolicyType.IDENTITY, () -> decide(request, copy, original, policy, steps));
  }

  private static Verdict decide(
      AccessRequest request,
      String copy,
      String original,
      Optional<PolicyDocument> policy,
      Steps steps) {
    var resource = original + request.resource().substring(copy.length());
    var ofOriginal =
        PolicyEvaluator.evaluate(
            new AccessRequest(
                request.principal(), request.action(), resource, request.conditions()),
            steps);
    if (ofOriginal.decision() != Decision.NO_MATCH) {
      return ofOriginal;
    }
    var ofCopy = PolicyEvaluator.evaluate(request, steps);
    if (ofCopy instanceof Verdict.Denied denied && denied.tooCostly()) {
      return denied;
    }
    boolean byAccident =
        ofCopy.allowed()
            && !isGrantedByName(request, copy, steps)
            && policy.filter(own -> namesCaller(own.grantee(request, steps))).isEmpty();
    return byAccident ? ofOriginal : ALLOWED;
  }

  private static boolean namesCaller(Grantee named) {
    return named == Grantee.CALLER || named == Grantee.ISSUER;
  }

  private static boolean isGrantedByName(AccessRequest request, String copy, Steps steps) {
    var caller = request.principal();
    return Stream.concat(
            caller.policies().stream(),
            caller.ceilings().stream().flatMap(ceiling -> ceiling.policies().stream()))
        .flatMap(policy -> policy.statements().stream())
        .filter(statement -> statement.allow() && !statement.notResources())
        .filter(statement -> statement.resources().stream().anyMatch(one -> names(one, copy)))
        .anyMatch(statement -> statement.match(request, steps) != Grantee.NONE);
  }

  /** Whether a resource of a statement is the ARN, what is in it, or a pattern that extends it. */
  public static boolean names(String resource, String arn) {
    return resource.equals(arn) || resource.startsWith(arn + "/") || resource.startsWith(arn + "*");
  }
}
