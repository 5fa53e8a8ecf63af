package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.TimedWriter;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.RequestScope;
import coffer.stage.Timeline;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The start of one blob's pieces on any node, this one or another.
 *
 * @param restoring whether the pieces may exist already; they then stay, whatever the writer does
 * @param timed the request for whose timeline the writes count, if any
 */
public record PieceOpener(
    LocalBlobs local,
    ChunkCalls calls,
    Member self,
    boolean restoring,
    @Nullable RequestScope timed,
    AbandonCheck check) {
  /** The opener for the current thread's request. */
  public PieceOpener(LocalBlobs local, ChunkCalls calls, Member self, boolean restoring) {
    this(local, calls, self, restoring, Timeline.scope(), new AbandonCheck(local.violations()));
  }

  /** The opener for a blob that takes the place of this one, in the same request. */
  public PieceOpener forRestart() {
    return new PieceOpener(
        local, calls, self, restoring, timed, new AbandonCheck(local.violations()));
  }

  /**
   * @param storedBytes the length of the piece, if known
   */
  public PieceWriter open(Member node, PieceId piece, OptionalLong storedBytes) {
    return check.watch(node, piece.text(), unchecked(node, piece.text(), storedBytes));
  }

  private PieceWriter unchecked(Member node, String id, OptionalLong storedBytes) {
    if (!Placement.same(node, self)) {
      return new RemotePiece(calls.within(timed), node, id, storedBytes);
    }
    var blob = restoring ? local.receive(id, storedBytes) : local.begin(id, storedBytes);
    return new LocalPiece(TimedWriter.of(timed, blob), local);
  }

  /** Whether the node answers, however busy it is. */
  public boolean reachable(Member node) {
    return Placement.same(node, self) || calls.reachable(node);
  }

  /** Whether the node is likely to answer in time. */
  public boolean usable(Member node) {
    return Placement.same(node, self) || calls.usable(node);
  }
}
