package coffer.http.iam;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.IamParameters;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicySyntaxException;
import java.util.List;

/**
 * The policies that limit a session.
 *
 * @param inline the parameter {@code Policy}, if it was given
 * @param arns of managed policies
 */
record SessionPolicies(List<String> inline, List<String> arns) {
  static final SessionPolicies NONE = new SessionPolicies(List.of(), List.of());

  private static final int CHARS_MAX = 2048;
  private static final int ARNS_MAX = 10;

  /**
   * @throws IamException ValidationError, MalformedPolicyDocument
   */
  static SessionPolicies of(IamParameters parameters) {
    var policy = parameters.optional("Policy", CHARS_MAX);
    try {
      if (policy.isPresent() && !PolicyDocument.parse(policy.get()).namesNoPrincipals()) {
        throw new PolicySyntaxException("Policy document should not specify a principal.");
      }
    } catch (PolicySyntaxException wrong) {
      throw new IamException(Code.MalformedPolicyDocument, String.valueOf(wrong.getMessage()));
    }
    var arns =
        parameters.structures("PolicyArns").stream().map(one -> one.required("arn", 2048)).toList();
    if (arns.size() > ARNS_MAX) {
      throw IamParameters.violated(
          "PolicyArns", "Member must have length less than or equal to " + ARNS_MAX);
    }
    return new SessionPolicies(policy.stream().toList(), arns);
  }

  boolean isEmpty() {
    return inline.isEmpty() && arns.isEmpty();
  }

  /** Requires that the managed policies exist, and are AWS's or those of the session's account. */
  void requireIn(IamDirectory directory, String account) {
    for (var arn : arns) {
      boolean visible =
          arn.startsWith("arn:aws:iam::aws:") || arn.startsWith("arn:aws:iam::" + account + ":");
      if (!visible || directory.policy(arn).isEmpty()) {
        throw new IamException(
            Code.ValidationError,
            "Policy %s of PolicyArns does not exist in account %s.".formatted(arn, account));
      }
    }
  }
}
