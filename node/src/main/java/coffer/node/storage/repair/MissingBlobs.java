package coffer.node.storage.repair;

import coffer.node.peer.Members;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.repair.Comparison.Blob;
import coffer.node.storage.repair.Holders.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The last check of blobs that seem to be missing. A blob that is still being written here is left
 * alone, and counts as missing until it is complete.
 */
final class MissingBlobs {
  private final LocalBlobs local;
  private final Members members;
  private final Repairs repairs;
  private final Shortfall shortfall;
  private final Consumer<Blob> leftOpen;

  /**
   * @param leftOpen receives the blobs that are still being written here, at each check
   */
  MissingBlobs(
      LocalBlobs local,
      Members members,
      Repairs repairs,
      Shortfall shortfall,
      Consumer<Blob> leftOpen) {
    this.local = local;
    this.members = members;
    this.repairs = repairs;
    this.shortfall = shortfall;
    this.leftOpen = leftOpen;
  }

  /**
   * Those of the blobs that have to be copied. Blocks.
   *
   * @param needed asked only about blobs that are not here
   */
  List<Wanted> among(List<Blob> blobs, Predicate<Blob> needed) {
    var held = local.held(blobs.stream().map(Blob::blobId).toList()).toCompletableFuture().join();
    var wanted = new ArrayList<Wanted>();
    for (int at = 0; at < held.length; at++) {
      var blob = blobs.get(at);
      if (repairs.isBusy(blob.blobId())) {
        shortfall.stillLacks(blob.blobId());
      } else if (held[at] > 0) {
        shortfall.arrived(blob.blobId());
      } else if (!needed.test(blob)) {
        shortfall.forget(blob.blobId());
      } else if (local.isOpen(blob.blobId())) {
        shortfall.isArriving(blob.blobId());
        leftOpen.accept(blob);
      } else {
        shortfall.stillLacks(blob.blobId());
        wanted.add(withSources(blob));
      }
    }
    return wanted;
  }

  private Wanted withSources(Blob blob) {
    var self = members.self();
    return new Wanted(
        blob.blobId(),
        blob.storedBytes(),
        Placement.readOrder(blob.scope(), blob.blobId(), members.all(), self).stream()
            .filter(member -> !Placement.same(member, self))
            .toList());
  }
}
