package coffer.http.s3.routing;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Request;
import java.util.Map;
import java.util.Set;

/**
 * The operations that can address an access point in place of a bucket. See the AWS page "Access
 * point compatibility".
 */
public final class AccessPointOperations {
  /** For access points of buckets; those of directory buckets that have the operation. */
  static final Set<String> OF_BUCKETS =
      Set.of(
          "AbortMultipartUpload",
          "CompleteMultipartUpload",
          "CopyObject",
          "CreateMultipartUpload",
          "CreateSession",
          "DeleteObject",
          "DeleteObjectTagging",
          "DeleteObjects",
          "GetBucketLocation",
          "GetObject",
          "GetObjectAcl",
          "GetObjectAttributes",
          "GetObjectLegalHold",
          "GetObjectRetention",
          "GetObjectTagging",
          "HeadBucket",
          "HeadObject",
          "ListMultipartUploads",
          "ListObjectVersions",
          "ListObjects",
          "ListObjectsV2",
          "ListParts",
          "PostObject",
          "PutObject",
          "PutObjectAcl",
          "PutObjectLegalHold",
          "PutObjectRetention",
          "PutObjectTagging",
          "UploadPart",
          "UploadPartCopy");

  private AccessPointOperations() {}

  /** Fails with MethodNotAllowed for other operations, such as those that configure a bucket. */
  static void require(Route route, S3Request request) {
    if (!OF_BUCKETS.contains(route.operation())) {
      throw new S3Exception(
          S3Error.MethodNotAllowed,
          "Access points do not support " + route.operation() + ". Address the bucket instead.",
          Map.of("Method", request.method(), "ResourceType", "ACCESSPOINT"));
    }
  }
}
