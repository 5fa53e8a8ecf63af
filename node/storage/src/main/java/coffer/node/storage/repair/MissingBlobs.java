package coffer.node.storage.repair;

import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.disk.LocalBlobs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The last check of pieces that seem to be missing. One that is still being written here is left
 * alone, and counts as missing until it is complete.
 */
final class MissingBlobs {
  private final LocalBlobs local;
  private final Repairs repairs;
  private final Shortfall shortfall;
  private final BiConsumer<Scope, PieceId> leftOpen;

  /**
   * @param leftOpen receives the pieces that are still being written here, at each check
   */
  MissingBlobs(
      LocalBlobs local, Repairs repairs, Shortfall shortfall, BiConsumer<Scope, PieceId> leftOpen) {
    this.local = local;
    this.repairs = repairs;
    this.shortfall = shortfall;
    this.leftOpen = leftOpen;
  }

  /**
   * Those of the pieces that have to be built. Blocks.
   *
   * @param needed asked only about blobs with a piece that is not here
   */
  List<BlobPieces> among(List<BlobPieces> blobs, Predicate<BlobPieces> needed) {
    var texts = blobs.stream().flatMap(blob -> blob.texts().stream()).toList();
    var held = Arrays.stream(local.held(texts).toCompletableFuture().join()).iterator();
    var wanted = new ArrayList<BlobPieces>();
    for (var blob : blobs) {
      var absent = new ArrayList<PieceId>();
      for (var piece : blob.pieces()) {
        if (isToBeBuilt(blob, piece, held.nextInt() > 0, needed)) {
          absent.add(piece);
        }
      }
      if (!absent.isEmpty()) {
        wanted.add(blob.with(absent));
      }
    }
    return wanted;
  }

  private boolean isToBeBuilt(
      BlobPieces blob, PieceId piece, boolean held, Predicate<BlobPieces> needed) {
    var text = piece.text();
    if (repairs.isBusy(text)) {
      shortfall.stillLacks(text);
    } else if (held) {
      shortfall.arrived(text);
    } else if (!needed.test(blob)) {
      shortfall.forget(text);
    } else if (local.isOpen(text)) {
      shortfall.isArriving(text);
      leftOpen.accept(blob.scope(), piece);
    } else {
      shortfall.stillLacks(text);
      return true;
    }
    return false;
  }
}
