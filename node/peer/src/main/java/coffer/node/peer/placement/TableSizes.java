package coffer.node.peer.placement;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.jspecify.annotations.Nullable;

/**
 * The sizes of two tables that are part of the stored format, and so the same in every real node.
 * Only code in the JVM can choose others: the simulation does, since a run with few blobs would
 * spend a third of its time on empty partitions, and hardly ever have two blobs in one.
 *
 * @param partitionBits the number of {@link Partitions} is two to this power
 * @param blobFolders the folders over which a drive spreads the files of blobs
 */
public record TableSizes(int partitionBits, int blobFolders) {
  private static final TableSizes STORED = new TableSizes(12, 256);

  @GuardedBy("TableSizes.class")
  private static @Nullable TableSizes fixed;

  /** The sizes of this JVM, which cannot change once they have been read. */
  public static synchronized TableSizes ofJvm() {
    if (fixed == null) {
      fixed = STORED;
    }
    return fixed;
  }

  /**
   * Chooses the sizes of this JVM, whose nodes then cannot open a real store.
   *
   * @throws IllegalStateException if other sizes are in use already
   */
  public static synchronized void choose(TableSizes sizes) {
    if (fixed != null && !fixed.equals(sizes)) {
      throw new IllegalStateException("this JVM uses " + fixed + " already");
    }
    fixed = sizes;
  }
}
