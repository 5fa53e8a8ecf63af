package coffer.http.s3.access;

import coffer.policy.AccessRequest;
import coffer.policy.CopiedResource;
import coffer.policy.ParsedDocuments;
import coffer.policy.PolicyDocument;
import coffer.policy.PolicyEvaluator;
import coffer.policy.PolicySyntaxException;
import coffer.policy.Principal;
import coffer.policy.Steps;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketOriginals;
import java.util.Optional;
import java.util.function.Predicate;

/** The stored policies of buckets and access points before {@link PolicyEvaluator}. Thread-safe. */
public final class Permissions {
  /** Stands for a policy that only a later release can read: its Deny statements are unknown. */
  private static final PolicyDocument UNREADABLE =
      PolicyDocument.parse(
          """
          {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "*", "Resource": "*"}}
          """);

  private final ParsedDocuments<PolicyDocument> policies = ParsedDocuments.policies();

  /**
   * Decides about a request to a bucket or access point.
   *
   * @param stored its policy
   * @param ownerOnly whether RestrictPublicBuckets shuts out other accounts under this policy
   */
  Optional<Refusal> refusal(
      AccessRequest request,
      String owner,
      Optional<String> stored,
      AclOutcome acl,
      Predicate<PolicyDocument> ownerOnly,
      Steps steps) {
    var policy = stored.map(this::parsed);
    var caller = request.principal();
    var verdict = PolicyEvaluator.evaluate(request, acl.with(owner, policy, caller), steps);
    boolean shutOut =
        verdict.allowed()
            && !caller.account().equals(owner)
            && policy.filter(ownerOnly).isPresent();
    return shutOut ? Refusal.PLAIN : Refusal.of(verdict, owner);
  }

  /** Decides about a request to a restored copy by the names of its originals. */
  Optional<Refusal> refusalAsOriginals(AccessRequest request, Bucket bucket, Steps steps) {
    var refusal = Optional.<Refusal>empty();
    for (var original : BucketOriginals.of(bucket)) {
      var verdict =
          CopiedResource.evaluate(
              request, bucket.arn(), original, bucket.policy().map(this::parsed), steps);
      refusal = Refusal.either(refusal, Refusal.of(verdict, bucket.account()));
    }
    return refusal;
  }

  /**
   * Whether a policy of the caller, of whichever type, or the bucket policy uses a condition key
   * with the given prefix. If not, its values need not be looked up.
   */
  public boolean anyUsesConditionKey(String prefix, Principal principal, Bucket bucket) {
    return principal.usesKey(prefix) || usesConditionKey(prefix, bucket.policy());
  }

  boolean usesConditionKey(String prefix, Optional<String> stored) {
    return stored.isPresent() && parsed(stored.get()).usesKey(prefix);
  }

  private PolicyDocument parsed(String stored) {
    try {
      return policies.of(stored);
    } catch (PolicySyntaxException ofLaterRelease) {
      return UNREADABLE;
    }
  }
}
