package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last check before the writer of a blob abandons one of its pieces. Slow pieces may be dropped
 * even after the blob was acknowledged, but those that are left must still make it durable. The
 * check keeps its own list of the flushed pieces, from the answers of their drives, and uses none
 * of the writer's state. Safe for use by several threads.
 */
public final class AbandonCheck {
  private final Violations violations;

  @GuardedBy("this")
  private final List<Watched> flushed = new ArrayList<>();

  /** Null until the blob is acknowledged. Before that, any piece may be abandoned. */
  @GuardedBy("this")
  private @Nullable Predicate<List<Member>> isDurable;

  AbandonCheck(Violations violations) {
    this.violations = violations;
  }

  /**
   * Notes that the blob is about to be acknowledged.
   *
   * @param isDurable gets the node of each flushed piece
   */
  public synchronized void acknowledged(Predicate<List<Member>> isDurable) {
    this.isDurable = isDurable;
  }

  PieceWriter watch(Member node, String pieceId, PieceWriter writer) {
    return new Watched(node, pieceId, writer);
  }

  private synchronized void noteFlushed(Watched piece) {
    flushed.add(piece);
  }

  private synchronized boolean mayAbandon(Watched piece) {
    if (!flushed.remove(piece)
        || isDurable == null
        || isDurable.test(flushed.stream().map(other -> other.node).toList())) {
      return true;
    }
    flushed.add(piece);
    var _ =
        violations.report(
            Invariant.ACKNOWLEDGED_BLOB_STAYS,
            "piece %s on node %s would be abandoned, although its acknowledged blob needs it"
                .formatted(piece.pieceId, piece.node.nodeId()));
    return false;
  }

  /** The writer of a piece, whose end and abandonment pass through the check. */
  private final class Watched implements PieceWriter {
    private final Member node;
    private final String pieceId;
    private final PieceWriter writer;

    private Watched(Member node, String pieceId, PieceWriter writer) {
      this.node = node;
      this.pieceId = pieceId;
      this.writer = writer;
    }

    @Override
    public CompletionStage<Void> write(int cells, PieceStep step) {
      var written = writer.write(cells, step);
      return step.last() ? written.thenRun(() -> noteFlushed(this)) : written;
    }

    @Override
    public void abandon() {
      if (mayAbandon(this)) {
        writer.abandon();
      }
    }

    @Override
    public CompletionStage<byte[]> read(int cell) {
      return writer.read(cell);
    }

    @Override
    public boolean takesMore() {
      return writer.takesMore();
    }

    @Override
    public boolean backlogged() {
      return writer.backlogged();
    }
  }
}
