package coffer.node.storage.quorum;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What is known of one copy or shard.
 *
 * @param cells the number of cells that its node has confirmed
 * @param failure why its call failed, if one did
 */
public record PieceState(Member node, Status status, int cells, Optional<Throwable> failure) {
  /** How far the piece has come. The first three are unfinished. */
  public enum Status {
    WRITING,
    /** It is behind the quorum, and the blob waits for its next answer. */
    AWAITED,
    /** That answer has not come in time. */
    OVERDUE,
    FLUSHED,
    /** It has failed or was given up, and counts for nothing. The repair builds it later. */
    DROPPED
  }

  static PieceState on(Member node) {
    return new PieceState(node, Status.WRITING, 0, Optional.empty());
  }

  public boolean isLive() {
    return status != Status.DROPPED;
  }

  public boolean isFlushed() {
    return status == Status.FLUSHED;
  }

  public boolean isUnfinished() {
    return isLive() && !isFlushed();
  }

  PieceState in(Status next) {
    return new PieceState(node, next, cells, failure);
  }

  /** The number of pieces that meet a condition. A loop, since each event asks several times. */
  static int count(List<PieceState> pieces, Predicate<PieceState> condition) {
    int count = 0;
    for (var piece : pieces) {
      count += condition.test(piece) ? 1 : 0;
    }
    return count;
  }

  /** The node of each piece that meets a condition. */
  static List<Member> nodes(List<PieceState> pieces, Predicate<PieceState> condition) {
    var nodes = new ArrayList<Member>(pieces.size());
    for (var piece : pieces) {
      if (condition.test(piece)) {
        nodes.add(piece.node);
      }
    }
    return nodes;
  }
}
