package coffer.simulation.fault;

import coffer.node.index.IndexNode;
import coffer.node.index.log.LogPeer;
import coffer.node.index.record.Garbage;
import coffer.node.peer.placement.Tolerance;
import coffer.simulation.check.Objections;
import coffer.simulation.cluster.SimulatedCluster;
import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.cluster.Violation;
import coffer.simulation.machine.Device;
import coffer.simulation.machine.Network;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Faults that hit a healthy cluster alone, so that more than safety can be required during them.
 */
final class Drills {
  private static final Duration TERM = Duration.ofSeconds(7);
  private static final Duration TIMER_SLACK = Duration.ofSeconds(90);

  private static final Duration SHORT_PAUSE = Duration.ofMillis(1_300);
  private static final int RESTARTS_MAX = 4;

  /** So many that the gateway is likely to hold no piece of one of them. */
  private static final int IDLE_UPLOADS = 3;

  private Drills() {}

  /** Cuts the power of as much as the status says can fail, and requires full service. */
  static void loseWhatIsTolerated(Injection fault) throws IOException {
    var claimed =
        Objects.requireNonNullElse(fault.cluster.any().status().canFail().now(), Tolerance.NONE);
    var nodes = new ArrayList<>(fault.cluster.nodes());
    Collections.shuffle(nodes, fault.random);
    var lost =
        claimed.zones() > 0 && fault.random.nextBoolean()
            ? fault.cluster.nodesIn(nodes.getFirst().zone())
            : nodes.subList(0, claimed.nodes());
    if (!lost.isEmpty()) {
      // A new object has only a quorum of its pieces at first, so none is written before the loss.
      fault.clients.setPaused(true);
      fault.begin(lost);
      for (var node : lost) {
        node.cutPower();
      }
      fault.clients.requireServedWithout(lost);
      fault.checks.requireTrueTolerance();
      lost.forEach(SimulatedNode::start);
    }
  }

  static void freezeLeader(Injection fault) {
    var leader = fault.cluster.leader(fault.group()).orElseGet(fault::victim);
    var device = leader.host().devices().getFirst();
    fault.begin(device);
    device.setMode(Device.Mode.FROZEN);
    fault.clients.requireServedWithout(List.of(leader));
    device.setMode(Device.Mode.SOUND);
  }

  static void blockCallsOfLeader(Injection fault) {
    var leader = fault.cluster.leader(fault.group()).orElseGet(fault::victim);
    var cut =
        new Network.Cut(
            route -> route.touches(leader.host()) && route.port() == SimulatedNode.PORT);
    fault.begin(leader);
    fault.cluster.network().rules().add(cut);
    fault.clients.requireServedWithout(List.of(leader));
    fault.cluster.network().rules().remove(cut);
  }

  static void pauseLeader(Injection fault) {
    // A leader that has just been elected may still hand over for other reasons.
    Time.sleep(TERM);
    var group = fault.group();
    var leader = fault.cluster.leader(group).orElseGet(fault::victim);
    var process = leader.host().process().orElseThrow();
    var index = process.get(IndexNode.class);
    var log = index.replica(group).orElseGet(index.replicas()::getFirst).log();
    fault.begin(leader);
    var before = log.leadership();
    process.pause();
    Time.sleep(SHORT_PAUSE);
    process.resume();
    Time.sleep(SHORT_PAUSE);
    Violation.unlessEmpty(
        "a short pause causes no election", Objections.toElection(before, log.leadership()));
  }

  /** Restarts other nodes one by one during uploads, of which one is slow and the others idle. */
  static void restartDuringUpload(Injection fault) {
    if (fault.random.nextBoolean()) {
      // Uploads of copies notice a restart in their own way.
      OperatorActions.applyCode(fault, "off");
      Time.sleep(TERM);
    }
    var gateway = fault.victim();
    var others =
        fault.cluster.nodes().stream().filter(one -> one != gateway).limit(RESTARTS_MAX).toList();
    var restarted = others.stream().map(_ -> new CompletableFuture<Void>()).toList();
    var upload = fault.clients.upload(gateway, restarted);
    var idle =
        Stream.generate(() -> fault.clients.upload(gateway, List.of(restarted.getLast())))
            .limit(IDLE_UPLOADS)
            .toList();
    fault.begin(others);
    for (var node : others) {
      Time.sleep(TERM);
      node.stop();
      Time.sleep(TERM);
      node.start();
      fault.checks.requireHealth();
      restarted.get(others.indexOf(node)).complete(null);
    }
    Time.retry("an upload outlasts a rolling restart", Duration.ZERO, upload::join);
    idle.forEach(
        one -> Time.retry("an idle upload outlasts a rolling restart", Duration.ZERO, one::join));
  }

  static void deleteDuringDownload(Injection fault) {
    var gateway = fault.victim();
    fault.clients.setPaused(true);
    fault.begin(gateway);
    var pause = Duration.ofSeconds(fault.cluster.setup().graceSeconds()).plus(TERM.multipliedBy(2));
    Time.retry(
        "a download outlasts its object",
        Duration.ZERO,
        () -> fault.clients.downloadWhileDeleted(gateway, pause).join());
  }

  /**
   * Changes the leader more often than any grace period lasts, and requires that these still end.
   */
  static void holdElections(Injection fault) {
    var cluster = fault.cluster;
    var group = fault.group();
    fault.begin("the group " + group);
    var elections = Scheduler.current().newProcess("test");
    elections.spawn(
        () -> {
          while (true) {
            cluster.leader(group).ifPresent(one -> one.send(node -> resign(fault, node, group)));
            Time.sleep(TERM);
          }
        });
    Time.sleep(TERM);
    var garbage = Time.retry("garbage can be listed", TIMER_SLACK, () -> garbage(cluster, group));
    // A new leader allows for the clocks of others being half an hour off.
    Scheduler.current().suspend(Duration.ofHours(1));
    Time.require(
        "garbage-grace ends under frequent elections",
        TIMER_SLACK.plusSeconds(2L * cluster.setup().graceSeconds()).plus(cluster.garbageHold()),
        () -> Objections.toKeptGarbage(garbage, garbage(cluster, group)));
    var absent = fault.victim();
    // The last node of a zone is never put out.
    if (cluster.nodesIn(absent.zone()).size() > 1) {
      requireVerdict(cluster, absent);
    }
    elections.kill();
  }

  private static void requireVerdict(SimulatedCluster cluster, SimulatedNode absent) {
    absent.kill();
    Time.require(
        "out-after ends under frequent elections",
        TIMER_SLACK.plusSeconds(cluster.setup().outAfterSeconds()),
        () -> Objections.toMissingVerdict(cluster.any().status(), absent.id()));
    absent.start();
  }

  private static boolean resign(Injection fault, SimulatedProcess leader, String group) {
    var log = leader.get(IndexNode.class).replica(group).orElseThrow().log();
    var heard = log.silences();
    var others =
        log.members().voters().stream()
            .map(LogPeer::id)
            .filter(id -> heard.getOrDefault(id, TERM).toSeconds() < 1)
            .toList();
    return !others.isEmpty() && log.transferLeadership(fault.anyOf(others)) != null;
  }

  private static List<String> garbage(SimulatedCluster cluster, String group) {
    return cluster
        .any()
        .ask(
            node ->
                node.get(IndexNode.class).index().garbage(group, 1000).toCompletableFuture().join())
        .stream()
        .filter(blob -> blob.since().isBefore(Instant.now()))
        .map(Garbage::runId)
        .toList();
  }
}
