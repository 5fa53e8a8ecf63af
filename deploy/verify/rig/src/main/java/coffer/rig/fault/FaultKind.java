package coffer.rig.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of faults. On the command line, their names are in lower case with hyphens. */
public enum FaultKind {
  /** A node is killed, and later restarted. */
  KILL(Reach.NODE, After.RESTARTS),
  /** The leader of a group is killed, and later restarted. */
  KILL_LEADER(Reach.ANY_NODE, After.RESTARTS),
  /** All nodes of a zone are killed, and later restarted. */
  KILL_ZONE(Reach.ZONE, After.RESTARTS),
  /** A node is paused with SIGSTOP, and later resumed. */
  PAUSE(Reach.NODE, After.RESUMES),
  /** The leader of a group is paused, and later resumed. */
  PAUSE_LEADER(Reach.ANY_NODE, After.RESUMES),
  /** A node is stopped with SIGTERM and restarted. */
  RESTART(Reach.NODE, After.RESTARTS),
  /** All nodes are restarted one by one, each when the cluster is healthy again. */
  ROLLING_RESTART(Reach.ANY_NODE, After.HEALS),
  /** A node is killed, loses its data and joins again. */
  WIPE(Reach.NODE, After.HEALS),
  /** A node is cut off from all others. */
  ISOLATE(Reach.NODE, After.RESUMES),
  /** The leader of a group is cut off from all others, but not from clients. */
  ISOLATE_LEADER(Reach.ANY_NODE, After.RESUMES),
  /** A zone is cut off from the others. */
  ISOLATE_ZONE(Reach.ZONE, After.RESUMES),
  /** A zone is cut off from the others, and all its nodes are killed and restarted meanwhile. */
  RESTART_CUT_ZONE(Reach.ZONE, After.HEALS),
  /** The link between two nodes is cut. */
  CUT_PAIR(Reach.PAIR, After.RESUMES),
  /** The link from one node to another is cut, in this direction only. */
  CUT_ONE_WAY(Reach.PAIR, After.RESUMES),
  /** A node loses packets at random. */
  LOSS(Reach.NODE, After.RESUMES),
  /** A node's outgoing packets are delayed. */
  LATENCY(Reach.NODE, After.RESUMES),
  /** A node's outgoing traffic is limited to a rate. */
  SLOW_LINK(Reach.NODE, After.RESUMES),
  /** A node is cut off from clients, but not from other nodes. */
  CUT_CLIENTS(Reach.NODE, After.RESUMES),
  /** A node's disk is full. */
  DISK_FULL(Reach.NODE, After.RESTARTS),
  /** A node loses power: its process ends, and its disk loses data that was not synced. */
  POWER_LOSS(Reach.NODE, After.RESTARTS),
  /** Bits flip in a file of one node. */
  DAMAGE(Reach.NODE, After.HEALS),
  /** A node's clock jumps, and later jumps back. */
  CLOCK_JUMP(Reach.NODE, After.RESUMES),
  /** A KMS key is disabled, and later enabled. */
  KMS_DISABLE(Reach.NOBODY, After.RESUMES),
  /**
   * All nodes are killed at once. No cluster survives this without a pause, so that it must be
   * requested explicitly.
   */
  KILL_ALL(Reach.ALL, After.HEALS),
  /** All nodes lose power at once. Must be requested explicitly. */
  POWER_LOSS_ALL(Reach.ALL, After.HEALS),
  /**
   * All nodes crash between a write and its flush, restart, possibly crash again during the start,
   * acknowledge writes on top of the recovered data, and lose power. Must be requested explicitly.
   */
  POWER_LOSS_AFTER_KILL(Reach.ALL, After.HEALS),
  /** A node starts without a part of its data folder. */
  PART_MISSING(Reach.NODE, After.HEALS),
  /** A node starts with an empty folder or file in place of a part. */
  PART_EMPTY(Reach.NODE, After.HEALS),
  /** A node starts with an older copy of a part. */
  PART_OLDER(Reach.NODE, After.HEALS),
  /** A node starts with a part of another store. */
  PART_FOREIGN(Reach.NODE, After.HEALS),
  /** A node starts with {@code --cluster-id} on an empty data folder. */
  EMPTY_MOUNT(Reach.NODE, After.HEALS),
  /** Most voters of the region are lost for good, and the quorum is recovered. */
  LOSE_REGION_QUORUM(Reach.QUORUM, After.HEALS),
  /** Most voters of a zone are lost for good, and the quorum is recovered. */
  LOSE_ZONE_QUORUM(Reach.QUORUM, After.HEALS),
  /** A drive's folder vanishes, or an empty one takes its place, and later returns. */
  DRIVE_GONE(Reach.NODE, After.HEALS),
  /** A drive loses all it has and is replaced; the rebuild may be interrupted. */
  DRIVE_LOST(Reach.NODE, After.HEALS),
  /** All writes to a drive wait. */
  DRIVE_HUNG(Reach.NODE, After.HEALS),
  /** A drive is full. */
  DRIVE_FULL(Reach.NODE, After.HEALS),
  /** Bits flip in a file of a drive. */
  DRIVE_DAMAGED(Reach.NODE, After.HEALS),
  /** Two nodes start with a drive of each other. */
  DRIVES_SWAPPED(Reach.PAIR, After.HEALS),
  /** The erasure code changes, and changes back; the conversions may be interrupted. */
  RECODE(Reach.NODE, After.HEALS),
  /**
   * A node stays away until its data moves to the others, and returns. Must be requested
   * explicitly.
   */
  NODE_OUT(Reach.PAIR, After.HEALS),
  /** As much fails as the status says can fail; also after each other fault that needs repair. */
  CAN_FAIL(Reach.NODE, After.HEALS),
  /** All drives of a node go back to a snapshot. */
  SNAPSHOT(Reach.NODE, After.HEALS),
  /** A copy of a running node starts at another address. */
  CLONE(Reach.NODE, After.HEALS),
  /** A node loses its data folder, and its replacement adopts the other drives. */
  DATA_FOLDER_LOST(Reach.NODE, After.HEALS),
  /** All nodes stop, and start at new addresses. */
  NEW_ADDRESSES(Reach.ALL, After.HEALS),
  /** Hundreds of further connections send small and large requests. */
  OVERLOAD(Reach.NODE, After.HEALS),
  /** A node is killed and restarted during an overload. */
  OVERLOAD_KILL(Reach.NODE, After.HEALS),
  /** One node or all get a small share of the CPU. */
  CPU_STARVED(Reach.NODE, After.HEALS),
  /** A node is killed and restarted while another or all are starved. */
  CPU_STARVED_KILL(Reach.NODE, After.HEALS),
  /** The leader of the index nodes gives its role to a node without it. */
  MOVE_INDEX(Reach.NODE, After.HEALS);

  /** The nodes that a fault makes unavailable. */
  public enum Reach {
    NOBODY,
    NODE,
    /** One node at a time, chosen when the fault begins. */
    ANY_NODE,
    /** Two nodes, of which the cluster can do without the first. */
    PAIR,
    ZONE,
    ALL,
    /** A majority of the voters of a group, chosen when the fault begins. */
    QUORUM
  }

  /** The recovery after which the targets count as available again. */
  public enum After {
    RESUMES,
    RESTARTS,
    /** No other fault may begin until no replicas are missing. */
    HEALS
  }

  private final Reach reach;
  private final After after;

  FaultKind(Reach reach, After after) {
    this.reach = reach;
    this.after = after;
  }

  public Reach reach() {
    return reach;
  }

  public After after() {
    return after;
  }

  /**
   * Whether it needs an operator to end, or is {@link #isOnlyByName}. Such kinds must be requested
   * explicitly.
   */
  public boolean isAccident() {
    return switch (this) {
      case PART_MISSING, PART_EMPTY, PART_OLDER, PART_FOREIGN, EMPTY_MOUNT, NODE_OUT -> true;
      default -> reach == Reach.QUORUM || isOnlyByName();
    };
  }

  /** Whether even a soak has it only if it is named, so that each seed keeps its trial. */
  public boolean isOnlyByName() {
    return compareTo(CAN_FAIL) >= 0;
  }

  /** Whether every acknowledged write must survive it. */
  public boolean keepsAllWrites() {
    return reach != Reach.QUORUM;
  }

  /** Whether it needs nodes with several drives. */
  public boolean needsDrives() {
    return (compareTo(DRIVE_GONE) >= 0 && compareTo(RECODE) <= 0) || this == DATA_FOLDER_LOST;
  }

  /** Whether it needs disk images, or can do more with them. */
  public boolean usesImages() {
    return switch (this) {
      case DISK_FULL,
          POWER_LOSS,
          POWER_LOSS_ALL,
          POWER_LOSS_AFTER_KILL,
          DRIVE_HUNG,
          DRIVE_FULL,
          DRIVE_LOST,
          RECODE,
          NODE_OUT ->
          true;
      default -> false;
    };
  }

  /**
   * Whether one run may have both kinds. Damage may go unnoticed for long, and the only survivor of
   * a lost quorum may be the node that has it.
   */
  public boolean goesWith(FaultKind other) {
    return !spoils(other) && !other.spoils(this);
  }

  private boolean spoils(FaultKind other) {
    return switch (this) {
      case DAMAGE -> other.reach == Reach.QUORUM || other == CAN_FAIL;
      // Its objects cannot be read, whatever else has failed.
      case KMS_DISABLE -> other == CAN_FAIL;
      default -> false;
    };
  }

  /** Returns the name on the command line, for example {@code kill-leader}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * @param words {@code all}, {@code none}, or names of kinds
   * @throws IllegalArgumentException for an unknown kind
   */
  public static List<FaultKind> of(List<String> words) {
    if (words.equals(List.of("all"))) {
      return Arrays.stream(values())
          .filter(kind -> kind.reach != Reach.ALL && !kind.isAccident())
          .toList();
    }
    if (words.equals(List.of("none"))) {
      return List.of();
    }
    return words.stream().map(FaultKind::of).distinct().toList();
  }

  private static FaultKind of(String word) {
    Optional<FaultKind> found =
        Arrays.stream(values()).filter(kind -> kind.word().equals(word)).findFirst();
    return found.orElseThrow(
        () ->
            new IllegalArgumentException(
                "unknown kind of fault: "
                    + word
                    + "; known kinds: "
                    + String.join(" ", Arrays.stream(values()).map(FaultKind::word).toList())));
  }
}
