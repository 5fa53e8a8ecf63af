package coffer.node.cluster.status;

import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.index.IndexNode.Replica;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.runtime.clock.ClockReading;
import coffer.node.storage.drive.DriveStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The source of this node's report to the others. */
public final class ClusterStatusSource {
  /** The path of the question. */
  public static final String PATH = "/status";

  private final Members members;
  private final Supplier<List<Replica>> replicas;
  private final Supplier<Copies> copies;
  private final Supplier<ClockReading> clock;
  private final IntSupplier zoneMembers;
  private final BooleanSupplier sealLost;
  private final Supplier<List<DriveStatus>> drives;

  /**
   * The state of this node's blobs; see {@link NodeStatus}.
   *
   * @param compared whether all were compared with the index since the start
   * @param scrubbedAt in ms since 1970
   */
  public record Copies(
      long missing, long healed, long unmoved, boolean compared, long scrubbedAt) {}

  public ClusterStatusSource(
      Members members,
      Supplier<List<Replica>> replicas,
      Supplier<Copies> copies,
      Supplier<ClockReading> clock,
      IntSupplier zoneMembers,
      BooleanSupplier sealLost,
      Supplier<List<DriveStatus>> drives) {
    this.members = members;
    this.replicas = replicas;
    this.copies = copies;
    this.clock = clock;
    this.zoneMembers = zoneMembers;
    this.sealLost = sealLost;
    this.drives = drives;
  }

  /**
   * This node's report, with the parts that its health adds. May wait for locks.
   *
   * @param found taken first, so that a comparison is never reported with a newer layout than its
   *     own
   */
  public NodeStatus own(
      Findings found,
      Background background,
      LevelStatus level,
      Set<String> unheard,
      Optional<OverloadReport> overload) {
    var now = copies.get();
    var disks = drives.get();
    return new NodeStatus(
        members.self().nodeId(),
        now.missing(),
        now.healed(),
        now.unmoved(),
        now.compared(),
        now.scrubbedAt(),
        replicas.get().stream().map(this::group).toList(),
        clock.get(),
        zoneMembers.getAsInt(),
        sealLost.getAsBoolean(),
        DiskRoom.of(disks),
        found,
        background,
        level,
        disks.stream().map(DriveReport::of).toList(),
        unheard.stream().sorted().toList(),
        overload.orElse(null));
  }

  private Group group(Replica replica) {
    var log = replica.log();
    var now = log.members();
    var doubts = log.doubts();
    return new Group(
        replica.group(),
        log.leader().map(this::nodeId).orElse(""),
        replica.rows().applied().index(),
        now.voters().stream()
            .map(LogPeer::id)
            .map(id -> doubts.concern(id) ? id : nodeId(id))
            .toList(),
        now.listeners().stream().map(LogPeer::id).map(this::nodeId).toList(),
        doubts.diverged().stream().map(this::nodeId).sorted().toList(),
        doubts.rolledBack().stream().map(this::nodeId).sorted().toList());
  }

  private String nodeId(String raftPeer) {
    return members.byRaftPeer(raftPeer).map(Member::nodeId).orElse(raftPeer);
  }
}
