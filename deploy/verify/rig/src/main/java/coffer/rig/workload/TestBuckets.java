package coffer.rig.workload;

import coffer.lab.cluster.ClusterUnderTest;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketAlreadyOwnedByYouException;
import software.amazon.awssdk.services.s3.model.BucketType;
import software.amazon.awssdk.services.s3.model.CreateBucketRequest;
import software.amazon.awssdk.services.s3.model.DataRedundancy;
import software.amazon.awssdk.services.s3.model.LocationType;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** The buckets of a run: two directory buckets in each zone and two general purpose buckets. */
final class TestBuckets {
  private static final String AES256 = "AES256";
  private static final String KMS = "aws:kms";

  private final String run;
  private final String keyArn;
  private final List<TestBucket> spaces = new ArrayList<>();

  /**
   * Creates the buckets and their KMS key.
   *
   * @param run part of the names, so that a cluster can be used for several runs
   */
  TestBuckets(ClusterUnderTest cluster, String run) {
    this.run = run;
    try (var connection = Connection.to(cluster, 0);
        var kms = Connection.kms(cluster)) {
      keyArn = kms.createKey(b -> b.description("chaos rig " + run)).keyMetadata().arn();
      for (var zone : cluster.zones()) {
        spaces.add(new TestBucket("rig-" + run + "-aes--" + zone + "--x-s3", true, AES256));
        spaces.add(new TestBucket("rig-" + run + "-kms--" + zone + "--x-s3", true, KMS));
        create(connection.s3(), zone);
      }
      spaces.add(new TestBucket("rig-" + run + "-aes", false, AES256));
      spaces.add(new TestBucket("rig-" + run + "-kms", false, KMS));
      create(connection.s3(), "");
    }
  }

  /** Adds two general purpose buckets, which index nodes get if they have been chosen by now. */
  void addLater(ClusterUnderTest cluster) {
    spaces.add(new TestBucket("rig-" + run + "-later-aes", false, AES256));
    spaces.add(new TestBucket("rig-" + run + "-later-kms", false, KMS));
    try (var connection = Connection.to(cluster, 0)) {
      create(connection.s3(), "");
    }
  }

  List<TestBucket> all() {
    return List.copyOf(spaces);
  }

  /** Returns the directory buckets of a zone or, for an empty name, the general purpose buckets. */
  List<TestBucket> of(String zone) {
    return spaces.stream().filter(space -> space.belongsTo(zone)).toList();
  }

  /** Creates the buckets {@linkplain #of of a zone}, also after they were lost with it. */
  void create(S3Client s3, String zone) {
    of(zone).forEach(space -> create(s3, space.bucket(), zone, space.encryption()));
  }

  private void create(S3Client s3, String bucket, String zone, String encryption) {
    var request = CreateBucketRequest.builder().bucket(bucket);
    if (!zone.isEmpty()) {
      request.createBucketConfiguration(
          configuration ->
              configuration
                  .location(l -> l.type(LocationType.AVAILABILITY_ZONE).name(zone))
                  .bucket(
                      b ->
                          b.type(BucketType.DIRECTORY)
                              .dataRedundancy(DataRedundancy.SINGLE_AVAILABILITY_ZONE)));
    }
    try {
      s3.createBucket(request.build());
    } catch (BucketAlreadyOwnedByYouException retried) {
      // Created by an earlier attempt of the SDK.
    }
    if (encryption.equals(KMS)) {
      s3.putBucketEncryption(
          b -> b.bucket(bucket).serverSideEncryptionConfiguration(c -> c.rules(kmsDefault())));
    }
  }

  private ServerSideEncryptionRule kmsDefault() {
    return ServerSideEncryptionRule.builder()
        .bucketKeyEnabled(true)
        .applyServerSideEncryptionByDefault(
            d -> d.sseAlgorithm(ServerSideEncryption.AWS_KMS).kmsMasterKeyID(keyArn))
        .build();
  }
}
