package coffer.rig.fault;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The generator of fault schedules. The same seed, topology, kinds and length always result in the
 * same schedule, and all kinds occur before any is repeated. Parameters:
 *
 * <pre>
 *   *-leader      group      region, or zone/NAME
 *   isolate       clients    whether to cut off clients too (true, false)
 *   loss          permille   share of lost packets
 *   latency       ms, jitter delay of each outgoing packet, and its variation in ms
 *   slow-link     kbit       limit in kbit/s
 *   clock-jump    ms         offset, may be negative
 *   power-loss-after-kill
 *                 flush      flushes before the crash
 *                 starts     number of restarts that crash too
 *                 start-flush  flushes before the first of these crashes; one more for each other
 *                 ms         time under load before the power loss
 *   damage        file       sst, blob, journal, wal or raft
 *                 flips      number of flipped bits
 *                 stopped    whether the node is stopped before
 *                 seed       selects the bits
 *   part-*        part       raft, index, raft-and-index, chunks or root-key
 *   part-*, empty-mount, snapshot, data-folder-lost, new-addresses
 *                 killed     whether the node is stopped with SIGKILL, and not SIGTERM
 *   lose-*-quorum group      region, or zone/NAME
 *                 survivor   which of the first three voters survives, from 0
 *                 behind-ms  time for which it is cut off before the others are lost
 *                 returning  number of old members that come back
 *   drive*, recode, node-out
 *                 drive      its number, from 1
 *                 ms         how long it lasts
 *                 crash      none, kill or power: what interrupts the repair or conversion
 *                 seed       selects the rest
 *   can-fail      drive, ms  what misses writes first, and how long; 1 for the whole node
 *   snapshot      ms         least age of the snapshot
 *   data-folder-lost
 *                 returns    whether the old folder is started afterwards
 *   new-addresses seed       selects the order of the nodes
 *   overload*     connections  their number
 *   cpu-starved*  percent    share of the time in which a starved node runs
 *                 all        whether all nodes are starved
 *   overload*, cpu-starved*
 *                 ms         how long it lasts, and again as long after a kill
 *                 leader     whether the region's leader takes the place of the target
 * </pre>
 *
 * A schedule damages only one node, so that undetected damage on different replicas can never
 * affect the same data.
 */
public final class ScheduleGenerator {
  private static final Duration WARM_UP = Duration.ofSeconds(3);
  private static final long PAUSE_MS_MAX = 60_000;

  /** The faults of rounds last as long as those in a schedule of this length. */
  private static final Duration ROUND_LENGTH = Duration.ofMinutes(3);

  private static final long GAP_MS_MIN = 500;
  private static final long GAP_MS_MAX = 3000;

  /** One in this many faults begins during the previous one, if the topology survives both. */
  private static final int OVERLAP_ONE_IN = 3;

  static final List<String> FILES = List.of("sst", "blob", "journal", "wal", "raft");

  private final SplittableRandom random;
  private final Topology topology;
  private final SafetyRule rule;
  private final List<FaultKind> kinds;
  private final NodeId damaged;

  /** Limit of a fault's duration, so that a short schedule has time for several. */
  private final long longest;

  private ScheduleGenerator(long seed, Topology topology, List<FaultKind> kinds, Duration length) {
    this.random = new SplittableRandom(seed);
    this.topology = topology;
    this.rule = new SafetyRule(topology);
    this.kinds = kinds.stream().filter(kind -> rule.obstacle(kind).isEmpty()).sorted().toList();
    this.damaged = node();
    this.longest = Math.clamp(length.toMillis() / 10, 8000, PAUSE_MS_MAX);
  }

  /**
   * @param length of the schedule, within which all faults begin and end
   * @return the faults, ordered by start
   */
  public static List<Fault> generate(
      long seed, Topology topology, List<FaultKind> kinds, Duration length) {
    return new ScheduleGenerator(seed, topology, kinds, length).generate(length);
  }

  /**
   * Generates a schedule in which each kind has a number of turns, however long that takes.
   *
   * @return the faults, ordered by start
   */
  public static List<Fault> rounds(
      long seed, Topology topology, List<FaultKind> kinds, int rounds) {
    return new ScheduleGenerator(seed, topology, kinds, ROUND_LENGTH).rounds(rounds);
  }

  private List<Fault> rounds(int rounds) {
    var faults = new ArrayList<Fault>();
    var free = Duration.ZERO;
    for (int round = 0; round < rounds; round++) {
      for (var kind : shuffled(kinds)) {
        var drawn = draw(kind, free);
        var fault = faults.isEmpty() ? drawn : earlier(faults, drawn);
        faults.add(fault);
        // The run waits until the cluster has healed, so that no time need be planned for that.
        var over =
            kind.after() == FaultKind.After.HEALS ? fault.end() : SafetyRule.recoveredAt(fault);
        free = latest(free, over.plusMillis(between(GAP_MS_MIN, GAP_MS_MAX)));
      }
    }
    faults.sort(Comparator.comparing(Fault::start));
    return List.copyOf(faults);
  }

  private List<Fault> generate(Duration length) {
    var faults = new ArrayList<Fault>();
    var bag = new ArrayList<FaultKind>();
    var free = WARM_UP;
    while (free.compareTo(length) < 0 && !kinds.isEmpty()) {
      if (bag.isEmpty()) {
        bag.addAll(shuffled(kinds));
      }
      var drawn = draw(bag.removeLast(), free);
      var fault = faults.isEmpty() ? drawn : earlier(faults, drawn);
      if (fault.end().compareTo(length) <= 0) {
        faults.add(fault);
      }
      // Faults that would end too late are skipped; shorter kinds may still fit.
      free =
          latest(free, SafetyRule.recoveredAt(fault).plusMillis(between(GAP_MS_MIN, GAP_MS_MAX)));
    }
    faults.sort(Comparator.comparing(Fault::start));
    return List.copyOf(faults);
  }

  private static Duration latest(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /** Lets some faults begin during the previous one, if the topology survives both. */
  private Fault earlier(List<Fault> faults, Fault drawn) {
    var last = faults.getLast();
    if (random.nextInt(OVERLAP_ONE_IN) != 0) {
      return drawn;
    }
    var within = last.start().plusMillis(between(0, last.duration().toMillis()));
    var moved =
        new Fault(drawn.kind(), drawn.targets(), within, drawn.duration(), drawn.parameters());
    return rule.permits(faults, moved) ? moved : drawn;
  }

  private List<FaultKind> shuffled(List<FaultKind> all) {
    var mixed = new ArrayList<>(all);
    for (int last = mixed.size() - 1; last > 0; last--) {
      java.util.Collections.swap(mixed, last, random.nextInt(last + 1));
    }
    return mixed;
  }

  private Fault draw(FaultKind kind, Duration start) {
    return new Fault(kind, targets(kind), start, duration(kind), parameters(kind));
  }

  private List<NodeId> targets(FaultKind kind) {
    if (kind == FaultKind.DAMAGE) {
      return List.of(damaged);
    }
    return switch (kind.reach()) {
      case NOBODY, ANY_NODE, QUORUM -> List.of();
      case NODE -> List.of(node());
      case PAIR -> pair();
      case ZONE -> topology.in(1 + random.nextInt(topology.zones()));
      case ALL -> topology.nodes();
    };
  }

  private NodeId node() {
    return topology.nodes().get(random.nextInt(topology.nodes().size()));
  }

  private List<NodeId> pair() {
    var first = node();
    var others = topology.nodes().stream().filter(node -> !node.equals(first)).toList();
    return List.of(first, others.get(random.nextInt(others.size())));
  }

  private Duration duration(FaultKind kind) {
    return Duration.ofMillis(
        switch (kind) {
          case KILL, KILL_LEADER, POWER_LOSS -> between(100, 5000);
          case KILL_ZONE -> between(1000, 10_000);
          // Mostly a few seconds, sometimes longer than all leases and failure detector timeouts.
          case PAUSE, PAUSE_LEADER ->
              random.nextInt(4) == 0 ? between(8000, longest) : between(1000, 8000);
          case RESTART,
              ROLLING_RESTART,
              WIPE,
              RESTART_CUT_ZONE,
              DAMAGE,
              KILL_ALL,
              POWER_LOSS_ALL,
              POWER_LOSS_AFTER_KILL,
              PART_MISSING,
              PART_EMPTY,
              PART_OLDER,
              PART_FOREIGN,
              EMPTY_MOUNT,
              LOSE_REGION_QUORUM,
              LOSE_ZONE_QUORUM,
              DRIVE_GONE,
              DRIVE_LOST,
              DRIVE_HUNG,
              DRIVE_FULL,
              DRIVE_DAMAGED,
              DRIVES_SWAPPED,
              RECODE,
              NODE_OUT,
              CAN_FAIL,
              SNAPSHOT,
              CLONE,
              DATA_FOLDER_LOST,
              NEW_ADDRESSES,
              OVERLOAD,
              OVERLOAD_KILL,
              CPU_STARVED,
              CPU_STARVED_KILL,
              MOVE_INDEX ->
              0;
          case ISOLATE, ISOLATE_LEADER, ISOLATE_ZONE, CUT_PAIR, CUT_ONE_WAY ->
              between(1000, 15_000);
          case LOSS, LATENCY, SLOW_LINK, CUT_CLIENTS -> between(2000, 12_000);
          case DISK_FULL -> between(2000, 8000);
          case CLOCK_JUMP -> between(2000, 10_000);
          case KMS_DISABLE -> between(6000, 12_000);
        });
  }

  private Map<String, String> parameters(FaultKind kind) {
    return switch (kind) {
      case KILL_LEADER, PAUSE_LEADER, ISOLATE_LEADER -> Map.of("group", group());
      case ISOLATE -> Map.of("clients", truthValue());
      case LOSS -> Map.of("permille", Long.toString(between(10, 300)));
      case LATENCY -> Map.of("ms", number(2, 250), "jitter", number(0, 50));
      case SLOW_LINK -> Map.of("kbit", number(500, 8000));
      case CLOCK_JUMP -> Map.of("ms", number(-20_000, 20_000));
      case DAMAGE ->
          Map.of(
              "file",
              oneOf(FILES),
              "flips",
              number(1, 8),
              "stopped",
              truthValue(),
              "seed",
              Integer.toUnsignedString(random.nextInt()));
      case POWER_LOSS_AFTER_KILL ->
          Map.of(
              "flush",
              number(0, 60),
              "starts",
              number(0, 2),
              "start-flush",
              number(0, 25),
              "ms",
              number(200, 3000));
      case PART_MISSING, PART_EMPTY, PART_OLDER, PART_FOREIGN ->
          Map.of("part", oneOf(Part.hitBy(kind)).word(), "killed", truthValue());
      case EMPTY_MOUNT -> Map.of("killed", truthValue());
      case DRIVE_GONE,
          DRIVE_LOST,
          DRIVE_HUNG,
          DRIVE_FULL,
          DRIVE_DAMAGED,
          DRIVES_SWAPPED,
          RECODE,
          NODE_OUT ->
          ofDrives(kind);
      case CAN_FAIL ->
          Map.of(
              "drive",
              number(topology.isStandalone() ? 2 : 1, topology.drives()),
              "ms",
              number(1000, 10_000));
      case SNAPSHOT -> Map.of("killed", truthValue(), "ms", number(1000, 15_000));
      case DATA_FOLDER_LOST -> Map.of("killed", truthValue(), "returns", truthValue());
      case NEW_ADDRESSES -> Map.of("killed", truthValue(), "seed", number(0, Integer.MAX_VALUE));
      case OVERLOAD, OVERLOAD_KILL ->
          Map.of(
              "connections",
              number(200, 400),
              "ms",
              number(15_000, 30_000),
              "leader",
              truthValue());
      case CPU_STARVED, CPU_STARVED_KILL ->
          Map.of(
              "percent",
              number(15, 35),
              "all",
              truthValue(),
              "ms",
              number(20_000, 40_000),
              "leader",
              truthValue());
      case LOSE_REGION_QUORUM -> quorumLoss("region");
      case LOSE_ZONE_QUORUM -> quorumLoss("zone/" + oneOf(topology.zoneNames()));
      case KILL,
          KILL_ZONE,
          MOVE_INDEX,
          PAUSE,
          RESTART,
          ROLLING_RESTART,
          WIPE,
          ISOLATE_ZONE,
          RESTART_CUT_ZONE,
          CUT_PAIR,
          CUT_ONE_WAY,
          CUT_CLIENTS,
          DISK_FULL,
          POWER_LOSS,
          KMS_DISABLE,
          KILL_ALL,
          POWER_LOSS_ALL,
          CLONE ->
          Map.of();
    };
  }

  private Map<String, String> ofDrives(FaultKind kind) {
    // Only a standalone node has mirrors of its data folder.
    boolean any =
        topology.isStandalone() && kind != FaultKind.DRIVE_DAMAGED && kind != FaultKind.DRIVE_FULL;
    return Map.of(
        "drive", number(any ? 1 : Math.min(2, topology.drives()), topology.drives()),
        "ms", number(8000, 20_000),
        "crash", oneOf(List.of("none", "kill", "power")),
        "seed", number(0, Integer.MAX_VALUE));
  }

  private Map<String, String> quorumLoss(String group) {
    var behind = random.nextBoolean() ? "0" : number(500, 5000);
    return Map.of(
        "group", group, "survivor", number(0, 2), "behind-ms", behind, "returning", number(1, 2));
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private String truthValue() {
    return Boolean.toString(random.nextBoolean());
  }

  private String group() {
    var zone = random.nextInt(topology.zones() + 1);
    return zone == 0 ? "region" : "zone/" + topology.zoneNames().get(zone - 1);
  }

  private String number(long least, long most) {
    return Long.toString(between(least, most));
  }

  private long between(long least, long most) {
    return random.nextLong(least, most + 1);
  }
}
