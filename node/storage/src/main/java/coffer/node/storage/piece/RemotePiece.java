package coffer.node.storage.piece;

import coffer.node.peer.Member;
import coffer.node.peer.PeerRefusal;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The writer of a piece on another node, through one stream. If the node has no room for a chunk,
 * it also refuses those that followed it; they are sent again once that chunk is stored.
 */
final class RemotePiece implements PieceWriter {
  private final ChunkCalls calls;
  private final ChunkCalls stream;
  private final Member node;
  private final String pieceId;
  private final OptionalLong storedBytes;

  private volatile CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);

  RemotePiece(ChunkCalls calls, Member node, String pieceId, OptionalLong storedBytes) {
    this.calls = calls;
    this.node = node;
    this.pieceId = pieceId;
    this.storedBytes = storedBytes;
    stream = calls.streamTo(node);
  }

  @Override
  public CompletionStage<Void> write(int cells, PieceStep step) {
    return inOrder(() -> stream.write(node, pieceId, cells, step, storedBytes));
  }

  private CompletionStage<Void> inOrder(Supplier<CompletionStage<Void>> call) {
    var before = latest;
    boolean early = !before.isDone();
    var sent = call.get();
    var stored =
        sent.handle((_, failed) -> early && failed != null && isOutOfOrder(failed))
            .thenCompose(again -> before.thenCompose(_ -> again ? call.get() : sent));
    latest = stored.toCompletableFuture();
    return stored;
  }

  private static boolean isOutOfOrder(Throwable failed) {
    return PeerRefusal.CONFLICT.caused(failed);
  }

  @Override
  public boolean takesMore() {
    return calls.keepsUp(node);
  }

  @Override
  public void abandon() {
    calls.abandon(node, pieceId);
  }

  @Override
  public CompletionStage<byte[]> read(int cell) {
    return calls.readChecked(node, pieceId, cell);
  }

  @Override
  public boolean backlogged() {
    return calls.backlogged(node);
  }
}
