package coffer.node.index;

import coffer.node.index.database.RowCache;
import coffer.node.index.decision.BucketLimits;
import coffer.node.runtime.DiskAccess;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a node's index is opened with.
 *
 * @param folder the data folder
 * @param zone the node's, for example {@code zone1-az1}; it never changes for a data folder
 * @param cacheBytes limit of the row cache
 * @param binding keys that authenticate rows; empty where they are not authenticated
 */
public record IndexSetup(
    Path folder,
    String nodeId,
    String zone,
    long cacheBytes,
    Optional<BindingKey> binding,
    Rules rules,
    IndexClocks clocks,
    IndexNode.Room room,
    DiskAccess disks) {

  /**
   * The writes that the index refuses because of the node's settings.
   *
   * @param bucketsPerAccount in each group
   * @param singleNodeZones whether a zone with one node may get directory buckets
   * @param readOnlyBecause the sentence with which a standalone node refuses all writes, if it does
   */
  public record Rules(
      int bucketsPerAccount, boolean singleNodeZones, Optional<String> readOnlyBecause) {
    public static final Rules USUAL =
        new Rules(BucketLimits.DEFAULT.ofAccount(), false, Optional.empty());
  }

  /** For a standalone index whose rows are not authenticated, on a disk that is never full. */
  static IndexSetup plain(Path folder, String zone, Rules rules) {
    return new IndexSetup(
        folder,
        "standalone",
        zone,
        RowCache.CAPACITY,
        Optional.empty(),
        rules,
        IndexClocks.SYSTEM,
        IndexNode.Room.ENOUGH,
        DiskAccess.DIRECT);
  }
}
