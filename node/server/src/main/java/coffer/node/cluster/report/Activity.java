package coffer.node.cluster.report;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Background work that is under way on a node. What is not known is null.
 *
 * @param work the label of a {@link Kind}, or of one that only a later version has
 * @param secondsLeft an estimate
 * @param blobsDone in this run
 */
public record Activity(
    String work,
    @Nullable Integer percent,
    @Nullable Long secondsLeft,
    @Nullable Long bytesPerSecond,
    @Nullable Long blobsDone) {

  /** The kinds, in the order in which they are shown. */
  public enum Kind {
    /** Fetching or rebuilding the pieces that the node lacks. */
    REPAIR,
    /** Moving and converting the blobs of the groups that the node counts. */
    MOVE,
    /** Fetching a group's rows from another replica. */
    INDEX_COPY,
    /** Building the catalogue of the node's blobs. */
    CATALOGUE_BUILD,
    /** Building the index's list of blobs. */
    LIST_BUILD,
    /** Encrypting the index rows of an earlier release. */
    ROW_ENCRYPTION,
    /** Sealing the checksums of an earlier release under the keys of their objects. */
    CHECKSUM_SEALING,
    /** Erasing the rows and log entries of an earlier release from the node's files. */
    PLAINTEXT_ERASURE,
    SCRUB,
    INDEX_SCRUB;

    /** For example {@code index-scrub}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** This work on a node whose repair cannot finish, and so has no time left to show. */
  public Activity withoutEndOfRepair() {
    return work.equals(Kind.REPAIR.label())
        ? new Activity(work, percent, null, bytesPerSecond, blobsDone)
        : this;
  }
}
