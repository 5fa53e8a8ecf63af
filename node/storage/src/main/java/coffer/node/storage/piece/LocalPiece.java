package coffer.node.storage.piece;

import coffer.node.storage.BlobWriter;
import coffer.node.storage.disk.LocalBlobs;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The writer of a piece on a drive of this node. */
record LocalPiece(BlobWriter piece, LocalBlobs local) implements PieceWriter {
  @Override
  public CompletionStage<Void> write(int cells, PieceStep step) {
    var written =
        step.cell()
            .map(cell -> piece.append(cell.bytes, cell.length))
            .orElseGet(() -> CompletableFuture.completedFuture(null));
    if (!step.last()) {
      return written;
    }
    return written
        .thenCompose(_ -> step.sums().map(piece::finish).orElseGet(piece::finish))
        .whenComplete(
            (_, failed) -> {
              // The repair fetches no piece that is still being written.
              if (failed != null) {
                piece.abandon();
              }
            });
  }

  @Override
  public void abandon() {
    piece.abandon();
  }

  @Override
  public CompletionStage<byte[]> read(int cell) {
    return local.readVerified(piece.blobId(), cell);
  }

  @Override
  public boolean takesMore() {
    return false;
  }

  @Override
  public boolean backlogged() {
    return false;
  }
}
