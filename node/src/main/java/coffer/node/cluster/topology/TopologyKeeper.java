package coffer.node.cluster.topology;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.worker.Worker;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller of the replicas of those groups that this node leads: adds new nodes, removes
 * those that have left, and replaces voters that have been silent for long. Makes one change at a
 * time.
 */
public final class TopologyKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyKeeper.class);

  /** The time between two calls of {@link #check}. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  private final Members members;
  private final ReplicaChoice choice;
  private final Predicate<Member> fenced;
  private final ReplicatedLog region;
  private final ReplicatedLog zone;

  /**
   * @param fenced members that a recovery has shut out, and not removed yet
   */
  public TopologyKeeper(
      Members members,
      PeerCalls calls,
      Predicate<Member> fenced,
      ReplicatedLog region,
      ReplicatedLog zone) {
    this.fenced = fenced;
    this.members = members;
    this.choice = new ReplicaChoice(calls);
    this.region = region;
    this.zone = zone;
  }

  /** One run of a worker. */
  public void check() {
    var self = members.self();
    if (!members.all().contains(self)) {
      return;
    }
    Worker.survive(() -> check("region", region, answering(members.all())));
    Worker.survive(() -> check("zone", zone, answering(members.ofZone(self.zone()))));
  }

  /** Excludes nodes that are not up yet or never will be, since a group would wait for them. */
  private List<Member> answering(List<Member> all) {
    return all.stream()
        .filter(member -> member.state() != Member.State.JOINING && !fenced.test(member))
        .toList();
  }

  private void check(String name, ReplicatedLog log, List<Member> candidates) {
    if (log.leadership().leader()) {
      var now = log.members();
      choice
          .next(members.self(), now, candidates, log.silences())
          .ifPresent(wished -> change(name, log, now, wished));
    }
  }

  private void change(String name, ReplicatedLog log, LogMembers now, LogMembers wished) {
    LOG.info("replicas of {}: from {} to {}", name, describe(now), describe(wished));
    log.changeMembers(wished).toCompletableFuture().join();
  }

  private String describe(LogMembers replicas) {
    return replicas.voters().stream().map(this::describe).toList()
        + " and listening "
        + replicas.listeners().stream().map(this::describe).toList();
  }

  private String describe(LogPeer peer) {
    return members
        .byRaftPeer(peer.id())
        .map(member -> member.zone() + "/" + member.nodeId().substring(0, 8))
        .orElse(peer.id());
  }
}
