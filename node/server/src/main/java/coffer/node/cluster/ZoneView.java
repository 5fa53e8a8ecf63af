package coffer.node.cluster;

import coffer.node.peer.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.jspecify.annotations.Nullable;

/** The Pekko cluster as seen by this node. */
final class ZoneView implements ZoneBootstrap.Cluster {
  private static final String PROTOCOL = "pekko";

  /** Long enough for sharding to find its coordinator after a change. */
  private static final Duration SETTLED_AFTER = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final Cluster cluster;
  private final String nodeId;
  private volatile @Nullable Seen seen;

  private record Seen(CurrentClusterState state, boolean agreed, long sinceNanos) {}

  ZoneView(ActorSystem<?> system, String nodeId) {
    this.system = system;
    this.cluster = Cluster.get(system);
    this.nodeId = nodeId;
  }

  @Override
  public ZoneAnswer state() {
    if (!isMember()) {
      return ZoneAnswer.none(nodeId);
    }
    var up =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .filter(member -> !member.status().equals(MemberStatus.joining()))
            .toList();
    var oldest = up.stream().min((one, other) -> one.isOlderThan(other) ? -1 : 1);
    var lowest =
        up.stream().map(member -> member.address().toString()).min(Comparator.naturalOrder());
    return oldest
        .map(
            first ->
                new ZoneAnswer(
                    nodeId,
                    true,
                    first.address() + "#" + first.uniqueAddress().longUid(),
                    up.size(),
                    lowest.orElse("")))
        .orElseGet(() -> ZoneAnswer.none(nodeId));
  }

  @Override
  public boolean ended() {
    return cluster.isTerminated();
  }

  /** Whether this node is a member, and no member is unreachable. Never blocks. */
  boolean reachesAll() {
    return isMember() && cluster.state().unreachable().isEmpty();
  }

  /** Whether all members are up, reach each other, and have long agreed on that. Never blocks. */
  @SuppressWarnings("ReferenceEquality") // The state is the same object until it changes.
  boolean isSettled() {
    var state = cluster.state();
    var last = seen;
    if (last == null || last.state() != state) {
      seen = new Seen(state, isAgreed(state), System.nanoTime());
      return false;
    }
    return last.agreed()
        && System.nanoTime() - last.sinceNanos() >= SETTLED_AFTER.toNanos()
        && !ended();
  }

  private boolean isAgreed(CurrentClusterState state) {
    int members = state.members().size();
    return members > 0
        && membersUp() == members
        && state.unreachable().isEmpty()
        && state.seenBy().size() == members;
  }

  private boolean isMember() {
    var own = cluster.selfMember().status();
    return !ended() && (own.equals(MemberStatus.up()) || own.equals(MemberStatus.weaklyUp()));
  }

  int membersUp() {
    if (ended() || !cluster.selfMember().status().equals(MemberStatus.up())) {
      return 0;
    }
    int up = 0;
    for (var member : cluster.state().getMembers()) {
      up += member.status().equals(MemberStatus.up()) ? 1 : 0;
    }
    return up;
  }

  @Override
  public void join(Member node) {
    var self = nodeId.equals(node.nodeId());
    cluster.manager().tell(Join.create(self ? cluster.selfMember().address() : addressOf(node)));
  }

  /**
   * Downs the unreachable actor systems of nodes that have been removed. They are cut off before
   * they can leave, and would otherwise count against this node in the decision on a split.
   */
  void downRemoved(Supplier<List<Member>> others) {
    if (!isMember()) {
      return;
    }
    for (var unreachable : cluster.state().getUnreachable()) {
      if (others.get().stream().map(this::addressOf).noneMatch(unreachable.address()::equals)) {
        cluster.manager().tell(new Down(unreachable.address()));
      }
    }
  }

  private Address addressOf(Member node) {
    return new Address(PROTOCOL, system.name(), node.host(), node.arteryPort());
  }
}
