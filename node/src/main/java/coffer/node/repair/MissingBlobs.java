package coffer.node.repair;

import coffer.node.blob.disk.LocalBlobs;
import coffer.node.peer.Members;
import coffer.node.placement.Placement;
import coffer.node.repair.Comparison.Blob;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The copying of missing blobs from other nodes. A blob that is still being written here is left
 * alone, and counts as missing until it is complete.
 */
final class MissingBlobs {
  private final LocalBlobs local;
  private final BlobReferences index;
  private final Members members;
  private final Repairs repairs;
  private final Consumer<Blob> leftOpen;

  /** Blobs that were still being written here at the last check. */
  private final Set<String> open = ConcurrentHashMap.newKeySet();

  /**
   * @param index tells garbage, which is not worth a copy: a node that was away for a while misses
   *     mostly blobs of objects that were overwritten meanwhile
   * @param leftOpen receives the blobs that are still being written here, at each check
   */
  MissingBlobs(
      LocalBlobs local,
      BlobReferences index,
      Members members,
      Repairs repairs,
      Consumer<Blob> leftOpen) {
    this.local = local;
    this.index = index;
    this.members = members;
    this.repairs = repairs;
    this.leftOpen = leftOpen;
  }

  /** Copies those of the blobs that are not here by now; returns their ids. Blocks. */
  Set<String> fetch(List<Blob> blobs) {
    if (blobs.isEmpty()) {
      return Set.of();
    }
    var held = local.held(blobs.stream().map(Blob::blobId).toList()).toCompletableFuture().join();
    var absent = new HashSet<String>();
    for (int at = 0; at < held.length; at++) {
      var blob = blobs.get(at);
      if (held[at] == 0 && !index.isGarbage(blob.scope(), blob.blobId())) {
        fetch(blob);
        absent.add(blob.blobId());
      } else {
        open.remove(blob.blobId());
      }
    }
    return absent;
  }

  /** As {@link #fetch}, for the complete list of missing blobs; forgets all others. */
  Set<String> fetchAll(List<Blob> missing) {
    var absent = fetch(missing);
    // The members may have changed, and with them the blobs that belong here.
    open.retainAll(absent);
    return absent;
  }

  private void fetch(Blob blob) {
    if (local.isOpen(blob.blobId())) {
      open.add(blob.blobId());
      leftOpen.accept(blob);
    } else {
      var self = members.self();
      repairs.add(
          blob.blobId(),
          Placement.readOrder(blob.scope(), blob.blobId(), members.all(), self).stream()
              .filter(member -> !Placement.same(member, self))
              .toList());
      open.remove(blob.blobId());
    }
  }

  /** Number of blobs that are still being written here, other than by their repair. */
  long open() {
    return open.stream().filter(blobId -> !repairs.lacks(blobId)).count();
  }
}
