package coffer.node.index.call;

import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.node.peer.Responder;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A follower's answers to {@link SpreadReads}. After any trouble of its own it refuses, and the
 * caller asks the leader.
 *
 * @param follower as {@link IndexClient#readFollowing}
 */
public record SpreadReadHandler(
    Function<IndexCall.Read, CompletionStage<Optional<IndexReply>>> follower) {

  /** Whether a follower can answer the call. */
  static boolean takes(IndexCall call) {
    return call instanceof IndexCall.Read
        && !(call instanceof IndexCall.Barrier
            || call instanceof IndexCall.CountUse
            || call instanceof IndexCall.CheckRoom);
  }

  public Responder responder() {
    return IndexRequest.TO_FOLLOWER.answerLater((_, request) -> answer(request.decode().call()));
  }

  private CompletionStage<IndexReply> answer(IndexCall call) {
    if (!(call instanceof IndexCall.Read read) || !takes(read)) {
      throw askTheLeader();
    }
    return follower
        .apply(read)
        .thenApply(reply -> reply.orElseThrow(SpreadReadHandler::askTheLeader))
        .exceptionally(
            failure -> {
              if (StageFailure.cause(failure) instanceof StoreException refusal
                  && isAnswer(refusal)) {
                return IndexReply.Refused.of(refusal);
              }
              throw askTheLeader();
            });
  }

  private static RefusalException askTheLeader() {
    return PeerRefusal.NOT_LEADER.because("ask the leader");
  }

  /** Whether the leader would refuse the read in the same way. */
  private static boolean isAnswer(StoreException refusal) {
    return refusal.failure() != Failure.BUSY
        && refusal.failure() != Failure.UNAVAILABLE
        && refusal.failure() != Failure.INTERNAL;
  }
}
