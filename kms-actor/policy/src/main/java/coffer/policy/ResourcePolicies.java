package coffer.policy;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the owner of a resource has said about the access to it.
 *
 * @param account the owner
 * @param policy the policy of the bucket, access point, key or role
 * @param grants how the grants of a key, or the ACLs of a bucket or object, name the caller for
 *     this request; asked only if policies neither allow nor explicitly deny it
 */
public record ResourcePolicies(
    Kind kind, String account, Optional<PolicyDocument> policy, Supplier<Grantee> grants) {

  /** The part that the resource's policy has in the decision. */
  public enum Kind {
    /** Within the account, either this policy or an identity policy has to allow. */
    BUCKET,
    /** The policy of a bucket for an object that another account owns: it can only deny. */
    FOREIGN_OBJECT,
    /** Identity policies count only where this policy names the account, also within it. */
    KEY,
    /** The trust policy of a role, which has the same part as a key policy. */
    TRUST
  }

  /** The policy of a bucket or access point. */
  public static ResourcePolicies ofBucket(String account, Optional<PolicyDocument> policy) {
    return of(Kind.BUCKET, account, policy);
  }

  /** The policy of a bucket, for an object in it that the bucket's owner does not own. */
  public static ResourcePolicies ofForeignObject(String account, Optional<PolicyDocument> policy) {
    return of(Kind.FOREIGN_OBJECT, account, policy);
  }

  public static ResourcePolicies ofKey(String account, PolicyDocument policy) {
    return of(Kind.KEY, account, Optional.of(policy));
  }

  public static ResourcePolicies ofRole(String account, PolicyDocument trust) {
    return of(Kind.TRUST, account, Optional.of(trust));
  }

  private static ResourcePolicies of(Kind kind, String account, Optional<PolicyDocument> policy) {
    return new ResourcePolicies(kind, account, policy, () -> Grantee.NONE);
  }

  /** The same with grants or ACLs. */
  public ResourcePolicies withGrants(Supplier<Grantee> grants) {
    return new ResourcePolicies(kind, account, policy, grants);
  }

  PolicyType type() {
    return kind == Kind.TRUST ? PolicyType.TRUST : PolicyType.RESOURCE;
  }
}
