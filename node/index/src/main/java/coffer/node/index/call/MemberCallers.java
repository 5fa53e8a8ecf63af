package coffer.node.index.call;

import coffer.node.index.call.IndexCodec.MalformedCallException;
import coffer.node.peer.Member;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.placement.Scope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Refuses calls to the region's group from nodes without a member row, at every feature level. Such
 * a node may only announce itself as joining, which it does after it has shown a join token. A
 * removed node announces itself as active at its next start, and so stays out.
 *
 * @param hasRow whether this node's rows list the node with an id
 */
public record MemberCallers(Predicate<String> hasRow, PeerHandler index) implements PeerHandler {
  private static final String REGION = new Scope.Region().id();

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return !call.path().equals(REGION) || hasRow.test(call.caller().node()) || isJoin(call.body())
        ? index.handle(call)
        : CompletableFuture.completedStage(new Answer.Refused(503, PeerGate.NOT_A_MEMBER));
  }

  private static boolean isJoin(byte[] body) {
    try {
      return IndexCodec.decodeCall(body).call() instanceof IndexCall.Announce announce
          && announce.member().state() == Member.State.JOINING;
    } catch (MalformedCallException malformed) {
      return false;
    }
  }
}
