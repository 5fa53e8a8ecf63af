package coffer.node.index.call;

import coffer.node.peer.PeerHandler;
import coffer.node.peer.level.ClusterLevel;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The refusal of index calls from members that run a release below the cluster's level, as one does
 * whose folder was put back from a copy. Without them it can serve no object, and delete no blob.
 */
public record OutdatedCallers(ClusterLevel level, PeerHandler index) implements PeerHandler {
  @Override
  public CompletionStage<Answer> handle(Call call) {
    var levels = level.levels();
    var caller = call.caller().node();
    Optional<String> refusal =
        levels.has(caller) ? levels.refusal(levels.of(caller)) : Optional.empty();
    if (refusal.isEmpty()) {
      return index.handle(call);
    }
    var refused = new StoreException(Failure.UNAVAILABLE, refusal.get());
    return CompletableFuture.completedStage(IndexHandler.refused(refused));
  }
}
