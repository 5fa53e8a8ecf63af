package coffer.node.cluster.topology;

import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controller of the replicas of those groups that this node leads: adds new nodes, removes
 * those that have left, and replaces voters that have been silent for long. Makes one change at a
 * time.
 */
public final class TopologyKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyKeeper.class);

  /** A change of the members ends the pause. Elections and silences are seen only after it. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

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

  /**
   * Starts a worker for each group, so that neither waits for the other's change.
   *
   * @return what to run when the members have changed; it never blocks
   */
  public Runnable start(Workers workers) {
    var both =
        List.of(
            workers.every(
                PAUSE,
                "checking the replicas of the region",
                checks("region", region, members::all)),
            workers.every(
                PAUSE,
                "checking the replicas of the zone",
                checks("zone", zone, () -> members.ofZone(members.self().zone()))));
    both.forEach(Worker::quietly);
    return () -> both.forEach(Worker::wake);
  }

  /** Excludes nodes that are not up yet or never will be, since a group would wait for them. */
  private List<Member> answering(List<Member> all) {
    return all.stream()
        .filter(member -> member.state() != Member.State.JOINING && !fenced.test(member))
        .toList();
  }

  private Workers.Task checks(String name, ReplicatedLog log, Supplier<List<Member>> nodes) {
    var arrivals = new Arrivals(System::nanoTime);
    return () -> {
      if (log.leadership().leader() && members.all().contains(members.self())) {
        var present = nodes.get();
        if (!arrivals.areExpected(present)) {
          check(name, log, present);
        }
      }
    };
  }

  private void check(String name, ReplicatedLog log, List<Member> nodes) {
    var now = log.members();
    choice
        .next(members.self(), now, answering(nodes), log.silences())
        .ifPresent(wished -> change(name, log, now, wished));
  }

  private void change(String name, ReplicatedLog log, LogMembers now, LogMembers wished) {
    LOG.info("replicas of {}: from {} to {}", name, describe(now), describe(wished));
    log.changeMembers(wished).toCompletableFuture().join();
  }

  private String describe(LogMembers replicas) {
    return replicas.voters().stream().map(peer -> describe(members, peer)).toList()
        + " and listening "
        + replicas.listeners().stream().map(peer -> describe(members, peer)).toList();
  }

  static String describe(Members members, LogPeer peer) {
    return members
        .byRaftPeer(peer.id())
        .map(member -> member.zone() + "/" + member.nodeId().substring(0, 8))
        .orElse(peer.id());
  }
}
