package coffer.node.storage.store;

import coffer.node.peer.Member;
import coffer.node.peer.placement.PieceId;
import coffer.node.storage.piece.PlacedPiece;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pieces that one reader found missing or damaged. Each is reported to its node once, when
 * other pieces have proved to be good or the read has failed. Safe for use by several threads.
 */
final class Suspects {
  private static final Logger LOG = LoggerFactory.getLogger(Suspects.class);

  private final Reports reports;
  private final Set<PlacedPiece> seen = new HashSet<>();
  private final List<Suspect> unreported = new ArrayList<>();

  /** The receiver of a piece to repair. */
  @FunctionalInterface
  interface Reports {
    /**
     * @param goodCopy the node whose copy has proved to be good; empty if shards have
     */
    void report(PlacedPiece piece, Optional<Member> goodCopy);
  }

  private record Suspect(PlacedPiece placed, boolean damaged) {}

  Suspects(Reports reports) {
    this.reports = reports;
  }

  synchronized void damaged(PlacedPiece placed) {
    if (seen.add(placed)) {
      LOG.warn("piece {} on node {} is damaged", placed.piece().text(), placed.node().nodeId());
      unreported.add(new Suspect(placed, true));
    }
  }

  /** A piece is not in its slot. */
  synchronized void missing(PlacedPiece placed) {
    if (seen.add(placed)) {
      unreported.add(new Suspect(placed, false));
    }
  }

  /**
   * No way is left to a chunk. Damaged shards are reported all the same: repair may rescue them,
   * and checks what it builds against the other shards' sums.
   */
  void gaveUp() {
    List<Suspect> due;
    synchronized (this) {
      due =
          unreported.stream()
              .filter(suspect -> suspect.damaged && suspect.placed.piece() instanceof PieceId.Shard)
              .toList();
      unreported.removeAll(due);
    }
    due.forEach(suspect -> reports.report(suspect.placed, Optional.empty()));
  }

  /** These sources gave an authentic chunk. */
  void proved(Way way) {
    List<Suspect> due;
    synchronized (this) {
      if (unreported.isEmpty()) {
        return;
      }
      var sources = way.sources();
      due = unreported.stream().filter(suspect -> !sources.contains(suspect.placed)).toList();
      unreported.removeAll(due);
    }
    var good = way.sources().getFirst();
    for (var suspect : due) {
      // A blob that waits for its conversion lacks all shards, and repair knows that.
      var piece = suspect.placed.piece();
      if (suspect.damaged || piece instanceof PieceId.Copy || piece.isSiblingOf(good.piece())) {
        reports.report(
            suspect.placed,
            way instanceof Way.OfCopy ? Optional.of(good.node()) : Optional.empty());
      }
    }
  }
}
