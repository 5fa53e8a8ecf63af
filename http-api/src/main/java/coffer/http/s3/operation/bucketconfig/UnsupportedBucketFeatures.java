package coffer.http.s3.operation.bucketconfig;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.acl.RequestedAcl;
import coffer.http.wire.Headers;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.BucketKind;
import java.util.Map;

/**
 * The headers of CreateBucket that request unsupported features. They are rejected, never ignored.
 */
public final class UnsupportedBucketFeatures {
  private UnsupportedBucketFeatures() {}

  public static void createHeaders(Headers headers, BucketKind kind) {
    if (kind == BucketKind.GENERAL_PURPOSE) {
      return;
    }
    if (headers.has(RequestedAcl.CANNED) || !headers.startingWith(RequestedAcl.GRANTS).isEmpty()) {
      throw feature("Access Control Lists");
    }
    if (asksForObjectLock(headers)) {
      throw feature("Object Lock");
    }
    var enforced = ObjectOwnership.BUCKET_OWNER_ENFORCED.value();
    if (headers
        .first(ObjectOwnership.HEADER)
        .filter(asked -> !asked.equals(enforced))
        .isPresent()) {
      throw feature("Object Ownership other than " + enforced);
    }
  }

  /** Whether a new bucket is to have Object Lock. */
  public static boolean asksForObjectLock(Headers headers) {
    return !headers
        .first("x-amz-bucket-object-lock-enabled")
        .orElse("false")
        .equalsIgnoreCase("false");
  }

  public static S3Exception feature(String feature) {
    return new S3Exception(S3Error.NotImplemented, "This bucket does not support " + feature);
  }

  /**
   * @param element the element of the request that asks for the feature
   */
  static S3Exception feature(String feature, String element) {
    return new S3Exception(
        S3Error.NotImplemented,
        "This bucket does not support " + feature,
        Map.of("ArgumentName", element));
  }
}
