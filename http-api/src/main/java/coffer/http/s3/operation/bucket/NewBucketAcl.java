package coffer.http.s3.operation.bucket;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.BucketCreation;
import coffer.http.s3.acl.RequestedAcl;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.identity.CanonicalId;
import java.util.Map;
import java.util.Optional;

/** The Object Ownership and ACL of new general purpose buckets. */
final class NewBucketAcl {
  private NewBucketAcl() {}

  /**
   * Adds the setting and the ACL in the headers of the request. Fails with
   * InvalidBucketAclWithObjectOwnership if the bucket has no ACLs, and with AccessDenied if the
   * caller may not choose them.
   *
   * @param standard the setting of a request without one
   * @param said the parameters in the body
   */
  static Bucket add(
      Access access, S3Call call, Bucket draft, ObjectOwnership standard, BucketCreation said) {
    var headers = call.request().headers();
    var ownership = headers.first(ObjectOwnership.HEADER).map(NewBucketAcl::ownership);
    var bucket = ownership.orElse(standard).in(standard.in(draft));
    var asked = RequestedAcl.of(headers);
    if (!ObjectOwnership.hasAcls(bucket)) {
      if (asked.filter(acl -> !RequestedAcl.isOwnerOnly(bucket, acl)).isPresent()) {
        throw new S3Exception(S3Error.InvalidBucketAclWithObjectOwnership);
      }
      return bucket;
    }
    if (ownership.isPresent()) {
      authorize(access, call, "s3:PutBucketOwnershipControls", bucket, said);
    }
    if (asked.isEmpty() || RequestedAcl.isOwnerOnly(bucket, asked.get())) {
      return bucket;
    }
    authorize(access, call, "s3:PutBucketAcl", bucket, said);
    var owner = CanonicalId.of(bucket.account());
    var acl = asked.get().of(owner, owner);
    if (acl.isPublic()
        && bucket.publicAccessBlock().filter(PublicAccessBlock::blockPublicAcls).isPresent()) {
      throw new S3Exception(S3Error.InvalidBucketAclWithBlockPublicAccessError);
    }
    return BucketAcl.in(bucket, acl);
  }

  private static void authorize(
      Access access, S3Call call, String action, Bucket bucket, BucketCreation said) {
    access.authorizeCreation(call, action, bucket.arn(), Optional.of(said));
  }

  private static ObjectOwnership ownership(String value) {
    return ObjectOwnership.ofValue(value)
        .orElseThrow(
            () ->
                new S3Exception(
                    S3Error.InvalidArgument,
                    "Invalid x-amz-object-ownership header: " + value,
                    Map.of("ArgumentName", ObjectOwnership.HEADER)));
  }
}
