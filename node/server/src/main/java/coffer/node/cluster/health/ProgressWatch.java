package coffer.node.cluster.health;

import coffer.node.cluster.status.KeyChange;
import coffer.node.cluster.status.NodeStatus;
import coffer.node.cluster.status.Progress;
import coffer.node.cluster.status.Reachability;
import coffer.node.cluster.status.Reports;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.route.WireJson;
import coffer.node.runtime.clock.ConditionTimer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Derives the {@link Progress} of a node in a cluster from the status calls that nodes exchange
 * anyway. It makes no call of its own, and never waits for the disk.
 */
final class ProgressWatch {
  /** The number of {@linkplain Reachability#TICK the monitor's ticks} in one of this watch. */
  static final int MONITOR_TICKS = 2;

  /** The pause between the calls of {@link #tick}. */
  static final Duration TICK = Reachability.TICK.multipliedBy(MONITOR_TICKS);

  /**
   * A little less than the grace of {@link Readiness}, so the status says why a node is unready.
   */
  private static final Duration CUT_OFF_AFTER = Duration.ofSeconds(4);

  /** Every node calls every other each second, and probes one that is slow to answer. */
  private static final Duration UNLINKED_AFTER = Duration.ofSeconds(3);

  private final IndexNode index;
  private final IndexNode.Replica region;
  private final BooleanSupplier diskStalled;
  private final BooleanSupplier diskFailing;
  private final KeyFreshness keys;

  /** The region's comes first. */
  private final List<ReplicaWatch> replicas;

  private final ConditionTimer cutOffTimer =
      new ConditionTimer(System::nanoTime, TICK, CUT_OFF_AFTER);
  private final Map<String, ConditionTimer> linkTimers = new HashMap<>();
  private volatile boolean lastinglyCutOff;
  private volatile List<String> unlinked = List.of();

  ProgressWatch(IndexNode index, BooleanSupplier diskStalled, BooleanSupplier diskFailing) {
    this.index = index;
    this.diskStalled = diskStalled;
    this.diskFailing = diskFailing;
    region = index.replicas().getFirst();
    keys =
        new KeyFreshness(
            index.keyRing()::position,
            System::nanoTime,
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS));
    replicas = index.replicas().stream().map(ReplicaWatch::new).toList();
    index.judgeElectionsBy(
        group ->
            replicas.stream()
                .filter(one -> one.group().equals(group))
                .allMatch(ReplicaWatch::canElect));
  }

  KeyFreshness keys() {
    return keys;
  }

  /**
   * As {@link ReplicaWatch#tick}.
   *
   * @param linked ids of the nodes that answer calls, and have made one in this tick
   * @param cutOff by {@link Readiness#isCutOff}
   */
  void tick(Reports reports, Set<String> linked, boolean cutOff) {
    var self = index.view().self().nodeId();
    var others =
        reports.members().stream().map(Member::nodeId).filter(id -> !id.equals(self)).toList();
    linkTimers.keySet().retainAll(Set.copyOf(others));
    unlinked = others.stream().filter(id -> linkTimer(id).hasLasted(!linked.contains(id))).toList();
    boolean regionBehind = diskStalled.getAsBoolean() || replicas.getFirst().isBehind();
    replicas.forEach(replica -> replica.tick(reports, unlinked, regionBehind));
    lastinglyCutOff = cutOffTimer.hasLasted(cutOff);
    keys.tick(!replicas.getFirst().isDetached() && !diskStalled.getAsBoolean());
    if (reports.members().size() == 1 && index.known()) {
      // The only member has nobody else's word to wait for.
      ownKeyChange().ifPresent(change -> keys.learn(change, System.nanoTime()));
    }
  }

  private ConditionTimer linkTimer(String nodeId) {
    return linkTimers.computeIfAbsent(
        nodeId, _ -> new ConditionTimer(System::nanoTime, TICK, UNLINKED_AFTER));
  }

  Progress progress() {
    var behind =
        replicas.stream()
            .filter(
                replica ->
                    replica.isBehind()
                        || (replica.group().equals(region.group()) && keys.isOutdated()))
            .map(ReplicaWatch::group)
            .toList();
    return new Progress(
        diskStalled.getAsBoolean(),
        diskFailing.getAsBoolean(),
        lastinglyCutOff,
        behind,
        unlinked,
        latestKeyChange().orElse(null));
  }

  private Optional<KeyChange> ownKeyChange() {
    return region
        .log()
        .leaderSilence()
        .map(silence -> new KeyChange(index.lastKeyChange(), silence.toMillis()));
  }

  private Optional<KeyChange> latestKeyChange() {
    ownKeyChange().ifPresent(keys::learn);
    return keys.latest();
  }

  /** Whether the report names the latest change of keys, users or policies that is known here. */
  boolean hasLatestKeyChange(NodeStatus report) {
    return latestKeyChange()
        .map(KeyChange::index)
        .equals(
            Optional.ofNullable(report.findings().progress().keyChange()).map(KeyChange::index));
  }

  /** The body of a status question, for a node that can be called but cannot call. */
  byte[] question() {
    return latestKeyChange().map(WireJson::text).orElse("").getBytes(StandardCharsets.UTF_8);
  }

  void onQuestion(String nodeId, byte[] body) {
    if (body.length > 0 && sharesHistory(nodeId)) {
      keys.learn(WireJson.parse(body, KeyChange.class));
    }
  }

  void onAnswer(NodeStatus report, long askedNanos) {
    var change = report.findings().progress().keyChange();
    if (change != null && sharesHistory(report.id())) {
      keys.learn(change, askedNanos);
    }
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
