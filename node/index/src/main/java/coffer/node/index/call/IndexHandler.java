package coffer.node.index.call;

import coffer.node.peer.Member;
import coffer.node.peer.PeerCaller;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.RefusalException;
import coffer.node.peer.Responder;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's answers to the calls for the groups that it leads. Calls for other groups are refused
 * with a {@link LeaderHint}.
 */
public final class IndexHandler {
  private static final Logger LOG = LoggerFactory.getLogger(IndexHandler.class);

  private final Map<String, ? extends GroupReplica> replicas;
  private final Function<String, Optional<Member>> byRaftPeer;
  private final Predicate<String> hasRow;

  /**
   * @param replicas this node's, by group
   * @param byRaftPeer finds another node by its Raft peer id
   * @param hasRow whether this node's rows list the node with an id as a member
   */
  public IndexHandler(
      Map<String, ? extends GroupReplica> replicas,
      Function<String, Optional<Member>> byRaftPeer,
      Predicate<String> hasRow) {
    this.replicas = replicas;
    this.byRaftPeer = byRaftPeer;
    this.hasRow = hasRow;
  }

  public List<Responder> responders() {
    return List.of(
        IndexRequest.TO_LEADER.answerLater(this::answer),
        IndexRequest.TO_REGION_LEADER.answerLater(this::answerMember));
  }

  /**
   * A node without a member row may only announce itself as joining, which it does after it has
   * shown a join token. A removed node announces itself as active at its next start, and so stays
   * out.
   */
  private CompletionStage<IndexReply> answerMember(PeerCaller caller, IndexRequest request) {
    if (!hasRow.test(caller.node()) && !isJoin(request)) {
      throw PeerRefusal.NOT_A_MEMBER.because("it has no member row");
    }
    return answer(caller, request);
  }

  private static boolean isJoin(IndexRequest request) {
    try {
      return request.decode().call() instanceof IndexCall.Announce announce
          && announce.member().state() == Member.State.JOINING;
    } catch (RefusalException malformed) {
      return false;
    }
  }

  private CompletionStage<IndexReply> answer(PeerCaller caller, IndexRequest request) {
    var replica = replicas.get(request.group());
    if (replica == null || !replica.leads()) {
      throw elsewhere(Optional.ofNullable(replica));
    }
    var sent = request.decode();
    if (sent.call() instanceof IndexCall.Announce announce
        && !(announce.member().nodeId().equals(caller.node())
            && announce.member().zone().equals(caller.zone()))) {
      throw PeerRefusal.FORBIDDEN.because("a node may only announce itself");
    }
    return replica
        .carryOut(sent.call(), sent.callId())
        .exceptionally(failure -> failed(replica, StageFailure.cause(failure)));
  }

  private IndexReply failed(GroupReplica replica, Throwable why) {
    if (why instanceof NotLeadingException) {
      throw elsewhere(Optional.of(replica));
    }
    if (why instanceof StoreException refusal) {
      return IndexReply.Refused.of(refusal);
    }
    LOG.error("an index call failed", why);
    return IndexReply.Refused.of(new StoreException(Failure.INTERNAL));
  }

  private RefusalException elsewhere(Optional<GroupReplica> replica) {
    var leader = replica.flatMap(GroupReplica::leader).flatMap(byRaftPeer);
    return PeerRefusal.NOT_LEADER.because(LeaderHint.of(leader));
  }
}
