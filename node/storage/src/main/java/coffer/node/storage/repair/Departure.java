package coffer.node.storage.repair;

import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.rebuild.Rebuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The count of a node's pieces that belong on other nodes and are not there yet. The count is
 * repeated while the node leaves, so each one resumes at the first partition in which the last one
 * found unmoved pieces. The answer 0 always comes from one walk over all partitions.
 */
final class Departure {
  /**
   * The number of unmoved pieces after which the count stops asking other nodes. All pieces of the
   * remaining partitions then count as unmoved.
   */
  static final int COUNTED_MAX = 4096;

  private final Healing.Parts node;
  private final Confirmation confirmation;
  private final RepairCalls calls;
  private final Rebuilder rebuilder;
  private final Executor executor;

  /** The last count that was asked for; each begins when the one before has ended. */
  private CompletableFuture<Long> latest = CompletableFuture.completedFuture(0L);

  private boolean latestWaits;
  private int from;

  Departure(
      Healing.Parts node,
      Confirmation confirmation,
      RepairCalls calls,
      Rebuilder rebuilder,
      Executor executor) {
    this.node = node;
    this.confirmation = confirmation;
    this.calls = calls;
    this.rebuilder = rebuilder;
    this.executor = executor;
  }

  /**
   * Returns a count that begins after this call, so that it is never out of date. Callers share a
   * count that has not begun yet.
   */
  synchronized CompletionStage<Long> unmoved() {
    if (!latestWaits) {
      latestWaits = true;
      latest = latest.handleAsync((before, failed) -> begin(), executor);
    }
    return latest;
  }

  private long begin() {
    synchronized (this) {
      latestWaits = false;
    }
    try {
      return count();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new CompletionException(stopping);
    }
  }

  private long count() throws InterruptedException {
    var catalogue = node.local().catalogue();
    var share = Share.of(node.view());
    if (!node.list().complete() || !catalogue.complete() || hasSlots(share)) {
      return Math.max(1, catalogue.totals().blobs());
    }
    boolean whole = from == 0;
    long unmoved = count(Differences.of(node.list(), catalogue, share), share.map());
    return unmoved > 0 || whole ? unmoved : count();
  }

  /**
   * Whether a layout still gives this node slots, as it does for a moment after the node has begun
   * to leave. Its pieces do not count as surplus then, so a count would wrongly find nothing to
   * move.
   */
  private static boolean hasSlots(Share share) {
    return share.map().layouts().entrySet().stream()
        .filter(layout -> !layout.getKey().isEnding(share.map().members()))
        .map(Map.Entry::getValue)
        .flatMap(
            layout ->
                Stream.concat(
                    Stream.of(layout.copies()), layout.shards().map(Layout.Shards::table).stream()))
        .anyMatch(table -> table.nodes().contains(share.node().nodeId()));
  }

  private long count(Differences found, ClusterMap map) throws InterruptedException {
    var page = new ArrayList<BlobPieces>();
    long unmoved = 0;
    int partition = from;
    from = 0;
    for (int first = partition; partition < Partitions.COUNT && unmoved < COUNTED_MAX; ) {
      if (found.held(partition) > 0) {
        page.addAll(BlobPieces.of(found.in(partition), Difference.Kind.SURPLUS));
      }
      partition++;
      if (page.size() >= RepairSources.PAGE || partition == Partitions.COUNT) {
        long lacking = 0;
        for (var some : page.stream().gather(Gatherers.windowFixed(RepairSources.PAGE)).toList()) {
          lacking += unmoved(some, map);
        }
        from = unmoved == 0 && lacking > 0 ? first : from;
        unmoved += lacking;
        first = partition;
        page.clear();
      }
    }
    for (; partition < Partitions.COUNT; partition++) {
      unmoved += found.held(partition);
    }
    return unmoved;
  }

  private long unmoved(List<BlobPieces> page, ClusterMap map) throws InterruptedException {
    long unmoved = 0;
    var lost = new ArrayList<Scope>();
    for (var blob : confirmation.of(page, map, Confirmation.Evidence::isHandedOn)) {
      for (var piece : blob.surplus()) {
        if (blob.isHandedOn(piece)) {
          continue;
        }
        if (cannotMove(piece, blob)) {
          lost.add(blob.found().blob().scope());
        } else {
          unmoved++;
        }
      }
    }
    if (!lost.isEmpty()) {
      // While a node or drive is absent, the blob may not be lost after all, so its pieces here
      // still count as unmoved.
      var drives = calls.drives();
      unmoved += lost.stream().filter(scope -> drives.anyAway(scope.among(map.members()))).count();
    }
    return unmoved;
  }

  /**
   * Whether no other node can ever take over the piece, so that leaving must not wait for it.
   * Either its blob is unreadable and the layout has no slot for the piece, or the piece is damaged
   * beyond repair.
   */
  private boolean cannotMove(PieceId piece, Confirmation.Evidence blob) {
    var found = blob.found();
    boolean hasSlot = blob.slots().stream().anyMatch(slot -> slot.piece().equals(piece));
    return found.allAnswered()
        && found.stock().has(piece)
        && ((!found.stock().readable() && !hasSlot)
            || node.copies().damagedChunk(piece.text()).stream()
                .anyMatch(chunk -> rebuilder.isBeyondRepair(piece, chunk, found.sources())));
  }
}
