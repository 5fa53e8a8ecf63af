package coffer.store.object;

import coffer.store.lock.ObjectLock;

/**
 * The tags and the lock that a version has by now at the site that it came from.
 *
 * @param version its id, time and ETag, which must all be those of the stored one
 * @param tags as {@link TagSet#header}; empty for none
 * @param bypassGovernance whether the sender may weaken a retention in governance mode
 */
public record ReplicaUpdate(
    String key, Provenance version, String tags, ObjectLock lock, boolean bypassGovernance) {
  /** The operation that brings it. What that changes is not replicated, or it would go back. */
  public static final String OPERATION = "UpdateReplica";
}
