package coffer.node.cluster.health;

import coffer.node.cluster.report.DiskRoom;
import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.cluster.report.NodeFindings;
import coffer.node.cluster.report.NodeReport;
import coffer.node.cluster.report.NodeReport.Group;
import coffer.node.cluster.report.PeerView;
import coffer.node.index.IndexNode;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts this node's report together: the parts that its health has found, and the state of its
 * replicas, drives and clock.
 *
 * @param members under the names that the status shows
 */
record ReportAssembly(NodeHealth.Parts parts, Members members, LocalHealth local) {
  /**
   * The state of this node's pieces; see {@link NodeReport}.
   *
   * @param compared whether all were compared with the index since the start
   * @param scrubbedAt in ms since 1970
   */
  record PieceCounts(long missing, long healed, long unmoved, boolean compared, long scrubbedAt) {}

  /**
   * May wait for locks.
   *
   * @param found taken before the pieces, so that a comparison is never reported with a newer
   *     layout than its own
   */
  NodeReport of(
      NodeFindings found,
      PieceCounts pieces,
      @Nullable Integer zoneMembers,
      Set<String> unheard,
      @Nullable PeerView peerView) {
    var drives = parts.disk().status();
    // Containers share the id of a boot, and machines that were cloned from one image do not.
    var machine =
        parts.settings().simulatedZones()
            ? Optional.<String>empty()
            : Optional.of(Long.toString(parts.time().boot()));
    var crowding = parts.disk().piecesOfOneBlob();
    return new NodeReport(
        members.self().nodeId(),
        pieces.missing(),
        pieces.healed(),
        pieces.unmoved(),
        pieces.compared(),
        pieces.scrubbedAt(),
        parts.index().replicas().stream().map(this::group).toList(),
        parts.time().reading(),
        zoneMembers,
        parts.settings().rootKey().isLost(),
        DiskRoom.of(drives),
        found,
        local.background(),
        LevelStatus.of(parts.index().level()),
        drives.stream()
            .map(drive -> DriveReport.of(drive, crowding.getOrDefault(drive.id(), 1), machine))
            .toList(),
        unheard.stream().sorted().toList(),
        parts.services().overload().orElse(null),
        peerView);
  }

  private Group group(IndexNode.Replica replica) {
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
