package coffer.node.start;

import coffer.node.bucket.LocalSessions;
import coffer.node.bucket.RemoteSessions;
import coffer.node.bucket.SessionNode;
import coffer.node.bucket.ShardedSessions;
import coffer.node.bucket.ShardedSessions.Named;
import coffer.node.index.IndexNode;
import coffer.node.peer.DispatchedPeerCalls;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.session.RevocationRows;
import coffer.store.session.Sessions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The assembly of a node's {@link Sessions}, with its view of the other nodes. */
record NodeSessions(IndexNode index, Members members, PeerCalls calls, SessionNode own)
    implements ShardedSessions.Nodes {
  private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

  static Sessions start(OpenedStore store, RevocationRows revocations) {
    var role = store.role();
    var own = new LocalSessions(store.buckets(), revocations, role::flushRegion, store.clock());
    role.answer(RemoteSessions.responders(own));
    var calls = new DispatchedPeerCalls(role.calls(), store.system().executionContext());
    return new ShardedSessions(
        own, new NodeSessions(store.index(), store.index().view(), calls, own));
  }

  @Override
  public List<Named> all() {
    return members.all().stream().map(member -> new Named(member.label(), node(member))).toList();
  }

  private SessionNode node(Member member) {
    return member.nodeId().equals(members.self().nodeId())
        ? own
        : new RemoteSessions(calls, member);
  }

  @Override
  public Optional<SessionNode> ofZone(String zone) {
    return zone.equals(members.self().zone())
        ? Optional.empty()
        : members.ofZone(zone).stream().max(Comparator.comparing(calls::reachable)).map(this::node);
  }

  @Override
  public CompletionStage<Void> caughtUp() {
    return index.members().isEmpty()
        ? DONE
        : index
            .regionCaughtUp()
            .exceptionally(
                _ -> {
                  throw new StoreException(
                      Failure.UNAVAILABLE,
                      "No session was ended: this node does not reach a quorum of the region."
                          + " Try another node.");
                });
  }
}
