package coffer.http.observe.accesslog;

import coffer.http.wire.OtherApi;
import coffer.http.wire.S3Request;
import java.util.Locale;

/**
 * The names of operations in access logs, {@code REST.METHOD.RESOURCE}, such as {@code
 * REST.GET.BUCKETPOLICY}. Those of AWS where it has the operation.
 */
final class OperationName {
  /** The operation of requests to websites. */
  static final String WEBSITE = "Website";

  private OperationName() {}

  static String of(S3Request request) {
    var operation = request.facts().operation().orElse("None");
    return switch (operation) {
      case "CopyObject" -> "REST.COPY.OBJECT";
      case "UploadPartCopy" -> "REST.COPY.PART";
      case WEBSITE -> "WEBSITE." + request.method() + ".OBJECT";
      default -> "REST." + request.method() + "." + resource(operation, request);
    };
  }

  private static String resource(String operation, S3Request request) {
    return switch (operation) {
      // Refused before the operation was known.
      case "None" ->
          request.key().isPresent()
              ? "OBJECT"
              : request.bucket().isPresent() ? "BUCKET" : "SERVICE";
      case "ListBuckets", "ListDirectoryBuckets" -> "SERVICE";
      case "ListObjects", "ListObjectsV2", "CreateBucket", "DeleteBucket", "HeadBucket" -> "BUCKET";
      case "ListObjectVersions" -> "BUCKETVERSIONS";
      case "GetBucketPolicy", "PutBucketPolicy", "DeleteBucketPolicy" -> "BUCKETPOLICY";
      case "GetBucketLogging", "PutBucketLogging" -> "LOGGING_STATUS";
      case "GetObjectLockConfiguration", "PutObjectLockConfiguration" ->
          "OBJECT_LOCK_CONFIGURATION";
      case "GetObjectAcl", "PutObjectAcl" -> "ACL";
      case "PutObject", "GetObject", "HeadObject", "DeleteObject" -> "OBJECT";
      case "DeleteObjects" -> "MULTI_OBJECT_DELETE";
      case "RenameObject" -> "RENAME_OBJECT";
      case "CreateMultipartUpload", "ListMultipartUploads" -> "UPLOADS";
      case "CompleteMultipartUpload", "AbortMultipartUpload", "ListParts" -> "UPLOAD";
      case "UploadPart" -> "PART";
      default -> OtherApi.of(operation).map(OtherApi::name).orElseGet(() -> words(operation));
    };
  }

  /** {@code PUBLIC_ACCESS_BLOCK} for {@code GetPublicAccessBlock}: the name without its verb. */
  private static String words(String operation) {
    int noun = 1;
    while (noun < operation.length() && !Character.isUpperCase(operation.charAt(noun))) {
      noun++;
    }
    var name = noun == operation.length() ? operation : operation.substring(noun);
    name = name.startsWith("Bucket") ? name.substring("Bucket".length()) : name;
    int configuration = name.indexOf("Configuration");
    name = configuration > 0 ? name.substring(0, configuration) : name;
    var words = new StringBuilder();
    for (int at = 0; at < name.length(); at++) {
      if (at > 0 && Character.isUpperCase(name.charAt(at))) {
        words.append('_');
      }
      words.append(name.charAt(at));
    }
    return words.toString().toUpperCase(Locale.ROOT);
  }
}
