package coffer.node.storage.write;

import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.disk.LocalBlobs;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.function.IntSupplier;

/**
 * The least redundancy with which new objects are accepted. Drives that have failed may lower it,
 * down to the setting {@code min-redundancy}. Drives that are full never do: no repair would
 * follow. Never blocks.
 */
public final class MinRedundancy {
  private final int spare;
  private final IntSupplier mirrors;

  /**
   * @param spare number of pieces that each new blob must be able to lose
   */
  public MinRedundancy(int spare) {
    this(spare, () -> Integer.MAX_VALUE);
  }

  /**
   * Also demands that many current mirrors of a standalone node, since its rows have the objects'
   * keys.
   */
  public MinRedundancy(int spare, IntSupplier mirrors) {
    this.spare = spare;
    this.mirrors = mirrors;
  }

  public int spare() {
    return spare;
  }

  /**
   * Checks what is known before a write begins; its quorum checks the rest.
   *
   * @throws StoreException ServiceUnavailable, with the cause
   */
  public void require(LocalBlobs local, ClusterMap map) {
    if (lacksRoom(local, map)) {
      throw new StoreException(
          Failure.UNAVAILABLE,
          StorageFailures.NO_ROOM
              + " These drives are full: "
              + String.join(", ", local.fullDrives())
              + ".");
    }
    if (spare > 0
        && map.members().size() == 1
        && (Math.min(copies(map), local.drives()) <= spare || mirrors.getAsInt() < spare)) {
      throw unmet();
    }
  }

  /** Whether a node that has all pieces would have to leave one out because drives are full. */
  public static boolean lacksRoom(LocalBlobs local, ClusterMap map) {
    return map.members().size() == 1 && lacksRoom(local, copies(map));
  }

  /** As the other, for so many siblings. */
  public static boolean lacksRoom(LocalBlobs local, int pieces) {
    return local.drives() < pieces && !local.fullDrives().isEmpty();
  }

  private static int copies(ClusterMap map) {
    return map.layout(new Scope.Region()).map(layout -> layout.copies().width()).orElse(1);
  }

  StoreException unmet() {
    return new StoreException(
        Failure.UNAVAILABLE,
        "Too few drives or nodes are in service to store the object with min-redundancy = "
            + spare
            + ".");
  }
}
