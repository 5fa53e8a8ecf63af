package coffer.http.iam;

import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.IamService;
import coffer.iam.record.Identity;
import coffer.policy.AccessRequest;
import coffer.policy.Grantee;
import coffer.policy.ParsedDocuments;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyEvaluator;
import coffer.policy.PolicySyntaxException;
import coffer.policy.ResourcePolicies;
import coffer.policy.Verdict;
import java.util.Optional;

/**
 * The role that a caller asks for, and who may assume it. One that does not exist trusts nobody, so
 * that a denial does not tell which roles an account has.
 */
record TrustedRole(String arn, String account, Optional<Identity> identity) {
  private static final ParsedDocuments<PolicyDocument> POLICIES =
      new ParsedDocuments<>(PolicyDocument::parseTrust);

  /**
   * @throws IamException ValidationError if the ARN is not one of a role
   */
  static TrustedRole of(IamService iam, String arn) {
    var parts = arn.split(":", 6);
    if (!arn.startsWith("arn:aws:iam::") || parts.length < 6 || !parts[5].startsWith("role/")) {
      throw new IamException(Code.ValidationError, arn + " is invalid");
    }
    var role = iam.directory().identity(Identity.Kind.ROLE, arn).map(found -> found.value());
    return new TrustedRole(role.map(Identity::arn).orElse(arn), parts[4], role);
  }

  /** Decides by the trust policy and the caller's own policies. */
  Verdict evaluate(AccessRequest asked) {
    var trust = identity.map(Identity::role).map(settings -> trust(settings.trust()));
    return PolicyEvaluator.evaluate(
        asked,
        new ResourcePolicies(ResourcePolicies.Kind.TRUST, account, trust, () -> Grantee.NONE));
  }

  private static PolicyDocument trust(String json) {
    try {
      return POLICIES.of(json);
    } catch (PolicySyntaxException ofLaterRelease) {
      throw new IamException(
          Code.MalformedPolicyDocument, "This node cannot read the trust policy of the role.");
    }
  }
}
