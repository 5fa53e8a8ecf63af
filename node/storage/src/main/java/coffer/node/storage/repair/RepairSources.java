package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.search.Patience;
import coffer.node.storage.search.PieceSearch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The pieces that repair can read or rely on, found by a {@link PieceSearch}. Blocks. */
final class RepairSources {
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

  RepairSources(Pieces pieces, Members members) {
    this.pieces = pieces;
    this.members = members;
  }

  /**
   * Locates the blobs, and keeps their order.
   *
   * @param rare selects the blobs for which the nodes that seem to hang are asked too. Asking those
   *     nodes about all blobs would delay every page
   */
  List<Located> locate(List<BlobPieces> page, Predicate<Located> rare) throws InterruptedException {
    var nodes = members.all();
    var hanging = nodes.stream().filter(node -> !pieces.usable(node)).toList();
    var search =
        new PieceSearch<Source>(
            nodes,
            (node, blobIds) -> Source.on(node, blobIds, pieces),
            Patience.ONCE,
            new HashSet<>());
    search.ask(node -> hanging.contains(node) ? Stream.empty() : possiblyOn(node, page));
    if (!hanging.isEmpty()) {
      var again = page.stream().filter(blob -> rare.test(located(blob, nodes, search))).toList();
      search.ask(node -> possiblyOn(node, again));
    }
    return page.stream().map(blob -> located(blob, nodes, search)).toList();
  }

  private static Stream<String> possiblyOn(Member node, List<BlobPieces> blobs) {
    return blobs.stream().filter(blob -> mayHold(node, blob)).map(BlobPieces::blobId);
  }

  /**
   * Whether the node may have a piece of the blob. Any node may if the blob was not read from the
   * list, because its scope is then only a guess.
   */
  private static boolean mayHold(Member node, BlobPieces blob) {
    return !blob.isListed() || blob.scope().contains(node);
  }

  private Located located(BlobPieces blob, List<Member> nodes, PieceSearch<Source> search) {
    var sources = new ArrayList<>(search.found(blob.blobId()));
    // Each blob begins at another source, which spreads the reads over nodes and drives.
    Collections.rotate(sources, Partitions.of(blob.blobId()));
    sources.sort(Comparator.comparing(Source::node, members.nearestFirst()));
    boolean allAnswered =
        nodes.stream()
            .allMatch(node -> search.hasAnswered(node, blob.blobId()) || !mayHold(node, blob));
    return new Located(blob, List.copyOf(sources), allAnswered);
  }
}
