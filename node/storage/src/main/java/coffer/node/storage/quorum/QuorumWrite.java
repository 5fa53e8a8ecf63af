package coffer.node.storage.quorum;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Everything that decides when one blob is durable. Immutable: {@link #on} gives the next value.
 *
 * @param spares nodes that have no piece and could take one, the best first
 * @param replaceable whether a spare takes the place of a piece that fails. That is so for copies
 *     until their second chunk, and the writer must keep the first one for as long
 * @param sent how far the writer has come
 * @param settled the number of {@linkplain WriteState settled} stripes. The last stripe of a blob
 *     does not count; it is accepted when the blob is durable
 */
public record QuorumWrite(
    WriteState state,
    Quorum quorum,
    RestartPolicy restart,
    List<PieceState> pieces,
    List<Member> spares,
    boolean replaceable,
    WriteEvent.Sent sent,
    int settled) {

  /**
   * A write of which nothing has been sent.
   *
   * @param targets the node of each piece
   */
  public static QuorumWrite begin(
      List<Member> targets, List<Member> spares, Quorum quorum, RestartPolicy restart) {
    var pieces = new ArrayList<PieceState>(targets.size());
    targets.forEach(node -> pieces.add(PieceState.on(node)));
    return new QuorumWrite(
        new WriteState.Starting(/* timed= */ false),
        quorum,
        restart,
        List.copyOf(pieces),
        List.copyOf(spares),
        !quorum.isCoded() && !spares.isEmpty(),
        new WriteEvent.Sent(0, /* ended= */ false),
        0);
  }

  /** Decides what follows from an event. */
  public Transition on(WriteEvent event, Backpressure load) {
    return new Transition(this, event, load);
  }

  /** The node of each piece, live or not, and the spares. */
  public List<Member> nodes() {
    return Stream.concat(pieces.stream().map(PieceState::node), spares.stream()).toList();
  }

  /** The node of each flushed piece. */
  public List<Member> holders() {
    return PieceState.nodes(pieces, PieceState::isFlushed);
  }

  /** The number of live pieces that have not confirmed their cell of a stripe. */
  public int unconfirmed(int stripe) {
    return PieceState.count(pieces, piece -> piece.isLive() && piece.cells() <= stripe);
  }

  /** Whether a piece may still be flushed. */
  public boolean hasUnfinishedPieces() {
    return PieceState.count(pieces, PieceState::isUnfinished) > 0;
  }
}
