package coffer.rig.fault;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Operator;
import coffer.lab.cluster.Steps;
import coffer.rig.check.Finding;
import coffer.rig.check.Recovery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The fault that takes the majority of a group's voters for good, and the way back. The survivor
 * may be cut off first, so that it lacks acknowledged writes. After {@code coffer recover} the old
 * members come back with their folders and must be fenced; then they join as empty nodes.
 */
final class QuorumLoss {
  private static final String REGION = "region";
  private static final String ZONE = "zone/";
  private static final Set<Integer> VOTERS = Set.of(3, 5);

  /** In a healthy cluster a blob has all its copies after this time. */
  private static final Duration COPIED = Duration.ofSeconds(10);

  /** Long enough for the reports of the survivors to be judged. */
  private static final Duration WITHOUT_QUORUM = Duration.ofSeconds(15);

  private static final Duration MARK_INTERVAL = Duration.ofMillis(100);
  private static final Duration CATCH_UP_MAX = Duration.ofSeconds(30);
  private static final Duration FENCED_MAX = Duration.ofSeconds(60);

  private final LocalCluster cluster;
  private final Operator operator;
  private final Partitions partitions;
  private final Consumer<String> log;
  private final Conduct conduct = new Conduct("a lost quorum is recovered, old members are fenced");
  private final List<Recovery> recoveries = new CopyOnWriteArrayList<>();
  private volatile boolean recovering;
  private volatile FaultSchedule.Aftermath aftermath = recovered -> {};

  QuorumLoss(LocalCluster cluster, Partitions partitions, Consumer<String> log) {
    this.cluster = cluster;
    this.operator = new Operator(cluster);
    this.partitions = partitions;
    this.log = log;
  }

  void afterRecovery(FaultSchedule.Aftermath next) {
    aftermath = next;
  }

  Finding finding() {
    return conduct.finding();
  }

  /** Returns the recoveries so far, by {@link System#nanoTime}. */
  List<Recovery> recoveries() {
    return List.copyOf(recoveries);
  }

  boolean recovering() {
    return recovering;
  }

  /** Returns the zones that have lost all their nodes at once. */
  Set<String> lostZones() {
    return recoveries.stream()
        .filter(recovery -> !recovery.survived())
        .map(Recovery::zone)
        .collect(Collectors.toSet());
  }

  /** Goes through the whole accident. The cluster must be healthy. */
  void inject(Fault fault) throws IOException, InterruptedException {
    long copiedUntil = System.nanoTime() - COPIED.toNanos();
    var voters = operator.voters(fault.parameter("group"));
    if (!VOTERS.contains(voters.size())) {
      throw new NotInjectedException("the group has the voters " + voters);
    }
    var survivor = voters.get((int) fault.number("survivor"));
    var victims = majority(voters, survivor);
    var groups = groupsThatNeed(victims);
    log.accept("%s are lost, and with them the quorum of %s".formatted(victims, groups));
    var positions = lose(victims, survivor, groups, Duration.ofMillis(fault.number("behind-ms")));
    long lostAt = System.nanoTime();
    conduct.countAccident();
    Thread.sleep(WITHOUT_QUORUM);
    recovering = true;
    try {
      var result = operator.recover(survivor);
      log.accept("coffer recover at " + survivor + ":\n" + result.output());
      if (result.exit() != 0) {
        conduct.add(fault.toString(), List.of("coffer recover fails: " + result.output()));
        cluster.restart(victims);
        return;
      }
      long recoveredAt = System.nanoTime();
      var recovered = new ArrayList<Recovery>();
      for (var group : groups) {
        var applied = positions.appliedUntil(group, survivors(group, victims));
        var zone = group.equals(REGION) ? "" : group.substring(ZONE.length());
        recovered.add(
            new Recovery(
                zone,
                applied.isPresent(),
                copiedUntil,
                applied.orElse(lostAt),
                lostAt,
                recoveredAt));
        applied.ifPresent(
            until ->
                log.accept("%s may lose its last %.1f s".formatted(group, (lostAt - until) / 1e9)));
      }
      recoveries.addAll(recovered);
      comeBack(fault, victims.subList(0, (int) fault.number("returning")));
      rejoin(fault, victims, recovered);
    } finally {
      recovering = false;
    }
  }

  /** Returns a majority without the survivor, and if possible without its zone and its blobs. */
  static List<NodeId> majority(List<NodeId> voters, NodeId survivor) {
    return voters.stream()
        .filter(voter -> !voter.equals(survivor))
        .sorted(Comparator.comparing(voter -> voter.zone() == survivor.zone()))
        .limit(voters.size() / 2 + 1)
        .toList();
  }

  /** Returns the groups that have no majority without the nodes. */
  private List<String> groupsThatNeed(List<NodeId> nodes) {
    var groups = new ArrayList<>(List.of(REGION));
    cluster.zones().forEach(zone -> groups.add(ZONE + zone));
    groups.removeIf(
        group -> {
          var voters = operator.voters(group);
          return 2 * voters.stream().filter(voter -> !nodes.contains(voter)).count()
              > voters.size();
        });
    return groups;
  }

  private List<NodeId> survivors(String group, List<NodeId> victims) {
    return cluster.nodesByZone().nodes().stream()
        .filter(node -> group.equals(REGION) || group.equals(ZONE + node.zoneName()))
        .filter(node -> !victims.contains(node))
        .toList();
  }

  /** Kills the victims, and returns how far all nodes had got until then. */
  private LogPositions lose(
      List<NodeId> victims, NodeId survivor, List<String> groups, Duration behind)
      throws IOException, InterruptedException {
    var positions = new LogPositions();
    long deadline = System.nanoTime() + CATCH_UP_MAX.toNanos();
    for (var group : groups) {
      var survivors = survivors(group, victims);
      while (!survivors.isEmpty() && positions.appliedUntil(group, survivors).isEmpty()) {
        if (System.nanoTime() > deadline) {
          throw new NotInjectedException(survivors + " do not keep up with " + group);
        }
        mark(positions);
      }
    }
    var cut = Steps.apply(behind.isZero() ? List.of() : partitions.around(List.of(survivor)));
    try {
      long end = System.nanoTime() + behind.toNanos();
      do {
        mark(positions);
      } while (System.nanoTime() < end);
      for (var victim : victims) {
        cluster.kill(victim);
      }
    } finally {
      cut.undo();
    }
    for (var node : survivors(REGION, victims)) {
      try {
        positions.note(node, metrics(node));
      } catch (IOException silent) {
        // Its last known position counts.
      }
    }
    return positions;
  }

  private void mark(LogPositions positions) throws InterruptedException {
    Thread.sleep(MARK_INTERVAL);
    long at = System.nanoTime();
    var metrics = new HashMap<NodeId, String>();
    try {
      for (var node : cluster.nodesByZone().nodes()) {
        metrics.put(node, metrics(node));
      }
      positions.mark(at, metrics);
    } catch (IOException silent) {
      // The silent node may be the one that is furthest ahead.
    }
  }

  private String metrics(NodeId node) throws IOException {
    return MonitoringPage.METRICS.read(cluster.network().endpoint(node));
  }

  /**
   * Starts old members at once: together they may be a majority of the group that they remember.
   */
  private void comeBack(Fault fault, List<NodeId> nodes) throws IOException, InterruptedException {
    for (var node : nodes) {
      cluster.launch(node);
    }
    for (var node : nodes) {
      var exit = operator.awaitExit(node, FENCED_MAX);
      conduct.add(fault + ", " + node + " is back", BootRule.FENCED.offences(exit, List.of()));
      log.accept(node + exit.map(end -> " ends: " + end.complaint()).orElse(" is not fenced"));
      cluster.kill(node);
    }
  }

  private void rejoin(Fault fault, List<NodeId> victims, List<Recovery> recovered)
      throws InterruptedException {
    try {
      for (var victim : victims) {
        cluster.wipeAndRejoin(victim);
        log.accept(victim + " has joined as an empty node");
      }
      aftermath.run(recovered);
    } catch (IOException failed) {
      conduct.add(fault + ", after the recovery", List.of(String.valueOf(failed.getMessage())));
    }
  }
}
