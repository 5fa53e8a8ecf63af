package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.StoredRange;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.piece.PlacedPiece;
import coffer.stage.StageFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one reader knows of a blob's pieces: at first their slots, and then what nodes have
 * answered. Safe for use by several threads.
 */
final class Whereabouts {
  private final Pieces pieces;
  private final ClusterView view;
  private final Scope scope;
  private final String blobId;
  private final long blobBytes;
  private final List<PlacedPiece> planned;
  private final Map<PlacedPiece, Pieces> streams = new ConcurrentHashMap<>();

  // Guarded by this.
  private final List<PlacedPiece> known;
  private final Set<String> answered = new HashSet<>();
  private final Set<PlacedPiece> avoided = new HashSet<>();

  /** Has a piece once for each second read that is overtaking it, or has overtaken it. */
  private final List<PlacedPiece> slow = new ArrayList<>();

  private final Map<String, CompletionStage<Void>> askedOnce = new HashMap<>();

  Whereabouts(Pieces pieces, ClusterView view, Scope scope, String blobId, long blobBytes) {
    this.pieces = pieces;
    this.view = view;
    this.scope = scope;
    this.blobId = blobId;
    this.blobBytes = blobBytes;
    var map = view.map();
    planned = placed(map, map.slots(scope, blobId));
    known = new ArrayList<>(planned);
    sort();
  }

  private static List<PlacedPiece> placed(ClusterMap map, List<Slot> slots) {
    return slots.stream().flatMap(slot -> PlacedPiece.of(map, slot).stream()).toList();
  }

  private void sort() {
    known.sort(Comparator.comparing(PlacedPiece::node, view.nearestFirst()));
  }

  /** The pieces in their slots. */
  List<PlacedPiece> planned() {
    return planned;
  }

  /** Whether the slots are spread so that a whole download has to ask other nodes. */
  boolean needsOtherNodes() {
    var self = view.self();
    return !planned.stream().allMatch(one -> one.isOn(self))
        && planned.stream().noneMatch(one -> one.isOn(self) && one.piece() instanceof PieceId.Copy);
  }

  /**
   * The best way to the start of a range, if possible without pieces that have failed or are on
   * nodes that seem to be away.
   *
   * @param confirmed whether to use only pieces that their nodes have listed
   */
  Optional<Way> way(StoredRange range, Predicate<PlacedPiece> excluded, boolean confirmed) {
    var all = new ArrayList<PlacedPiece>();
    var good = new ArrayList<PlacedPiece>();
    synchronized (this) {
      for (var one : known) {
        if (!excluded.test(one) && (!confirmed || answered.contains(one.node().nodeId()))) {
          all.add(one);
          if (!avoided.contains(one) && !slow.contains(one) && pieces.usable(one.node())) {
            good.add(one);
          }
        }
      }
    }
    var self = view.self();
    return Way.best(good, self, blobBytes, range).or(() -> Way.best(all, self, blobBytes, range));
  }

  /** The way by this node's parity, while the blob seems to be in its slots, and sound. */
  synchronized Optional<Way> wayByLocalParity(StoredRange range) {
    boolean sound =
        avoided.isEmpty()
            && slow.isEmpty()
            && answered.isEmpty()
            && known.size() == planned.size()
            && known.stream().allMatch(one -> pieces.usable(one.node()));
    return sound && needsOtherNodes() && known.getFirst().piece() instanceof PieceId.Shard shard
        ? LocalParityWay.of(Stripes.of(blobId, shard.code(), blobBytes), known, view.self(), range)
        : Optional.empty();
  }

  /**
   * Reads a chunk or cell, which the caller must authenticate. Each shard has one stream. The
   * chunks of a copy are read side by side, since the last of many in a stream would seem slow.
   */
  CompletionStage<byte[]> read(PlacedPiece source, int index, ReadTarget into) {
    var through =
        source.piece() instanceof PieceId.Shard
            ? streams.computeIfAbsent(source, shard -> pieces.streamTo(shard.node()))
            : pieces;
    return through.read(source.node(), source.piece().text(), index, into);
  }

  /** Until its node lists it again. */
  synchronized void forget(PlacedPiece missing) {
    known.remove(missing);
  }

  /** For the rest of the download, unless there is no other way. */
  synchronized void avoid(PlacedPiece failing) {
    avoided.add(failing);
  }

  /** Avoids pieces beside which a second read has begun. */
  synchronized void seemSlow(List<PlacedPiece> late) {
    slow.addAll(late);
  }

  /** Undoes one call of {@link #seemSlow}, since the second read was hardly faster. */
  synchronized void keptUp(List<PlacedPiece> late) {
    late.forEach(slow::remove);
  }

  /** The nodes that should have the blob, as shards or as copies, and are likely to answer. */
  List<Member> likelyNodes() {
    return slots().map(PlacedPiece::node).distinct().filter(pieces::usable).toList();
  }

  private Stream<PlacedPiece> slots() {
    var map = view.map();
    return Stream.concat(planned.stream(), placed(map, map.copies(scope, blobId)).stream());
  }

  /** The slots of shards and of copies whose pieces are not known to be there. */
  synchronized List<PlacedPiece> emptySlots() {
    return slots().distinct().filter(slot -> !known.contains(slot)).toList();
  }

  /**
   * Learns of a piece by reading it; fails unless it is there, or certainly missing. A damaged
   * piece counts as there: no node lists a file without its footer, but its chunks may be
   * authentic.
   */
  CompletionStage<Void> probe(PlacedPiece slot) {
    return StageFailure.attempt(() -> pieces.readChecked(slot.node(), slot.piece().text(), 0))
        .thenApply(_ -> true)
        .exceptionallyCompose(
            failed ->
                Pieces.isGone(failed)
                    ? CompletableFuture.completedFuture(Pieces.isDamaged(failed))
                    : CompletableFuture.failedFuture(failed))
        .thenAccept(
            isThere -> {
              if (isThere) {
                found(slot);
              }
            });
  }

  private synchronized void found(PlacedPiece piece) {
    known.add(piece);
    sort();
  }

  List<Member> allNodes() {
    return scope.among(view.map().members());
  }

  /** As {@link #ask}, unless the node was asked so before. */
  CompletionStage<Void> askOnce(Member node) {
    var start = new CompletableFuture<Void>();
    CompletionStage<Void> answer;
    synchronized (this) {
      answer = askedOnce.computeIfAbsent(node.nodeId(), _ -> start.thenCompose(_ -> ask(node)));
    }
    start.complete(null);
    return answer;
  }

  /** Learns which pieces a node has now. */
  CompletionStage<Void> ask(Member node) {
    return StageFailure.attempt(() -> pieces.at(node, List.of(blobId)))
        .thenAccept(held -> learn(node, held));
  }

  private synchronized void learn(Member node, List<HeldBlob> held) {
    known.removeIf(one -> one.isOn(node));
    for (var piece : held) {
      known.add(new PlacedPiece(node, PieceId.parse(piece.blobId())));
    }
    answered.add(node.nodeId());
    sort();
  }
}
