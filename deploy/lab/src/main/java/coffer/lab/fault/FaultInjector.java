package coffer.lab.fault;

import coffer.lab.cluster.BitRot;
import coffer.lab.cluster.DriveId;
import coffer.lab.cluster.LinkCondition;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.NodeKeeper;
import coffer.lab.cluster.NodeNetwork.Undo;
import coffer.lab.cluster.Operator;
import coffer.lab.cluster.RootClient;
import coffer.lab.cluster.Steps;
import coffer.lab.cluster.Steps.Step;
import coffer.lab.fault.NodeConditions.Condition;
import coffer.lab.gateway.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The injector of faults into a running cluster. Faults may overlap. Safe for several threads. */
public final class FaultInjector implements AutoCloseable {
  /** Enough that a scrub finds one, and few enough that most objects stay whole. */
  private static final int DAMAGED_BITS = 8;

  private final LocalCluster cluster;
  private final Traffic traffic;
  private final NodeKeeper keeper;
  private final NodeConditions conditions;
  private final KeyStates keys;
  private final Map<NodeId, Duration> clocks = new ConcurrentHashMap<>();

  /**
   * @param cluster whose nodes all run
   * @param traffic between clients and zones
   */
  public FaultInjector(LocalCluster cluster, Traffic traffic) {
    this(cluster, traffic, true);
  }

  private FaultInjector(LocalCluster cluster, Traffic traffic, boolean restarts) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.conditions = new NodeConditions(this::set);
    this.keeper = new NodeKeeper(cluster, this::announceConditions, restarts);
    this.keys = new KeyStates(root(cluster));
  }

  /**
   * Returns an injector for a cluster without a gateway, whose caller stops and starts nodes too: a
   * node that has ended stays down.
   */
  public static FaultInjector withoutRestarts(LocalCluster cluster) {
    return new FaultInjector(cluster, new Traffic(0), false);
  }

  /**
   * Begins a fault.
   *
   * @return ends it; empty if it is over
   * @throws IOException if it could not begin; nothing of it remains
   */
  public Optional<Undo> begin(Fault fault) throws IOException {
    return switch (fault) {
      case Fault.NodeKilled(var node) -> Optional.of(keeper.kill(node));
      case Fault.NodePaused(var node) -> Optional.of(keeper.pause(node));
      case Fault.NodeRestarted(var node) -> {
        keeper.restart(node);
        yield Optional.empty();
      }
      case Fault.ZoneDown(var zone) -> all(in(zone).stream().map(this::killing).toList());
      case Fault.ZoneCutOff(var zone) -> cut(zone, true);
      case Fault.ZoneOneWay(var zone) -> cut(zone, false);
      case Fault.ZoneLatency(var zone, var delay, var jitter) ->
          change(zone, LinkCondition.delayed(delay, jitter));
      case Fault.ZoneLoss(var zone, var share) ->
          change(zone, LinkCondition.losing(share.probability()));
      case Fault.ZoneBandwidth(var zone, var rate) ->
          change(zone, LinkCondition.limited(rate.bytesPerSecond()));
      case Fault.KeyServiceSlow(var delay) -> everywhere(new Condition.KeysDelay(delay.toMillis()));
      case Fault.KeyServiceDown() -> everywhere(new Condition.KeysDown());
      case Fault.KeyDisabled(var key) -> Optional.of(keys.disable(key));
      case Fault.KeyPendingDeletion(var key) -> Optional.of(keys.scheduleDeletion(key));
      case Fault.TargetDown(var webhook) -> unreachable("webhook", webhook);
      case Fault.SiteCutOff(var site) -> unreachable("site", site);
      case Fault.DiskSlow(var node, var delay) ->
          Optional.of(conditions.add(node, new Condition.FlushDelay(delay.toMillis())));
      case Fault.DiskFull(var node) -> Optional.of(conditions.add(node, new Condition.DiskFull()));
      case Fault.DiskDamaged(var node) -> damage(node, cluster.data(node));
      case Fault.DriveGone(var drive) -> Optional.of(cluster.drives().unplug(drive, true));
      case Fault.DriveLost(var drive) -> {
        cluster.drives().erase(drive);
        yield Optional.of(() -> new Operator(cluster).replace(drive));
      }
      case Fault.DriveSlow(var drive, var delay) ->
          Optional.of(
              conditions.add(
                  drive.node(), new Condition.DriveSlow(folder(drive), delay.toMillis())));
      case Fault.DriveHung(var drive) ->
          Optional.of(conditions.add(drive.node(), new Condition.DriveHung(folder(drive))));
      case Fault.DriveFull(var drive) ->
          Optional.of(conditions.add(drive.node(), new Condition.DriveFull(folder(drive))));
      case Fault.DriveDamaged(var drive) -> damage(drive, folder(drive).resolve("chunks"));
      case Fault.DrivesSwapped(var one, var other) -> {
        swap(one, other);
        yield Optional.of(() -> swap(one, other));
      }
      case Fault.ClockJump(var node, var offset) -> Optional.of(jump(node, offset));
      case Fault.OfRequests(var text, var rule) -> Optional.of(traffic.apply(text, rule)::close);
      case Fault.OfNextRequests(var each, var count) ->
          Optional.of(new SelfEnding(traffic.apply(each.text(), each.rule(), count)));
    };
  }

  private static RootClient root(LocalCluster cluster) {
    return new RootClient(cluster.endpoints(), cluster.credentials(), cluster.region());
  }

  private List<NodeId> in(ZoneName zone) {
    return nodes().stream().filter(node -> zone.includes(cluster.zoneOf(node))).toList();
  }

  private List<NodeId> nodes() {
    return cluster.nodesByZone().nodes();
  }

  private Step killing(NodeId node) {
    return () -> keeper.kill(node);
  }

  private Optional<Undo> cut(ZoneName zone, boolean bothWays) throws IOException {
    var steps = new ArrayList<Step>();
    for (var way : ways(zone)) {
      steps.add(() -> cluster.network().cut(way.from(), way.to()));
      if (bothWays) {
        steps.add(() -> cluster.network().cut(way.to(), way.from()));
      }
    }
    return all(steps);
  }

  private Optional<Undo> change(ZoneName zone, LinkCondition condition) throws IOException {
    var steps = new ArrayList<Step>();
    for (var way : ways(zone)) {
      steps.add(() -> cluster.network().change(way.from(), way.to(), condition));
      steps.add(() -> cluster.network().change(way.to(), way.from(), condition));
    }
    return all(steps);
  }

  private record Way(NodeId from, NodeId to) {}

  /** Returns each way out of the zone once; between all zones, one of both directions. */
  private List<Way> ways(ZoneName zone) {
    var ways = new ArrayList<Way>();
    for (var from : in(zone)) {
      for (var to : nodes()) {
        boolean counted = zone.includes(cluster.zoneOf(to)) && to.zone() < from.zone();
        if (to.zone() != from.zone() && !counted) {
          ways.add(new Way(from, to));
        }
      }
    }
    return ways;
  }

  private Optional<Undo> unreachable(String kind, String name) throws IOException {
    if (root(cluster).iam("GetTarget", Map.of("Kind", kind, "Name", name)).failed()) {
      throw new IOException("there is no " + kind + " " + name + "; see coffer target list");
    }
    return everywhere(new Condition.Unreachable(kind + "/" + name));
  }

  private Optional<Undo> everywhere(Condition condition) throws IOException {
    var steps = new ArrayList<Step>();
    for (var node : nodes()) {
      steps.add(() -> conditions.add(node, condition));
    }
    return all(steps);
  }

  private static Optional<Undo> all(List<? extends Step> steps) throws IOException {
    return Optional.of(Steps.apply(steps));
  }

  private Path folder(DriveId drive) {
    return cluster.drives().disk(drive).data().toAbsolutePath();
  }

  private void swap(DriveId one, DriveId other) throws IOException {
    var down = Steps.apply(List.of(killing(one.node()), killing(other.node())));
    try {
      cluster.drives().swap(one, other);
    } finally {
      down.undo();
    }
  }

  /**
   * @param owner the node or drive of the folder, for messages
   */
  private static Optional<Undo> damage(Object owner, Path folder) throws IOException {
    var damage =
        flip(folder, List.of("sst", "blob", "journal"), DAMAGED_BITS, System.nanoTime())
            .orElseThrow(
                () -> new IOException(owner + " has stored nothing that could be damaged"));
    System.out.println("lab: " + owner + ": " + damage);
    return Optional.empty();
  }

  /**
   * Flips bits in one of the node's files, of the first kind that it has.
   *
   * @param kinds of files, as {@link BitRot#flip} names them
   * @return a description; empty if the node has no such file
   */
  public Optional<String> damage(NodeId node, List<String> kinds, int bits, long seed)
      throws IOException {
    return flip(cluster.data(node), kinds, bits, seed);
  }

  private static Optional<String> flip(Path folder, List<String> kinds, int bits, long seed)
      throws IOException {
    for (var kind : kinds) {
      var damage = BitRot.flip(folder, kind, bits, seed);
      if (damage.isPresent()) {
        return damage;
      }
    }
    return Optional.empty();
  }

  private Undo jump(NodeId node, Duration offset) throws IOException {
    shift(node, offset);
    return () -> shift(node, offset.negated());
  }

  private synchronized void shift(NodeId node, Duration by) throws IOException {
    var offset = clocks.getOrDefault(node, Duration.ZERO).plus(by);
    cluster.setClock(node, offset);
    clocks.put(node, offset);
  }

  private void set(NodeId node, String json) throws IOException {
    cluster.controls().writeConditions(node, json);
    announceConditions(node);
  }

  /**
   * A node that does not listen yet reads them by itself, and a paused one is told when it goes on.
   */
  private void announceConditions(NodeId node) throws IOException {
    if (!takesSteps(node)) {
      return;
    }
    try {
      cluster.controls().ask(node, "follow-conditions", "");
    } catch (IOException failed) {
      if (takesSteps(node)) {
        throw failed;
      }
    }
  }

  private boolean takesSteps(NodeId node) {
    return keeper.responds(node) && cluster.controls().listens(node);
  }

  /** Starts no more nodes that have ended. */
  @Override
  public void close() {
    keeper.close();
  }
}
