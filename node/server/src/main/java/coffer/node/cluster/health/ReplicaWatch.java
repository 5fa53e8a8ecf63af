package coffer.node.cluster.health;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Reports;
import coffer.node.index.IndexNode;
import coffer.node.index.log.LogPeer;
import coffer.node.runtime.clock.ConditionTimer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches whether one replica of this node keeps up with its group, or leads it in vain. */
final class ReplicaWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaWatch.class);

  /** Eight of Raft's heartbeats. */
  private static final Duration SILENT_AFTER = Duration.ofSeconds(2);

  /** The time that a new leader has to reach this replica. */
  private static final Duration DETACHED_AFTER = Duration.ofSeconds(4);

  private final IndexNode.Replica replica;
  private final ReplicaLag lag = new ReplicaLag(System::nanoTime);
  private final IsolatedLeader isolation = new IsolatedLeader(System::nanoTime);
  private final ConditionTimer silence =
      new ConditionTimer(System::nanoTime, ProgressWatch.TICK, DETACHED_AFTER);
  private volatile boolean detached;
  private volatile boolean late;
  private volatile boolean canElect = true;

  ReplicaWatch(IndexNode.Replica replica) {
    this.replica = replica;
  }

  /**
   * To be called at each {@link ProgressWatch#TICK}, by one thread. Never blocks.
   *
   * @param unlinked as in {@link NodeProgress}
   * @param regionBehind whether this node does not keep up with the region
   */
  void tick(Reports reports, List<String> unlinked, boolean regionBehind) {
    var log = replica.log();
    var led = reports.ledVoters(group());
    long latest = led.stream().mapToLong(NodeReport.Group::applied).max().orElse(0);
    late = lag.isLate(replica.rows().applied().index(), latest);
    detached =
        silence.hasLasted(
            !led.isEmpty() && log.leaderSilence().filter(ReplicaWatch::isBrief).isEmpty());

    canElect = !log.leadership().leader() || FullVoters.leaveAMajority(dataFolders(reports));

    boolean lacksKeys = regionBehind && Successors.needsRegion(group());
    var successor =
        log.leadership().leader() && (lacksKeys || !unlinked.isEmpty())
            ? Successors.better(group(), reports, unlinked, lacksKeys, voters().size(), answering())
            : Optional.<String>empty();
    if (isolation.shouldHandOver(successor.isPresent())) {
      // A transfer that fails is repeated after a pause.
      var _ = log.transferLeadership(successor.orElseThrow());
      LOG.warn(
          "{}; handing the leadership of {} over",
          lacksKeys
              ? "this node does not keep up with the region"
              : "calls do not pass between this node and " + unlinked,
          group());
    }
  }

  /** One for each other voter; empty for a voter that has not reported it. */
  private List<Optional<DriveReport>> dataFolders(Reports reports) {
    return replica.log().members().voters().stream()
        .filter(voter -> !replica.log().leader().equals(Optional.of(voter.id())))
        .map(
            voter ->
                reports.members().stream()
                    .filter(node -> node.raftPeer().equals(voter.id()))
                    .findFirst()
                    .map(node -> reports.byNode().get(node.nodeId()))
                    .map(NodeReport::drives)
                    .flatMap(drives -> drives.stream().findFirst()))
        .toList();
  }

  /** False while this replica leads, and too many voters are full to elect another. */
  boolean canElect() {
    return canElect;
  }

  private List<String> voters() {
    return replica.log().members().voters().stream().map(LogPeer::id).toList();
  }

  /** The other voters that answer this leader's Raft. */
  private List<String> answering() {
    var silences = replica.log().silences();
    return voters().stream()
        .filter(peer -> isBrief(silences.getOrDefault(peer, SILENT_AFTER)))
        .toList();
  }

  private static boolean isBrief(Duration silence) {
    return silence.compareTo(SILENT_AFTER) < 0;
  }

  String group() {
    return replica.group();
  }

  /** Whether the group has a leader from which this replica hears nothing. */
  boolean isDetached() {
    return detached;
  }

  boolean isBehind() {
    return detached || late;
  }
}
