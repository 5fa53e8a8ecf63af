package coffer.store.replication;

import coffer.store.bucket.Bucket;
import coffer.store.event.Outboxes;
import coffer.store.object.ObjectInfo;
import java.util.Map;
import java.util.Optional;

/**
 * One rule of a {@link ReplicationConfiguration}.
 *
 * @param priority of the rules that match a key and share a destination, the highest applies
 * @param tags that a version must have
 * @param deleteMarkers whether it sends the delete markers that clients add
 * @param replicaKmsKey the destination's key for versions under SSE-KMS or DSSE-KMS; if empty, the
 *     rule sends none of them
 * @param storageClass of the replicas; if empty, that of each version
 * @param local present if the destination is in this store
 */
public record ReplicationRule(
    String id,
    boolean enabled,
    int priority,
    String prefix,
    Map<String, String> tags,
    boolean deleteMarkers,
    Destination destination,
    Optional<String> replicaKmsKey,
    Optional<String> storageClass,
    Optional<Local> local) {
  /**
   * What AWS's form of a rule has in place of a site.
   *
   * @param role the ARN of the IAM role that reads the versions and writes their replicas
   * @param account that must own the destination
   */
  public record Local(String role, Optional<String> account) {
    public boolean expects(Bucket destination) {
      return account.map(destination.account()::equals).orElse(true);
    }
  }

  public ReplicationRule {
    tags = Map.copyOf(tags);
  }

  /** The outbox in which the rule's changes wait. */
  public String outbox(String bucketName) {
    return Outboxes.lane(destination.targetId(), bucketName + "/" + id);
  }

  boolean covers(String key) {
    return enabled && key.startsWith(prefix);
  }

  boolean takesEncryption(ObjectInfo version) {
    return replicaKmsKey.isPresent() || version.encryption().kmsKeyArn().isEmpty();
  }
}
