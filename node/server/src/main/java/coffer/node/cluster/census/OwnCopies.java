package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.repair.LocalCopies;
import coffer.stage.StageFailure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The answers of this node about its pieces, whichever node is named. */
public record OwnCopies(LocalBlobs local, LocalCopies known, OwnShare share) implements NodeCopies {
  @Override
  public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
    return share.answer(question, local::catalogue, known.damaged());
  }

  @Override
  public CompletionStage<Held> pieces(Member node, List<String> blobIds) {
    return held(() -> local.piecesInService(blobIds));
  }

  @Override
  public CompletionStage<Held> readablePieces(Member node, List<String> blobIds) {
    return held(() -> local.pieces(blobIds));
  }

  private CompletionStage<Held> held(Supplier<CompletionStage<List<HeldBlob>>> lookup) {
    boolean absentBefore = local.drivesAbsent() > 0;
    return lookup
        .get()
        .thenApply(
            held -> {
              var pieces = held.stream().map(HeldBlob::blobId).toList();
              return new Held(
                  pieces,
                  pieces.stream().filter(known.damaged()::contains).collect(Collectors.toSet()),
                  absentBefore || local.drivesAbsent() > 0);
            });
  }

  @Override
  public CompletionStage<Boolean> verify(Member node, String pieceId, int chunk) {
    return local
        .readVerified(pieceId, chunk)
        .thenApply(bytes -> true)
        .exceptionallyCompose(
            failed ->
                StageFailure.cause(failed) instanceof ChunkStoreException storage
                        && isDamage(storage.kind())
                    ? CompletableFuture.completedStage(false)
                    : CompletableFuture.failedStage(failed));
  }

  private static boolean isDamage(ChunkStoreException.Kind kind) {
    return switch (kind) {
      case MISSING, DAMAGED, FAILED -> true;
      case FULL, BUSY, CLOSED -> false;
    };
  }

  @Override
  public CompletionStage<Boolean> doubt(Member node, Scope scope, String pieceId) {
    known.doubt(scope, pieceId);
    return CompletableFuture.completedStage(true);
  }
}
