package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.http.wire.XmlBodies;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.text.XmlWriter;
import java.util.Map;

/** The {@code OwnershipControls} of general purpose buckets, see {@link ObjectOwnership}. */
public final class OwnershipControlsKind implements ConfigurationKind {
  private static final String ROOT = "OwnershipControls";

  @Override
  public S3Response get(Bucket bucket) {
    var ownership = ObjectOwnership.of(bucket);
    if (ownership == ObjectOwnership.NONE) {
      throw new S3Exception(
          S3Error.OwnershipControlsNotFoundError,
          S3Error.OwnershipControlsNotFoundError.message(),
          Map.of("BucketName", bucket.name()));
    }
    return S3Response.xml(
        200,
        XmlWriter.document(ROOT).open("Rule").text("ObjectOwnership", ownership.value()).bytes());
  }

  /**
   * Fails with InvalidBucketAclWithObjectOwnership if ACLs are to be disabled while that of the
   * bucket grants something to others.
   */
  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var rule = XmlBodies.OWNERSHIP.read(body).child("Rule").orElseThrow();
    var asked = ObjectOwnership.ofValue(rule.childText("ObjectOwnership").orElseThrow());
    var ownership = asked.orElseThrow(() -> new S3Exception(S3Error.MalformedXML));
    return Change.of(
        now -> {
          if (ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED
              && !BucketAcl.isStandard(now, BucketAcl.of(now))) {
            throw new S3Exception(S3Error.InvalidBucketAclWithObjectOwnership);
          }
          return ownership.in(now);
        },
        S3Response.empty(200));
  }

  /** Returns the bucket without this configuration: the writer of an object owns it. */
  public Bucket without(Bucket bucket) {
    return ObjectOwnership.NONE.in(bucket);
  }
}
