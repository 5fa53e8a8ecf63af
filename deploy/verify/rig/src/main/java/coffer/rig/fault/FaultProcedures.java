package coffer.rig.fault;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.NodeNetwork;
import coffer.lab.cluster.Operator;
import coffer.lab.cluster.Steps;
import coffer.lab.cluster.Steps.Step;
import coffer.lab.fault.Fault.ClockJump;
import coffer.lab.fault.Fault.NodeKilled;
import coffer.lab.fault.Fault.NodePaused;
import coffer.lab.fault.FaultInjector;
import coffer.rig.check.CutOffZones;
import coffer.rig.check.Finding;
import coffer.rig.health.Disturbance;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The procedure for each kind of fault in a schedule. The lab's {@link FaultInjector} kills and
 * pauses nodes, moves their clocks and damages their files. The rig adds faults that need network
 * namespaces or disk images, and an operator's steps. For one thread at a time.
 */
final class FaultProcedures {
  private static final Duration HEALED_MAX = Duration.ofSeconds(90);

  /** Time for a node to recover by itself after its disk was full. */
  private static final Duration SPACE_RECOVERY_MAX = Duration.ofSeconds(60);

  /** Time until a zone notices that it is cut off; its clients may have to wait meanwhile. */
  private static final Duration CUT_OFF_NOTICED = Duration.ofSeconds(5);

  /** Minimum duration for which a cut-off zone must serve to be checked. */
  private static final Duration CUT_OFF_SERVES = Duration.ofSeconds(10);

  private final List<CutOffZones.Window> cutOff = new CopyOnWriteArrayList<>();
  private final LocalCluster cluster;
  private final NodeNetwork network;
  private final FaultInjector injector;
  private final WorkloadKeyOutage keys;
  private final HealthWait healthy;
  private final Consumer<String> log;
  private final Partitions partitions;
  private final BootAccidents boots;
  private final QuorumLoss quorums;
  private final DriveFaults drives;
  private final ClusterAccidents machines;
  private final LoadFaults loads;
  private final Capabilities capabilities;
  private Optional<ClaimFaults> claims = Optional.empty();
  private int leaderFaults;

  /** A wait for the cluster to be healthy, which ends early if the schedule is stopped. */
  interface HealthWait {
    boolean await(Duration atMost) throws InterruptedException;
  }

  /** The end of a fault, which reverts it. */
  interface Ending {
    void end() throws IOException, InterruptedException;
  }

  private static final Ending NOTHING = () -> {};

  FaultProcedures(
      LocalCluster cluster, WorkloadKeyOutage keys, HealthWait healthy, Consumer<String> log) {
    this.cluster = cluster;
    this.network = cluster.network();
    this.injector = FaultInjector.withoutRestarts(cluster);
    this.keys = keys;
    this.capabilities = Capabilities.of(cluster);
    this.healthy = healthy;
    this.log = log;
    this.partitions = new Partitions(cluster);
    this.drives = new DriveFaults(cluster, log);
    this.boots = new BootAccidents(cluster, log);
    this.quorums = new QuorumLoss(cluster, partitions, log);
    this.machines = new ClusterAccidents(cluster, log);
    this.loads = new LoadFaults(cluster, log);
  }

  /** Turns {@code can-fail} on. */
  void testClaims(FaultSchedule.Reader reader) {
    claims =
        Optional.of(new ClaimFaults(new ClaimedStore(cluster, partitions, reader, log), healthy));
  }

  /** Returns the reason why faults of the kind cannot be injected here; empty if they can. */
  Optional<String> obstacle(FaultKind kind) {
    return new SafetyRule(cluster.nodesByZone())
        .obstacle(kind)
        .or(() -> capabilities.obstacle(kind));
  }

  /**
   * Begins a fault.
   *
   * @return reverts the fault
   * @throws NotInjectedException if the fault has no target at the moment, or did not reach all
   */
  Ending begin(Fault fault) throws IOException, InterruptedException {
    return switch (fault.kind()) {
      case KILL, KILL_ZONE, KILL_ALL -> kill(fault.targets());
      case KILL_LEADER -> kill(List.of(leader(fault.parameter("group"))));
      case PAUSE -> inject(new NodePaused(target(fault)));
      case PAUSE_LEADER -> inject(new NodePaused(leader(fault.parameter("group"))));
      case ISOLATE_LEADER -> isolate(leader(fault.parameter("group")), false);
      case RESTART -> restart(target(fault));
      case ROLLING_RESTART -> restartAll();
      case WIPE -> followed(fault, wipe(target(fault)));
      case ISOLATE -> isolate(target(fault), Boolean.parseBoolean(fault.parameter("clients")));
      case ISOLATE_ZONE -> isolateZone(fault.targets());
      case RESTART_CUT_ZONE -> restartCutOff(fault.targets());
      case CUT_PAIR -> apply(partitions.between(fault.targets().get(0), fault.targets().get(1)));
      case CUT_ONE_WAY ->
          apply(List.of(() -> network.cut(fault.targets().get(0), fault.targets().get(1))));
      case LOSS ->
          apply(List.of(() -> network.lose(target(fault), fault.number("permille") / 1000.0)));
      case LATENCY ->
          apply(
              List.of(
                  () ->
                      network.delay(
                          target(fault),
                          Duration.ofMillis(fault.number("ms")),
                          Duration.ofMillis(fault.number("jitter")))));
      case SLOW_LINK -> apply(List.of(() -> network.slow(target(fault), fault.number("kbit"))));
      case CUT_CLIENTS -> apply(List.of(() -> network.cutClients(target(fault))));
      case DISK_FULL -> fillDisk(target(fault));
      case POWER_LOSS, POWER_LOSS_ALL -> losePower(fault.targets());
      case POWER_LOSS_AFTER_KILL -> losePowerAfterKill(fault);
      case DAMAGE -> damage(fault);
      case CLOCK_JUMP ->
          inject(new ClockJump(target(fault), Duration.ofMillis(fault.number("ms"))));
      case KMS_DISABLE -> apply(List.of(keys::disable));
      case PART_MISSING -> accident(fault, boots::partMissing);
      case PART_EMPTY -> accident(fault, boots::partEmpty);
      case PART_OLDER -> accident(fault, boots::partOlder);
      case PART_FOREIGN -> accident(fault, boots::partForeign);
      case EMPTY_MOUNT -> accident(fault, boots::emptyMount);
      case LOSE_REGION_QUORUM, LOSE_ZONE_QUORUM -> accident(fault, quorums::inject);
      case DRIVE_GONE -> accident(fault, drives::gone);
      case DRIVE_LOST -> accident(fault, drives::lost);
      case DRIVE_HUNG -> accident(fault, drives::hung);
      case DRIVE_FULL -> accident(fault, drives::full);
      case DRIVE_DAMAGED -> accident(fault, drives::damaged);
      case DRIVES_SWAPPED -> accident(fault, drives::swapped);
      case RECODE -> accident(fault, drives::recode);
      case NODE_OUT -> accident(fault, drives::nodeOut);
      case OVERLOAD, OVERLOAD_KILL -> accident(fault, loads::overload);
      case CPU_STARVED, CPU_STARVED_KILL -> accident(fault, loads::starve);
      case MOVE_INDEX ->
          accident(fault, _ -> log.accept(new IndexRole(cluster).move(target(fault))));
      case CAN_FAIL -> accident(fault, claims.orElseThrow()::inject);
      case SNAPSHOT, CLONE, DATA_FOLDER_LOST, NEW_ADDRESSES ->
          accident(fault, _ -> followed(fault, machines.begin(fault)).end());
    };
  }

  /** An accident, with all that an operator does to end it. */
  private interface Accident {
    void happen(Fault fault) throws IOException, InterruptedException;
  }

  private Ending accident(Fault fault, Accident accident) throws IOException, InterruptedException {
    if (!cluster.versions().allCurrent(cluster.nodesByZone())) {
      throw new NotInjectedException("some nodes have not been upgraded");
    }
    accident.happen(fault);
    return fault.kind().isOnlyByName() ? NOTHING : followed(fault, NOTHING);
  }

  /** Tests what can fail during the repair after a fault, if the run does that. */
  private Ending followed(Fault fault, Ending ending) throws InterruptedException {
    if (claims.isPresent() && fault.kind() != FaultKind.CLONE) {
      claims.get().follow(fault);
    }
    return ending;
  }

  LoadFaults loads() {
    return loads;
  }

  QuorumLoss quorums() {
    return quorums;
  }

  /** Returns the checks of how the cluster behaved in accidents. */
  List<Finding> findings() {
    var all =
        Stream.of(
            boots.finding(),
            quorums.finding(),
            drives.finding(),
            machines.finding(),
            loads.finding());
    return Stream.concat(all, claims.map(ClaimFaults::finding).stream()).toList();
  }

  /** Returns what the faults do now. For any thread. */
  Disturbance disturbance(boolean active) {
    return new Disturbance(
        active && !loads.onlySlow(), partitions.cuts(), quorums.recovering(), quorums.lostZones());
  }

  private static NodeId target(Fault fault) {
    return fault.targets().getFirst();
  }

  /** With index nodes, every other fault takes their leader, so that seeds keep their schedules. */
  private NodeId leader(String planned) throws NotInjectedException {
    boolean ofIndexNodes = leaderFaults++ % 2 == 0 && cluster.leader(IndexRole.GROUP).isPresent();
    var group = ofIndexNodes ? IndexRole.GROUP : planned;
    var found = cluster.leader(group);
    found.ifPresent(node -> log.accept(node + " leads " + group));
    return found.orElseThrow(() -> new NotInjectedException("no leader of " + group + " known"));
  }

  private Ending inject(coffer.lab.fault.Fault fault) throws IOException {
    return injector.begin(fault).orElseThrow()::undo;
  }

  /** Kills the nodes; the ending waits until they serve again. */
  private Ending kill(List<NodeId> nodes) throws IOException {
    var endings = new ArrayList<Ending>();
    for (var node : nodes) {
      endings.add(inject(new NodeKilled(node)));
    }
    return () -> {
      for (var ending : endings) {
        ending.end();
      }
      cluster.restart(nodes);
    };
  }

  private Ending restart(NodeId node) throws IOException, InterruptedException {
    cluster.stop(node);
    cluster.restart(node);
    return NOTHING;
  }

  private Ending restartAll() throws IOException, InterruptedException {
    var nodes = cluster.nodesByZone().nodes();
    for (var node : nodes) {
      // First, or what the earlier version reports while it stops would count as the new one's.
      cluster.stop(node);
      if (cluster.versions().upgrade(node)) {
        log.accept(node + " is upgraded");
      }
      cluster.restart(node);
      if (!healthy.await(HEALED_MAX) && !node.equals(nodes.getLast())) {
        throw new NotInjectedException(
            "stopped after %s: not healthy within %s or before the load ended"
                .formatted(node, HEALED_MAX));
      }
    }
    return NOTHING;
  }

  private Ending wipe(NodeId node) throws IOException, InterruptedException {
    cluster.kill(node);
    cluster.wipeAndRejoin(node);
    return NOTHING;
  }

  private Ending isolate(NodeId node, boolean clientsToo) throws IOException {
    var steps = new ArrayList<>(partitions.around(List.of(node)));
    if (clientsToo) {
      steps.add(() -> network.cutClients(node));
    }
    return apply(steps);
  }

  private Ending isolateZone(List<NodeId> zone) throws IOException {
    var ending = apply(partitions.around(zone));
    long from = System.nanoTime() + CUT_OFF_NOTICED.toNanos();
    return () -> {
      long to = System.nanoTime();
      ending.end();
      // Another fault may have stopped one of its nodes, which only a zone of three survives.
      if (to - from >= CUT_OFF_SERVES.toNanos() / 2 && zone.size() > 2) {
        cutOff.add(new CutOffZones.Window(zone.getFirst().zoneName(), from, to, ""));
      }
    };
  }

  /**
   * Restarts all nodes of a cut-off zone: they must start and serve with only the data on their
   * disks.
   */
  private Ending restartCutOff(List<NodeId> zone) throws IOException, InterruptedException {
    var name = zone.getFirst().zoneName();
    var ending = apply(partitions.around(zone));
    long from = System.nanoTime();
    var failure = "";
    try {
      for (var node : zone) {
        cluster.kill(node);
      }
      cluster.restart(zone);
      log.accept(
          "%s is cut off, and serves %.1f s after its nodes were killed"
              .formatted(name, (System.nanoTime() - from) / 1e9));
      from = System.nanoTime();
      Thread.sleep(CUT_OFF_SERVES);
    } catch (IOException failed) {
      failure = "cut off, its nodes do not start: " + failed.getMessage();
      log.accept(failure);
    }
    cutOff.add(new CutOffZones.Window(name, from, System.nanoTime(), failure));
    return ending;
  }

  /** Returns the periods in which cut-off zones had to serve, by {@link System#nanoTime}. */
  List<CutOffZones.Window> cutOffZones() {
    return List.copyOf(cutOff);
  }

  private static Ending apply(List<? extends Step> steps) throws IOException {
    return Steps.apply(steps)::undo;
  }

  private Ending fillDisk(NodeId node) throws IOException {
    var undo = cluster.disk(node, true).fill();
    return () -> {
      undo.undo();
      // A log whose flush failed accepts no entries until the node restarts, which it does by
      // itself.
      if (cluster.alive(node) && !healthy.await(SPACE_RECOVERY_MAX)) {
        log.accept(node + " has not recovered with free disk space and is restarted");
        cluster.terminate(node);
      }
      cluster.restart(node);
    };
  }

  private Ending losePower(List<NodeId> nodes) throws IOException, InterruptedException {
    new Operator(cluster).cutPower(nodes);
    return () -> cluster.restart(nodes);
  }

  private Ending losePowerAfterKill(Fault fault) throws IOException, InterruptedException {
    cluster.killAtFlush(fault.number("flush"));
    for (long start = 0; start < fault.number("starts"); start++) {
      cluster.startAndKillAtFlush(fault.number("start-flush") + start);
    }
    cluster.restart(fault.targets());
    Thread.sleep(fault.number("ms"));
    return losePower(fault.targets());
  }

  private Ending damage(Fault fault) throws IOException, InterruptedException {
    var node = target(fault);
    var stopped = Boolean.parseBoolean(fault.parameter("stopped"));
    if (stopped) {
      cluster.kill(node);
    }
    // A new node may have no file of the planned kind yet.
    var kinds = new ArrayList<>(ScheduleGenerator.FILES);
    kinds.addFirst(fault.parameter("file"));
    var damage = injector.damage(node, kinds, (int) fault.number("flips"), fault.number("seed"));
    damage.ifPresent(what -> log.accept(node + ": " + what));
    if (stopped) {
      startDamaged(node);
    }
    if (damage.isEmpty()) {
      throw new NotInjectedException("the node has no data yet");
    }
    return NOTHING;
  }

  /**
   * Restarts a node with damaged data. If it refuses to start, it is wiped, as its operator would
   * replace the disk.
   */
  private void startDamaged(NodeId node) throws IOException, InterruptedException {
    try {
      cluster.restart(node);
    } catch (IOException refused) {
      log.accept(
          node + " refuses to start with damaged data and is wiped: " + refused.getMessage());
      cluster.kill(node);
      cluster.wipeAndRejoin(node);
    }
  }

  /** Starts all nodes that are down, whatever the cause. */
  void startAll() throws IOException, InterruptedException {
    var down = cluster.nodesByZone().nodes().stream().filter(node -> !cluster.alive(node)).toList();
    if (!down.isEmpty()) {
      log.accept("starting nodes that are still down: " + down);
      cluster.restart(down);
    }
  }
}
