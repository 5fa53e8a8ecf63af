package coffer.node.index.record;

import org.jspecify.annotations.NullMarked;

/**
 * How far a group has come in sealing the checksums that earlier releases stored. Stored durably.
 *
 * @param revision rises with each change, so that a restore wins against a pass that it overtook
 * @param bucket the name of the last bucket that is finished
 * @param from the row key at which the next bucket goes on; may be empty
 * @param changed whether any checksum was found, so that its old form must be erased
 * @param purge the number of the request for that erasure
 */
@NullMarked
public record SealingProgress(
    long revision, Stage stage, String bucket, byte[] from, boolean changed, long purge) {
  /** That of a group without the row. */
  public static final SealingProgress START =
      new SealingProgress(0, Stage.SEALING, "", new byte[0], false, 0);

  /** Rows store their positions: never reorder them. */
  public enum Stage {
    SEALING,
    ERASING,
    DONE
  }

  /** Back at the first row, since open checksums have come from a backup. */
  public SealingProgress restarted() {
    return new SealingProgress(revision + 1, Stage.SEALING, "", new byte[0], true, 0);
  }

  public SealingProgress at(String finishedBucket, byte[] rowKey) {
    return new SealingProgress(revision + 1, stage, finishedBucket, rowKey, changed, purge);
  }

  public SealingProgress withChanges() {
    return new SealingProgress(revision + 1, stage, bucket, from, true, purge);
  }

  public SealingProgress erasing(long request) {
    return new SealingProgress(revision + 1, Stage.ERASING, "", new byte[0], changed, request);
  }

  public SealingProgress done() {
    return new SealingProgress(revision + 1, Stage.DONE, "", new byte[0], false, 0);
  }
}
