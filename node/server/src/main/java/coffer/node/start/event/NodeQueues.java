package coffer.node.start.event;

import coffer.iam.binding.PrincipalBinding;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerServer;
import coffer.store.ClockLead;
import coffer.store.event.Outboxes;
import coffer.store.event.Queue;
import coffer.store.event.TargetAccess;
import coffer.store.event.Targets;
import coffer.store.event.queue.LeasedMessages;
import coffer.store.event.queue.LongPolls;
import coffer.store.event.queue.Messages;
import coffer.store.event.queue.QueueAccess;
import coffer.store.event.queue.Queues;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** A node's queues. One without S3 has them too, since it may lead. */
public final class NodeQueues {
  /** How often to {@link #sweep}. */
  public static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

  /** The way to the other nodes of a cluster, and theirs to this one. */
  public record Peers(PeerServer server, PeerCalls calls) {}

  private final LeasedMessages own;
  private final Queues queues;
  private final TargetAccess access;

  /**
   * @param peers empty for a standalone node
   */
  public NodeQueues(
      IndexNode index, Outboxes outboxes, Optional<Peers> peers, InstantSource clock) {
    var lead = ClockLead.of(clock);
    own = new LeasedMessages(outboxes, clock, () -> System.nanoTime() + lead.present().toNanos());
    var rows = new Targets<>(index.keyRing(), Queue.class);
    queues =
        new Queues(
            rows,
            peers.map(others -> forwarded(index, outboxes, others)).orElse(own),
            new LongPolls(),
            new PrincipalBinding(index.keyRing()),
            index::caughtUp);
    outboxes.onAdded(queues.polls()::wake);
    access = new QueueAccess(rows, outboxes, clock);
  }

  private Messages forwarded(IndexNode index, Outboxes outboxes, Peers peers) {
    var forwarded = new ForwardedMessages(own, outboxes::leads, () -> leader(index), peers.calls());
    peers.server().serve(forwarded.responders());
    return forwarded;
  }

  private static Optional<Member> leader(IndexNode index) {
    var members = index.members().orElseThrow();
    var region = index.replicas().getFirst().log();
    return region
        .leader()
        .flatMap(members::byRaftPeer)
        .filter(leader -> !leader.nodeId().equals(members.self().nodeId()));
  }

  public Queues queues() {
    return queues;
  }

  public TargetAccess access() {
    return access;
  }

  /** Frees the memory of queues that are not in use. */
  public void sweep() {
    own.sweep();
  }
}
