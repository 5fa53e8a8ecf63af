package coffer.http.s3.access;

import coffer.policy.Grantee;
import coffer.policy.PolicyDocument;
import coffer.policy.Principal;
import coffer.policy.ResourcePolicies;
import coffer.store.acl.Acl;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.Permission;
import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import java.util.Optional;

/**
 * The part of ACLs in a decision. See the AWS page "How Amazon S3 authorizes a request for an
 * object operation".
 *
 * @param ofBucketOwner whether the bucket owner owns the bucket or object, so that its policies
 *     apply
 * @param ofCaller whether the caller's account owns the object
 * @param granted whether an ACL grants the action to the caller or its account
 * @param chosen whether the question is that of a writer who chooses the ACL of its new object
 */
record AclOutcome(boolean ofBucketOwner, boolean ofCaller, boolean granted, boolean chosen) {

  /** In a bucket without ACLs, the bucket owner owns everything. */
  static final AclOutcome NO_ACLS = new AclOutcome(true, false, false);

  /** Whoever writes an object may choose its ACL, as far as policies are silent. */
  static final AclOutcome OF_WRITER = new AclOutcome(true, true, false, true);

  AclOutcome(boolean ofBucketOwner, boolean ofCaller, boolean granted) {
    this(ofBucketOwner, ofCaller, granted, false);
  }

  /** An access point has no ACL, and those behind it open nothing at it. */
  AclOutcome atAccessPoint() {
    return chosen ? this : NO_ACLS;
  }

  /**
   * Puts the ACLs beside the bucket policy. They name accounts, whose own policies have to allow
   * the request too.
   */
  ResourcePolicies with(String owner, Optional<PolicyDocument> policy, Principal caller) {
    var resource =
        ofBucketOwner
            ? ResourcePolicies.ofBucket(owner, policy)
            : ResourcePolicies.ofForeignObject(owner, policy);
    return ofCaller || granted
        ? resource.withGrants(() -> caller.hasAccount() ? Grantee.ACCOUNT : Grantee.CALLER)
        : resource;
  }

  /**
   * Evaluates the ACL of the object for actions that read the object or use its ACL, and the ACL of
   * the bucket for others.
   *
   * @param object the ACL of the object, see {@link #needsObject}; empty if it does not exist
   */
  static AclOutcome of(
      Bucket bucket, String action, Optional<Acl> object, Principal caller, boolean ignorePublic) {
    var asked = onObject(action);
    if (asked.isEmpty()) {
      return new AclOutcome(
          true,
          false,
          onBucket(action)
              .filter(permission -> BucketAcl.of(bucket).grants(permission, caller, ignorePublic))
              .isPresent());
    }
    if (object.isEmpty()) {
      // Who may list the bucket learns that there is no such object.
      return new AclOutcome(
          true, false, BucketAcl.of(bucket).grants(Permission.READ, caller, ignorePublic));
    }
    var acl = object.get();
    return new AclOutcome(
        acl.owner().equals(CanonicalId.of(bucket.account())),
        caller.type() != Principal.Type.ANONYMOUS && acl.owner().equals(Acl.idOf(caller)),
        acl.grants(asked.get(), caller, ignorePublic));
  }

  /** Whether the ACL of the object decides about an action. */
  static boolean needsObject(String action) {
    return onObject(action).isPresent();
  }

  private static Optional<Permission> onObject(String action) {
    return switch (action) {
      case "s3:GetObject",
          "s3:GetObjectVersion",
          "s3:GetObjectAttributes",
          "s3:GetObjectVersionAttributes" ->
          Optional.of(Permission.READ);
      case "s3:GetObjectAcl", "s3:GetObjectVersionAcl" -> Optional.of(Permission.READ_ACP);
      case "s3:PutObjectAcl", "s3:PutObjectVersionAcl" -> Optional.of(Permission.WRITE_ACP);
      default -> Optional.empty();
    };
  }

  private static Optional<Permission> onBucket(String action) {
    return switch (action) {
      case "s3:ListBucket", "s3:ListBucketVersions", "s3:ListBucketMultipartUploads" ->
          Optional.of(Permission.READ);
      case "s3:PutObject",
          "s3:DeleteObject",
          "s3:AbortMultipartUpload",
          "s3:ListMultipartUploadParts" ->
          Optional.of(Permission.WRITE);
      case "s3:GetBucketAcl" -> Optional.of(Permission.READ_ACP);
      case "s3:PutBucketAcl" -> Optional.of(Permission.WRITE_ACP);
      default -> Optional.empty();
    };
  }
}
