package coffer.embedded;

import java.net.URI;
import java.util.Locale;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A client of a node on loopback. */
record BucketOwner(int port, String accessKeyId, String secret) {
  /** Creates a bucket, and returns its Object Ownership. */
  String ownershipOfNewBucket() {
    var bucket = accessKeyId.toLowerCase(Locale.ROOT);
    try (var s3 =
        S3Client.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + port))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> AwsBasicCredentials.create(accessKeyId, secret))
            .build()) {
      s3.createBucket(create -> create.bucket(bucket));
      var controls = s3.getBucketOwnershipControls(get -> get.bucket(bucket)).ownershipControls();
      return controls.rules().getFirst().objectOwnershipAsString();
    }
  }
}
