package coffer.node.cluster.topology;

import coffer.node.index.GroupChanges;
import coffer.node.index.IndexNode;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.placement.ChosenGroup.Phase;
import coffer.node.peer.placement.ChosenGroups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task that carries out the {@link SeatPolicy} while this node leads a group on chosen nodes.
 * All its state is in the group's configuration and the region's rows, so any leader goes on.
 *
 * @param fenced members that a recovery has shut out, and not removed yet
 */
public record SeatKeeper(
    IndexNode.Replica replica,
    GroupChanges changes,
    Members members,
    PeerCalls calls,
    Predicate<Member> fenced) {
  private static final Logger LOG = LoggerFactory.getLogger(SeatKeeper.class);

  /** One run of a worker. */
  public void check() {
    if (policy(changes.known()).filter(SeatKeeper::hasWork).isEmpty()) {
      return;
    }
    // By outdated rows, it could add a node again that is about to delete its replica.
    var row = changes.current();
    policy(row)
        .ifPresent(
            policy -> policy.change().ifPresentOrElse(this::change, () -> release(row, policy)));
  }

  private static boolean hasWork(SeatPolicy policy) {
    return policy.change().isPresent() || !policy.released().isEmpty();
  }

  private Optional<SeatPolicy> policy(ChosenGroups row) {
    var log = replica.log();
    if (!log.leadership().leader()) {
      return Optional.empty();
    }
    var self = members.self();
    var nodes = members.all().stream().filter(fenced.negate()).toList();
    var silences = log.silences();
    Predicate<Member> heard =
        node ->
            calls.reachable(node)
                && silences
                        .getOrDefault(node.raftPeer(), Duration.ZERO)
                        .compareTo(ReplicaChoice.UNHEARD_AFTER)
                    <= 0;
    var answering =
        nodes.stream()
            .filter(node -> node.nodeId().equals(self.nodeId()) || heard.test(node))
            .map(Member::raftPeer)
            .collect(Collectors.toSet());
    return row.find(replica.group())
        .filter(group -> group.phaseOf(self).filter(Phase::runs).isPresent())
        .map(group -> new SeatPolicy(group, nodes, log.members(), answering, self.raftPeer()));
  }

  private void change(LogMembers wished) {
    LOG.info(
        "replicas of {}: to {} and listening {}",
        replica.group(),
        names(wished.voters()),
        names(wished.listeners()));
    replica.log().changeMembers(wished).toCompletableFuture().join();
  }

  private List<String> names(List<LogPeer> peers) {
    return peers.stream().map(peer -> TopologyKeeper.describe(members, peer)).toList();
  }

  /** A configuration is in force before it is committed, and until then can be undone. */
  private void release(ChosenGroups row, SeatPolicy policy) {
    var log = replica.log();
    var leadership = log.leadership();
    var group = policy.group();
    for (var node : policy.released()) {
      group = group.with(node, Phase.CLOSING);
    }
    if (!group.equals(policy.group())) {
      changes.commit(replica.group());
      if (leadership.leader()
          && log.leadership().equals(leadership)
          && log.members().equals(policy.now())) {
        changes.store(row.with(group));
      }
    }
  }
}
