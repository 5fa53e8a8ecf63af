package coffer.store.object;

import coffer.store.lock.ObjectLock;
import java.util.Optional;

/**
 * The tags and the lock that a version has by now at the site that it came from.
 *
 * @param version its id, time and ETag, which must all be those of the stored one
 * @param tags as {@link TagSet#header}; empty for none
 * @param bypassGovernance whether the sender may weaken a retention in governance mode
 * @param revision of these tags and this lock; empty to replace those of any revision
 * @param tagsDenial why the sender must not change the tags, as the message of its AccessDenied
 * @param retentionDenial the same for the retention
 */
public record ReplicaUpdate(
    String key,
    Provenance version,
    String tags,
    ObjectLock lock,
    boolean bypassGovernance,
    Optional<Long> revision,
    Optional<String> tagsDenial,
    Optional<String> retentionDenial) {
  /** The operation that brings it. What that changes is not replicated, or it would go back. */
  public static final String OPERATION = "UpdateReplica";
}
