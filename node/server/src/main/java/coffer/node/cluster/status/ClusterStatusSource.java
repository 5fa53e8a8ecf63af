package coffer.node.cluster.status;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.index.IndexNode;
import coffer.node.index.IndexNode.Replica;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.storage.drive.Drives;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The source of this node's report. */
public final class ClusterStatusSource {

  private final Members members;
  private final IndexNode index;
  private final Drives drives;
  private final NodeClock time;
  private final RootKeySource rootKey;
  private volatile boolean simulated;

  /**
   * The state of this node's blobs; see {@link NodeStatus}.
   *
   * @param compared whether all were compared with the index since the start
   * @param scrubbedAt in ms since 1970
   */
  public record Copies(
      long missing, long healed, long unmoved, boolean compared, long scrubbedAt) {}

  public ClusterStatusSource(
      Members members, IndexNode index, Drives drives, NodeClock time, RootKeySource rootKey) {
    this.members = members;
    this.index = index;
    this.drives = drives;
    this.time = time;
    this.rootKey = rootKey;
  }

  /** Applies the setting {@code simulated-zones}: the reports then name no machine. */
  public void simulateZones(boolean declared) {
    simulated = declared;
  }

  /**
   * This node's report, with the parts that its health adds. May wait for locks.
   *
   * @param found taken before the copies, so that a comparison is never reported with a newer
   *     layout than its own
   */
  public NodeStatus own(
      Findings found,
      Copies now,
      Background background,
      @Nullable Integer zoneMembers,
      Set<String> unheard,
      Optional<OverloadReport> overload,
      @Nullable PeerView peerView) {
    var disks = drives.status();
    // Containers share the id of a boot, and machines that were cloned from one image do not.
    var machine = simulated ? Optional.<String>empty() : Optional.of(Long.toString(time.boot()));
    var crowding = drives.piecesOfOneBlob();
    return new NodeStatus(
        members.self().nodeId(),
        now.missing(),
        now.healed(),
        now.unmoved(),
        now.compared(),
        now.scrubbedAt(),
        index.replicas().stream().map(this::group).toList(),
        time.reading(),
        zoneMembers,
        rootKey.isLost(),
        DiskRoom.of(disks),
        found,
        background,
        LevelStatus.of(index.level()),
        disks.stream()
            .map(drive -> DriveReport.of(drive, crowding.getOrDefault(drive.id(), 1), machine))
            .toList(),
        unheard.stream().sorted().toList(),
        overload.orElse(null),
        peerView);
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
