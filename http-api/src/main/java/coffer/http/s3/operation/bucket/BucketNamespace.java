package coffer.http.s3.operation.bucket;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.bucketconfig.UnsupportedBucketFeatures;
import coffer.store.bucket.BucketKind;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The account-regional namespace of bucket names: names that end with an account ID, a region and
 * {@code -an} are reserved for that account and must be requested by a header. See the AWS page
 * "Namespaces for general purpose buckets".
 */
final class BucketNamespace {
  private static final String HEADER = "x-amz-bucket-namespace";
  private static final Pattern OF_AN_ACCOUNT = Pattern.compile(".*-[0-9]{12}-[a-z0-9-]+-an");

  private BucketNamespace() {}

  /** Fails with InvalidBucketName, InvalidArgument, or NotImplemented for directory buckets. */
  static void check(S3Call call, BucketKind kind, String name, String region) {
    var namespace = call.request().headers().first(HEADER);
    if (kind == BucketKind.DIRECTORY) {
      if (namespace.isPresent()) {
        throw UnsupportedBucketFeatures.feature("Bucket Namespaces");
      }
      return;
    }
    boolean fits =
        switch (namespace.orElse("global")) {
          case "global" -> !OF_AN_ACCOUNT.matcher(name).matches();
          case "account-regional" -> {
            var ending = "-" + call.caller().principal().account() + "-" + region + "-an";
            yield name.endsWith(ending) && name.length() > ending.length();
          }
          default ->
              throw new S3Exception(
                  S3Error.InvalidArgument,
                  HEADER + " is global or account-regional",
                  Map.of("ArgumentName", HEADER, "ArgumentValue", namespace.orElseThrow()));
        };
    if (!fits) {
      throw new S3Exception(
          S3Error.InvalidBucketName,
          "A bucket in the namespace of an account, and no other, is called"
              + " NAME-ACCOUNT-REGION-an, and made with "
              + HEADER
              + ": account-regional.",
          Map.of("BucketName", name));
    }
  }
}
