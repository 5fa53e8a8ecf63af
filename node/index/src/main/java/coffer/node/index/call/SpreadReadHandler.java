package coffer.node.index.call;

import coffer.node.index.call.IndexCodec.MalformedCallException;
import coffer.node.peer.PeerHandler;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The handler of {@code index/<group>/read}, where a follower answers {@link SpreadReads}. Any
 * trouble of its own is refused with 421, after which the caller asks the leader.
 *
 * @param follower as {@link IndexClient#readFollowing}
 * @param others takes all other paths
 */
public record SpreadReadHandler(
    String group,
    Function<IndexCall.Read, CompletionStage<Optional<IndexReply>>> follower,
    PeerHandler others)
    implements PeerHandler {
  private static final String SUFFIX = "/read";
  private static final Answer ASK_THE_LEADER = new Answer.Refused(421, "ask the leader");

  static String path(String group) {
    return IndexClient.PATH + group + SUFFIX;
  }

  /** Whether a follower can answer the call. */
  static boolean takes(IndexCall call) {
    return call instanceof IndexCall.Read
        && !(call instanceof IndexCall.Barrier
            || call instanceof IndexCall.CountUse
            || call instanceof IndexCall.CheckRoom);
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    if (!call.path().equals(group + SUFFIX)) {
      return others.handle(call);
    }
    IndexCall sent;
    try {
      sent = IndexCodec.decodeCall(call.body()).call();
    } catch (MalformedCallException malformed) {
      return CompletableFuture.completedStage(
          new Answer.Refused(400, String.valueOf(malformed.getMessage())));
    }
    if (!(sent instanceof IndexCall.Read read) || !takes(read)) {
      return CompletableFuture.completedStage(ASK_THE_LEADER);
    }
    return follower
        .apply(read)
        .thenApply(
            reply ->
                reply
                    .<Answer>map(found -> new Answer.Whole(IndexCodec.encode(found)))
                    .orElse(ASK_THE_LEADER))
        .exceptionally(
            failure ->
                StageFailure.cause(failure) instanceof StoreException refusal && isAnswer(refusal)
                    ? IndexHandler.refused(refusal)
                    : ASK_THE_LEADER);
  }

  /** Whether the leader would refuse the read in the same way. */
  private static boolean isAnswer(StoreException refusal) {
    return refusal.failure() != Failure.BUSY
        && refusal.failure() != Failure.UNAVAILABLE
        && refusal.failure() != Failure.INTERNAL;
  }
}
