package coffer.rig.check;

import java.util.function.LongUnaryOperator;

/**
 * The loss and recovery of a group's quorum, which may take acknowledged writes back. Times are in
 * ns of the history's clock.
 *
 * @param zone whose directory buckets the group has; empty for the region's general purpose buckets
 * @param survived whether any replica of the group survived; if not, its buckets are gone
 * @param copiedUntil blobs that were written before had all their copies
 * @param appliedUntil a survivor had applied all writes that were acknowledged before
 * @param lostAt the other voters were dead
 * @param recoveredAt the group served again
 */
public record Recovery(
    String zone,
    boolean survived,
    long copiedUntil,
    long appliedUntil,
    long lostAt,
    long recoveredAt) {

  /** Converts the times to another clock. */
  public Recovery by(LongUnaryOperator clock) {
    return new Recovery(
        zone,
        survived,
        clock.applyAsLong(copiedUntil),
        clock.applyAsLong(appliedUntil),
        clock.applyAsLong(lostAt),
        clock.applyAsLong(recoveredAt));
  }

  /** Whether the bucket belongs to the group. */
  public boolean concerns(String bucket) {
    return zone.isEmpty()
        ? KeyHistories.isOrdered(bucket)
        : bucket.endsWith("--" + zone + "--x-s3");
  }
}
