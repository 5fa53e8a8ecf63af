package coffer.node.cluster.census;

import coffer.kms.stage.StageFailure;
import coffer.node.peer.Member;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.repair.LocalCopies;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** The answers of this node about its copies, whichever node is named. */
public record OwnCopies(LocalBlobs local, LocalCopies known, OwnShare share) implements NodeCopies {
  @Override
  public CompletionStage<Agreement> agreement(Member node, ShareQuestion question) {
    return share.answer(question, local::catalogue, known.damaged());
  }

  @Override
  public CompletionStage<List<Copy>> copies(Member node, List<String> blobIds) {
    return local
        .held(blobIds)
        .thenApply(
            held ->
                IntStream.range(0, held.length)
                    .mapToObj(at -> copy(blobIds.get(at), held[at]))
                    .toList());
  }

  private Copy copy(String blobId, int chunks) {
    if (chunks == 0) {
      return Copy.ABSENT;
    }
    return known.damaged().contains(blobId) ? Copy.DAMAGED : Copy.SOUND;
  }

  @Override
  public CompletionStage<Boolean> verify(Member node, String blobId, int chunk) {
    return local
        .readVerified(blobId, chunk)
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
  public CompletionStage<Boolean> doubt(Member node, Scope scope, String blobId) {
    known.doubt(scope, blobId);
    return CompletableFuture.completedStage(true);
  }
}
