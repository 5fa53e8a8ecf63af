package coffer.node.index.call;

import coffer.node.index.call.IndexCodec.MalformedCallException;
import coffer.node.index.call.IndexCodec.Sent;
import coffer.node.peer.Member;
import coffer.node.peer.PeerHandler;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handler of {@code index/<group>}, for the groups that this node leads. Other groups are
 * refused with 421 and a {@link LeaderHint}, malformed calls with 400.
 */
public final class IndexHandler implements PeerHandler {
  private static final Logger LOG = LoggerFactory.getLogger(IndexHandler.class);
  private static final int MISDIRECTED = 421;

  private final Map<String, ? extends GroupReplica> replicas;
  private final Function<String, Optional<Member>> byRaftPeer;

  /**
   * @param replicas this node's, by group
   * @param byRaftPeer finds another node by its Raft peer id
   */
  public IndexHandler(
      Map<String, ? extends GroupReplica> replicas, Function<String, Optional<Member>> byRaftPeer) {
    this.replicas = replicas;
    this.byRaftPeer = byRaftPeer;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var replica = replicas.get(call.path());
    if (replica == null || !replica.leads()) {
      return CompletableFuture.completedStage(elsewhere(Optional.ofNullable(replica)));
    }
    Sent sent;
    try {
      sent = IndexCodec.decodeCall(call.body());
    } catch (MalformedCallException e) {
      return CompletableFuture.completedStage(
          new Answer.Refused(400, String.valueOf(e.getMessage())));
    }
    if (sent.call() instanceof IndexCall.Announce announce
        && !(announce.member().nodeId().equals(call.caller().node())
            && announce.member().zone().equals(call.caller().zone()))) {
      return CompletableFuture.completedStage(
          new Answer.Refused(403, "a node may only announce itself"));
    }
    return replica
        .carryOut(sent.call(), sent.callId())
        .handle((reply, failure) -> failure == null ? whole(reply) : failed(replica, failure));
  }

  static Answer whole(IndexReply reply) {
    return new Answer.Whole(IndexCodec.encode(reply));
  }

  private Answer failed(GroupReplica replica, Throwable failure) {
    var why = StageFailure.cause(failure);
    if (why instanceof NotLeadingException) {
      return elsewhere(Optional.of(replica));
    }
    if (why instanceof StoreException refusal) {
      return refused(refusal);
    }
    LOG.error("an index call failed", why);
    return refused(new StoreException(Failure.INTERNAL));
  }

  static Answer refused(StoreException refusal) {
    return whole(IndexReply.Refused.of(refusal));
  }

  private Answer elsewhere(Optional<GroupReplica> replica) {
    var leader = replica.flatMap(GroupReplica::leader).flatMap(byRaftPeer);
    return new Answer.Refused(MISDIRECTED, LeaderHint.of(leader));
  }
}
