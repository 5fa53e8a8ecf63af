package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.rebuild.Stock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The search for the pieces of blobs, with one call to each node for a page of them. Blocks. */
final class Holders {
  /** The most blobs in one search. */
  static final int PAGE = 512;

  private final Pieces pieces;
  private final Members members;

  /**
   * A blob with all its pieces that were found.
   *
   * @param sources the nearest first
   * @param allAnswered whether no other node can have any
   */
  record Located(BlobPieces blob, List<Source> sources, boolean allAnswered) {
    Stock stock() {
      return Stock.of(sources);
    }
  }

  /** By blob, the pieces of a node that has answered. */
  private record Answer(Set<String> asked, Map<String, List<HeldBlob>> held) {}

  Holders(Pieces pieces, Members members) {
    this.pieces = pieces;
    this.members = members;
  }

  /**
   * Locates the blobs, and keeps their order.
   *
   * @param rare selects the blobs for which the nodes that seem to hang are asked too. Asking those
   *     nodes about all blobs would delay every page
   */
  List<Located> locate(List<BlobPieces> page, Predicate<Located> rare) {
    var nodes = members.all();
    var usable = nodes.stream().collect(Collectors.partitioningBy(pieces::usable));
    var answers = ask(page, usable.getOrDefault(true, List.of()));
    var others = usable.getOrDefault(false, List.of());
    if (!others.isEmpty()) {
      var again = page.stream().filter(blob -> rare.test(located(blob, nodes, answers))).toList();
      answers.putAll(ask(again, others));
    }
    return page.stream().map(blob -> located(blob, nodes, answers)).toList();
  }

  private Map<Member, Answer> ask(List<BlobPieces> blobs, List<Member> nodes) {
    var asked = new HashMap<Member, CompletableFuture<Answer>>();
    for (var node : nodes) {
      var ids =
          blobs.stream()
              .filter(blob -> mayHold(node, blob))
              .map(BlobPieces::blobId)
              .distinct()
              .toList();
      if (!ids.isEmpty()) {
        asked.put(
            node, pieces.at(node, ids).thenApply(held -> answer(ids, held)).toCompletableFuture());
      }
    }
    var answers = new HashMap<Member, Answer>();
    asked.forEach(
        (node, answer) ->
            answers.put(node, answer.exceptionally(silent -> answer(List.of(), List.of())).join()));
    return answers;
  }

  private static Answer answer(List<String> asked, List<HeldBlob> held) {
    return new Answer(
        Set.copyOf(asked),
        held.stream().collect(Collectors.groupingBy(piece -> PieceId.blobOf(piece.blobId()))));
  }

  /**
   * Whether the node may have a piece of the blob. Any node may if the blob was not read from the
   * list, because its scope is then only a guess.
   */
  private static boolean mayHold(Member node, BlobPieces blob) {
    return !blob.isListed() || blob.scope().contains(node);
  }

  private Located located(BlobPieces blob, List<Member> nodes, Map<Member, Answer> answers) {
    var sources = new ArrayList<Source>();
    boolean all = true;
    for (var node : nodes) {
      var answer = answers.get(node);
      if (answer != null && answer.asked().contains(blob.blobId())) {
        answer
            .held()
            .getOrDefault(blob.blobId(), List.of())
            .forEach(held -> sources.add(new Source(node, held)));
      } else {
        all &= !mayHold(node, blob);
      }
    }
    // Each blob begins at another source, which spreads the reads over nodes and drives.
    Collections.rotate(sources, Partitions.of(blob.blobId()));
    var zone = members.self().zone();
    sources.sort(
        Comparator.comparing((Source source) -> !pieces.isSelf(source.node()))
            .thenComparing(source -> !source.node().zone().equals(zone)));
    return new Located(blob, List.copyOf(sources), all);
  }
}
