package coffer.node.cluster.health;

import coffer.node.cluster.presence.PeerMonitor;
import coffer.node.cluster.presence.PeerTable;
import coffer.node.cluster.report.LatestKeyChange;
import coffer.node.cluster.report.NodeProgress;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.Readiness;
import coffer.node.cluster.report.Reports;
import coffer.node.index.IndexNode;
import coffer.node.peer.route.WireJson;
import coffer.node.runtime.clock.ConditionTimer;
import coffer.node.runtime.clock.NodeClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Derives the {@link NodeProgress} of a node in a cluster from the status calls that nodes exchange
 * anyway. It makes no call of its own, and never waits for the disk.
 */
final class ProgressWatch implements PeerMonitor.Gossip {
  /** The number of {@linkplain PeerTable#TICK the monitor's ticks} in one of this watch. */
  static final int MONITOR_TICKS = 2;

  /** The pause between the calls of {@link #tick}. */
  static final Duration TICK = PeerTable.TICK.multipliedBy(MONITOR_TICKS);

  /**
   * A little less than the grace of {@link Readiness}, so the status says why a node is unready.
   */
  private static final Duration CUT_OFF_AFTER = Duration.ofSeconds(4);

  private final IndexNode index;
  private final PeerTable table;
  private final NodeClock time;
  private final IndexNode.Replica region;
  private final BooleanSupplier diskStalled;
  private final BooleanSupplier diskFailing;
  private final KeyFreshness keys;

  /** The region's comes first. */
  private final List<ReplicaWatch> replicas;

  private final ConditionTimer cutOffTimer =
      new ConditionTimer(System::nanoTime, TICK, CUT_OFF_AFTER);

  private volatile boolean lastinglyCutOff;

  ProgressWatch(
      IndexNode index,
      PeerTable table,
      NodeClock time,
      BooleanSupplier diskStalled,
      BooleanSupplier diskFailing) {
    this.index = index;
    this.table = table;
    this.time = time;
    this.diskStalled = diskStalled;
    this.diskFailing = diskFailing;
    region = index.replicas().getFirst();
    keys =
        new KeyFreshness(
            index.keyRing()::position,
            System::nanoTime,
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS));
    replicas = index.replicas().stream().map(ReplicaWatch::new).toList();
  }

  KeyFreshness keys() {
    return keys;
  }

  /**
   * As {@link ReplicaWatch#tick}.
   *
   * @param cutOff by {@link Readiness#isCutOff}
   */
  void tick(Reports reports, boolean cutOff) {
    var unlinked = table.unlinked();
    boolean regionBehind = diskStalled.getAsBoolean() || replicas.getFirst().isBehind();
    for (var replica : replicas) {
      replica.tick(reports, unlinked, regionBehind);
      index.electorates().note(replica.group(), replica.canElect());
    }
    lastinglyCutOff = cutOffTimer.hasLasted(cutOff);
    keys.tick(!replicas.getFirst().isDetached() && !diskStalled.getAsBoolean());
    if (reports.members().size() == 1 && index.known()) {
      // The only member has nobody else's word to wait for.
      ownKeyChange().ifPresent(change -> keys.learn(change, System.nanoTime()));
    }
  }

  NodeProgress progress() {
    var behind =
        replicas.stream()
            .filter(
                replica ->
                    replica.isBehind()
                        || (replica.group().equals(region.group()) && keys.isOutdated()))
            .map(ReplicaWatch::group)
            .toList();
    return new NodeProgress(
        diskStalled.getAsBoolean(),
        diskFailing.getAsBoolean(),
        lastinglyCutOff,
        behind,
        table.unlinked(),
        latestKeyChange().orElse(null));
  }

  private Optional<LatestKeyChange> ownKeyChange() {
    return region
        .log()
        .leaderSilence()
        .map(silence -> new LatestKeyChange(index.lastKeyChange(), silence.toMillis()));
  }

  private Optional<LatestKeyChange> latestKeyChange() {
    ownKeyChange().ifPresent(keys::learn);
    return keys.latest();
  }

  /** Whether the report names the latest change of keys, users or policies that is known here. */
  boolean hasLatestKeyChange(NodeReport report) {
    return latestKeyChange()
        .map(LatestKeyChange::index)
        .equals(
            Optional.ofNullable(report.findings().progress().keyChange())
                .map(LatestKeyChange::index));
  }

  /** The body of a status question, for a node that can be called but cannot call. */
  @Override
  public byte[] question() {
    return latestKeyChange().map(WireJson::bytes).orElse(new byte[0]);
  }

  void onQuestion(String nodeId, byte[] body) {
    if (body.length > 0 && sharesHistory(nodeId)) {
      keys.learn(WireJson.parse(body, LatestKeyChange.class));
    }
  }

  @Override
  public void onAnswer(NodeReport report, long askedNanos) {
    var change = report.findings().progress().keyChange();
    if (change != null && sharesHistory(report.id())) {
      keys.learn(change, askedNanos);
    }
    time.observe(report.id(), report.clock());
  }

  /** An index in another history names an entry that this node will never get. */
  private boolean sharesHistory(String nodeId) {
    var diverged = region.log().doubts().diverged();
    return index
        .view()
        .map()
        .member(nodeId)
        .filter(node -> !diverged.contains(node.raftPeer()))
        .isPresent();
  }
}
