package coffer.http.s3.access;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.stage.RequestScope;
import coffer.store.accesspoint.AccessPoint;
import coffer.store.acl.Acl;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.PublicAccessBlock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Block Public Access. A setting is in force if the bucket or the access point of the request has
 * it. See the AWS page "Blocking public access to your Amazon S3 storage".
 */
public final class PublicAccess {
  private static final PublicAccessBlock NONE = new PublicAccessBlock(false, false, false, false);
  private static final String ACLS =
      "because public ACLs are prevented by the BlockPublicAcls setting in S3 Block Public Access.";
  private static final String POLICIES =
      "because public policies are prevented by the BlockPublicPolicy setting in S3 Block Public"
          + " Access.";

  private PublicAccess() {}

  /** The settings in force for a request to a bucket. */
  static PublicAccessBlock block(Bucket bucket, Optional<AccessPoint> through) {
    var own = bucket.publicAccessBlock().orElse(NONE);
    if (through.isEmpty()) {
      return own;
    }
    var other = through.get().publicAccess();
    return new PublicAccessBlock(
        own.blockPublicAcls() || other.blockPublicAcls(),
        own.ignorePublicAcls() || other.ignorePublicAcls(),
        own.blockPublicPolicy() || other.blockPublicPolicy(),
        own.restrictPublicBuckets() || other.restrictPublicBuckets());
  }

  static CompletionStage<Boolean> blocksPolicy(AccessPoint point, Buckets buckets) {
    boolean own = point.publicAccess().blockPublicPolicy();
    if (own || point.fileSystem().isPresent() || !point.account().equals(point.bucketAccount())) {
      return CompletableFuture.completedStage(own);
    }
    return RequestScope.keep(buckets.find(point.bucket()))
        .thenApply(
            found ->
                found
                    .filter(point::isFor)
                    .flatMap(Bucket::publicAccessBlock)
                    .orElse(NONE)
                    .blockPublicPolicy());
  }

  /** Fails with AccessDenied if the new ACL of a bucket is public, and the bucket blocks that. */
  public static void requireUnblockedAcl(S3Call call, Bucket bucket, Acl acl) {
    if (acl.isPublic() && block(bucket, Optional.empty()).blockPublicAcls()) {
      throw blockedAcl(call, "s3:PutBucketAcl", bucket.arn(), bucket);
    }
  }

  /** The error for a public ACL under the BlockPublicAcls of a bucket or an access point. */
  static S3Exception blockedAcl(S3Call call, String action, String resource, Bucket bucket) {
    var advice = block(bucket, Optional.empty()).blockPublicAcls() ? advice(bucket) : "";
    return blocked(call, action, resource, bucket.account(), ACLS + advice);
  }

  /** The error for a public bucket policy under BlockPublicPolicy. */
  public static S3Exception blockedPolicy(S3Call call, String action, Bucket bucket) {
    return blocked(call, action, bucket.arn(), bucket.account(), POLICIES + advice(bucket));
  }

  /** The error for a public access point policy under BlockPublicPolicy. */
  public static S3Exception blockedPolicy(
      S3Call call, String action, String resource, String owner) {
    return blocked(call, action, resource, owner, POLICIES);
  }

  /** Says how to lift the block of a bucket, for which MinIO's client has no command. */
  private static String advice(Bucket bucket) {
    return bucket.kind() == BucketKind.DIRECTORY
        ? ""
        : " To lift the block, run: aws s3api delete-public-access-block --bucket "
            + bucket.name()
            + " (the server setting new-buckets-unblocked = true creates buckets without it).";
  }

  private static S3Exception blocked(
      S3Call call, String action, String resource, String owner, String reason) {
    return new S3Exception(
        S3Error.AccessDenied,
        Refusal.message(call.caller().principal(), action, resource, owner, reason));
  }
}
