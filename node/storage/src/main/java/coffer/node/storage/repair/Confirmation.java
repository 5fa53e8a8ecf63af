package coffer.node.storage.repair;

import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.ShardSums;
import coffer.node.storage.rebuild.Surplus;
import coffer.node.storage.repair.RepairHandler.Question;
import coffer.node.storage.repair.RepairHandler.Word;
import coffer.node.storage.repair.RepairSources.Located;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The confirmation by the nodes of a blob's slots that they hold their pieces. Blocks. */
final class Confirmation {
  private static final Logger LOG = LoggerFactory.getLogger(Confirmation.class);

  private final RepairSources sources;
  private final RepairCalls calls;
  private final AtomicBoolean warned = new AtomicBoolean();

  /**
   * What is known of a blob with surplus pieces here.
   *
   * @param confirmed the slots whose nodes have confirmed their pieces; empty if the confirmed
   *     shards disagree on their checksums or the blob's length
   */
  record Evidence(Located found, List<Slot> slots, Set<Slot> confirmed) {

    List<PieceId> surplus() {
      return found.blob().pieces();
    }

    boolean mayGo(PieceId piece) {
      return Surplus.mayGo(piece, slots, confirmed, found.stock());
    }

    /** Whether nothing would be lost with the piece. */
    boolean isHandedOn(PieceId piece) {
      return Surplus.isReplaced(slots, confirmed) || Surplus.hasArrived(piece, confirmed);
    }
  }

  Confirmation(RepairSources sources, RepairCalls calls) {
    this.sources = sources;
    this.calls = calls;
  }

  /**
   * The evidence for a page of blobs; a node that does not answer confirms nothing.
   *
   * @param rule the test that the caller will apply to the evidence. Confirming reads the footer of
   *     each shard, so nothing is confirmed for a blob whose pieces would fail the rule anyway
   */
  List<Evidence> of(List<BlobPieces> surplus, ClusterMap map, BiPredicate<Evidence, PieceId> rule)
      throws InterruptedException {
    var located =
        sources.locate(surplus, any -> false).stream().map(found -> filled(found, map)).toList();
    var questions = new HashMap<String, List<Question>>();
    for (var blob : located) {
      if (blob.surplus().stream().anyMatch(piece -> rule.test(blob, piece))) {
        for (var slot : blob.confirmed()) {
          questions
              .computeIfAbsent(slot.nodeId(), _ -> new ArrayList<>())
              .add(new Question(blob.found().blob().scope(), slot.piece()));
        }
      }
    }
    var asked = new HashMap<String, CompletableFuture<List<Word>>>();
    questions.forEach(
        (id, its) -> map.member(id).ifPresent(node -> asked.put(id, calls.confirm(node, its))));
    var words = new HashMap<Slot, Word>();
    asked.forEach(
        (id, its) ->
            its.join()
                .forEach(word -> words.put(new Slot(PieceId.parse(word.pieceId()), id), word)));
    return located.stream().map(blob -> confirmed(blob, words)).toList();
  }

  /**
   * Returns the evidence that there would be if every node confirmed the pieces that it has listed.
   */
  private static Evidence filled(Located found, ClusterMap map) {
    var slots = map.slots(found.blob().scope(), found.blob().blobId());
    return new Evidence(
        found,
        slots,
        slots.stream().filter(found.stock().held()::contains).collect(Collectors.toSet()));
  }

  private Evidence confirmed(Evidence filled, Map<Slot, Word> words) {
    var blob = filled.found().blob();
    var confirmed =
        filled.confirmed().stream().filter(words::containsKey).collect(Collectors.toSet());
    var sums =
        confirmed.stream()
            .filter(slot -> slot.piece() instanceof PieceId.Shard)
            .map(slot -> Objects.requireNonNull(words.get(slot)).sums())
            .distinct()
            .toList();
    boolean agree =
        sums.size() <= 1
            && sums.stream()
                .allMatch(its -> its.map(ShardSums::blobBytes).orElse(-1L) == blob.storedBytes());
    if (!agree && warned.compareAndSet(false, true)) {
      LOG.error(
          "the shards of blob {} disagree on their checksums or length, so its other pieces are"
              + " kept",
          blob.blobId());
    }
    return new Evidence(filled.found(), filled.slots(), agree ? confirmed : Set.of());
  }
}
