package coffer.rig.event;

import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DeleteMarkerReplicationStatus;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.ReplicationRule;
import software.amazon.awssdk.services.s3.model.ReplicationRuleStatus;

/**
 * The buckets with rules. Two rules must not overlap, so each bucket has one receiver.
 *
 * @param plain has no versioning
 * @param versioned is replicated to a bucket of the same name
 */
record EventBuckets(String plain, String versioned) {
  static EventBuckets of(String receiver) {
    return new EventBuckets("rig-" + receiver + "-plain", "rig-" + receiver + "-versioned");
  }

  /**
   * Creates them with their rules.
   *
   * @param target the ARN of the queue or webhook
   * @param site the ARN of the second site
   */
  void create(S3Client first, S3Client second, String target, String site) {
    first.createBucket(b -> b.bucket(plain));
    for (var s3 : List.of(first, second)) {
      s3.createBucket(b -> b.bucket(versioned));
      s3.putBucketVersioning(
          b ->
              b.bucket(versioned)
                  .versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
    }
    var notification =
        QueueConfiguration.builder()
            .id("all")
            .queueArn(target)
            .eventsWithStrings("s3:ObjectCreated:*", "s3:ObjectRemoved:*", "s3:ObjectTagging:*")
            .build();
    for (var bucket : List.of(plain, versioned)) {
      first.putBucketNotificationConfiguration(
          b ->
              b.bucket(bucket).notificationConfiguration(c -> c.queueConfigurations(notification)));
    }
    var replication =
        ReplicationRule.builder()
            .id("all")
            .status(ReplicationRuleStatus.ENABLED)
            .priority(1)
            .filter(f -> f.prefix(""))
            .deleteMarkerReplication(m -> m.status(DeleteMarkerReplicationStatus.ENABLED))
            .destination(d -> d.bucket("arn:aws:s3:::" + versioned))
            .build();
    first.putBucketReplication(
        b -> b.bucket(versioned).replicationConfiguration(c -> c.role(site).rules(replication)));
  }

  boolean has(String bucket) {
    return bucket.equals(plain) || bucket.equals(versioned);
  }
}
