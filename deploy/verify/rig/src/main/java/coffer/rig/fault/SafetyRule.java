package coffer.rig.fault;

import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind.Reach;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The limit of simultaneous faults that a topology survives, and so that a schedule may inject: one
 * node of a zone or, with three zones or more, one zone. Nodes of two zones are never affected
 * together, since they may hold a majority of the voters, or two of the replicas that are spread
 * over three zones. A fault counts until its targets have had time to recover.
 *
 * <p>Kinds that reach {@link Reach#ALL} nodes or a {@link Reach#QUORUM} break this rule on purpose
 * and are injected alone.
 */
final class SafetyRule {
  private static final int ZONES_TO_LOSE_ONE = 3;
  private static final int VOTERS = 3;
  private static final int VOTERS_MAX = 5;
  private static final int DRIVES_MIN = 3;

  private final Topology topology;

  SafetyRule(Topology topology) {
    this.topology = topology;
  }

  /** Returns the reason why the topology does not survive faults of a kind; empty if it does. */
  Optional<String> obstacle(FaultKind kind) {
    if (kind.needsDrives() && topology.drives() < DRIVES_MIN) {
      return Optional.of("needs three drives in a node");
    }
    if (kind == FaultKind.NODE_OUT) {
      return topology.nodesPerZone() > VOTERS
          ? Optional.empty()
          : Optional.of("needs four nodes in a zone");
    }
    if ((kind == FaultKind.SNAPSHOT || kind == FaultKind.DATA_FOLDER_LOST)
        && topology.nodesPerZone() < VOTERS) {
      return Optional.of("needs three nodes in a zone");
    }
    if (kind == FaultKind.MOVE_INDEX && topology.nodes().size() <= VOTERS) {
      return Optional.of("needs four nodes");
    }
    if (kind == FaultKind.CAN_FAIL) {
      return hasRedundancy()
          ? Optional.empty()
          : Optional.of("needs three zones, three nodes in a zone, or one node with three drives");
    }
    if (kind.isAccident() && !kind.isOnlyByName() && topology.drives() > 1) {
      return Optional.of("needs nodes with one drive");
    }
    if (topology.isStandalone()) {
      switch (kind) {
        case KILL_LEADER,
            PAUSE_LEADER,
            ISOLATE_LEADER,
            ROLLING_RESTART,
            WIPE,
            ISOLATE,
            CUT_PAIR,
            CUT_ONE_WAY,
            DAMAGE,
            DRIVES_SWAPPED,
            NODE_OUT,
            SNAPSHOT,
            CLONE,
            DATA_FOLDER_LOST,
            NEW_ADDRESSES,
            MOVE_INDEX,
            LOSE_REGION_QUORUM,
            LOSE_ZONE_QUORUM -> {
          return Optional.of("needs more nodes");
        }
        case KILL_ZONE, ISOLATE_ZONE, RESTART_CUT_ZONE -> {
          return Optional.of("needs three zones");
        }
        case KILL,
            PAUSE,
            RESTART,
            LOSS,
            LATENCY,
            SLOW_LINK,
            CUT_CLIENTS,
            DISK_FULL,
            POWER_LOSS,
            CLOCK_JUMP,
            KMS_DISABLE,
            KILL_ALL,
            POWER_LOSS_ALL,
            POWER_LOSS_AFTER_KILL,
            PART_MISSING,
            PART_EMPTY,
            PART_OLDER,
            PART_FOREIGN,
            EMPTY_MOUNT,
            DRIVE_GONE,
            DRIVE_LOST,
            DRIVE_HUNG,
            DRIVE_FULL,
            DRIVE_DAMAGED,
            RECODE,
            CAN_FAIL,
            OVERLOAD,
            OVERLOAD_KILL,
            CPU_STARVED,
            CPU_STARVED_KILL -> {
          return Optional.empty();
        }
      }
    }
    if (kind.reach() == Reach.ZONE && topology.zones() < ZONES_TO_LOSE_ONE) {
      return Optional.of("needs three zones");
    }
    if (kind == FaultKind.LOSE_REGION_QUORUM && topology.nodes().size() < VOTERS) {
      return Optional.of("needs three nodes");
    }
    if (kind == FaultKind.LOSE_ZONE_QUORUM && topology.nodesPerZone() < VOTERS) {
      return Optional.of("needs three nodes in a zone");
    }
    if (losesThreeHolders(kind)) {
      return Optional.of("would lose blobs with three of five voters");
    }
    if (kind.isAccident() && topology.nodesPerZone() == 2) {
      return Optional.of("needs zones of one node, or with a quorum without one");
    }
    return topology.nodesPerZone() == 1 && (kind == FaultKind.WIPE || kind == FaultKind.DAMAGE)
        ? Optional.of("needs a second replica of a zone's directory buckets")
        : Optional.empty();
  }

  /** Blobs survive three nodes only if a whole zone of three, with a third of each, is spared. */
  private boolean losesThreeHolders(FaultKind kind) {
    return kind == FaultKind.LOSE_ZONE_QUORUM
        ? topology.nodesPerZone() >= VOTERS_MAX
        : kind == FaultKind.LOSE_REGION_QUORUM
            && topology.nodes().size() >= VOTERS_MAX
            && (topology.zones() != ZONES_TO_LOSE_ONE || topology.nodesPerZone() < VOTERS);
  }

  private boolean hasRedundancy() {
    return topology.isStandalone()
        ? topology.drives() >= DRIVES_MIN
        : topology.zones() >= ZONES_TO_LOSE_ONE || topology.nodesPerZone() >= VOTERS;
  }

  /**
   * Returns the assumed recovery time of a fault's targets. Before a fault that must be alone, the
   * run waits until they have really recovered.
   */
  static Duration recovery(FaultKind kind) {
    return switch (kind.after()) {
      case RESUMES -> Duration.ofSeconds(2);
      case RESTARTS -> Duration.ofSeconds(5);
      case HEALS -> Duration.ofSeconds(8);
    };
  }

  /** Whether the topology survives the added fault together with the others. */
  boolean permits(List<Fault> others, Fault added) {
    if (obstacle(added.kind()).isPresent()) {
      return false;
    }
    var together = others.stream().filter(other -> overlap(other, added)).toList();
    if (together.stream().anyMatch(other -> losesQuorum(other) || losesQuorum(added))) {
      // Not even a key may be disabled meanwhile: a recovery could take that back.
      return false;
    }
    if (together.stream().anyMatch(other -> leavesNoProcessFor(other, added))) {
      return false;
    }
    if (added.kind() == FaultKind.KMS_DISABLE
        && together.stream().anyMatch(this::takesTheOnlyNode)) {
      // DisableKey would find nobody, and its retries would hold up the end of the other fault.
      return false;
    }
    if (together.isEmpty() || added.kind().reach() == Reach.NOBODY) {
      // A key cannot be disabled twice.
      return together.stream().noneMatch(other -> other.kind() == added.kind());
    }
    var harmful = together.stream().filter(other -> other.kind().reach() != Reach.NOBODY).toList();
    if (harmful.stream().anyMatch(other -> other.kind() == added.kind() || alone(other))
        || (!harmful.isEmpty() && alone(added))) {
      return false;
    }
    var unavailable = new HashSet<NodeId>(unavailable(added));
    harmful.forEach(other -> unavailable.addAll(unavailable(other)));
    return survives(unavailable, harmful, added);
  }

  /** A node that is down can be neither paused nor stopped. */
  private static boolean leavesNoProcessFor(Fault other, Fault added) {
    return Set.of(FaultKind.PAUSE, FaultKind.RESTART).contains(added.kind())
        && Set.of(FaultKind.KILL, FaultKind.KILL_ZONE, FaultKind.POWER_LOSS).contains(other.kind());
  }

  private boolean takesTheOnlyNode(Fault fault) {
    return topology.isStandalone()
        && !Set.of(FaultKind.LOSS, FaultKind.LATENCY, FaultKind.SLOW_LINK, FaultKind.CLOCK_JUMP)
            .contains(fault.kind());
  }

  private boolean survives(Set<NodeId> unavailable, List<Fault> harmful, Fault added) {
    if (unavailable.size() <= 1) {
      return true;
    }
    var zoneIsLost =
        added.kind().reach() == Reach.ZONE
            || harmful.stream().anyMatch(other -> other.kind().reach() == Reach.ZONE);
    var zones = unavailable.stream().map(NodeId::zone).distinct().count();
    return zoneIsLost && zones == 1 && topology.zones() >= ZONES_TO_LOSE_ONE;
  }

  /** Returns the nodes that the fault makes unavailable; for a cut link, its first node. */
  static Set<NodeId> unavailable(Fault fault) {
    return switch (fault.kind().reach()) {
      case NOBODY, ANY_NODE, QUORUM -> Set.of();
      case PAIR -> Set.of(fault.targets().getFirst());
      case NODE, ZONE, ALL -> Set.copyOf(fault.targets());
    };
  }

  private static boolean losesQuorum(Fault fault) {
    return fault.kind().reach() == Reach.QUORUM;
  }

  private static boolean alone(Fault fault) {
    return fault.kind().after() == FaultKind.After.HEALS
        || fault.kind().reach() == Reach.ANY_NODE
        || fault.kind().reach() == Reach.ALL;
  }

  private static boolean overlap(Fault one, Fault other) {
    return one.start().compareTo(recoveredAt(other)) < 0
        && other.start().compareTo(recoveredAt(one)) < 0;
  }

  /** Returns the time at which the targets have recovered. */
  static Duration recoveredAt(Fault fault) {
    return fault.end().plus(recovery(fault.kind()));
  }
}
