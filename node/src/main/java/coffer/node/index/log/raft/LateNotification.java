package coffer.node.index.log.raft;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A workaround for Ratis 3.3.0. A leader's notification of a snapshot lists the members, and a
 * replica adopts that list even if it refuses the notification. One that the network has delayed
 * would so bring back earlier voters, whose majority need not overlap with that of the present
 * ones.
 */
final class LateNotification {
  private LateNotification() {}

  static InstallSnapshotRequestProto withoutOldMembers(
      InstallSnapshotRequestProto request, RaftServer.Division replica) {
    long changedAt = replica.getRaftConf().getLogEntryIndex();
    return withoutOldMembers(
        request,
        replica.getInfo().getCurrentTerm(),
        Optional.ofNullable(changedAt < 0 ? null : replica.getRaftLog().getTermIndex(changedAt)));
  }

  /**
   * Removes the members if their leader is deposed, or has changed them since. Pure.
   *
   * @param term the replica's
   * @param lastChange the entry with the replica's members, if its log has it
   */
  static InstallSnapshotRequestProto withoutOldMembers(
      InstallSnapshotRequestProto request, long term, Optional<TermIndex> lastChange) {
    long listedAt = request.getLastRaftConfigurationLogEntryProto().getIndex();
    boolean overtaken =
        lastChange
            .filter(own -> own.getTerm() == request.getLeaderTerm() && own.getIndex() > listedAt)
            .isPresent();
    return request.getLeaderTerm() < term || overtaken
        ? request.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
        : request;
  }
}
