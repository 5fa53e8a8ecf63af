package coffer.node.index.log.raft;

import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A workaround for Ratis 3.3.0. A leader's notification of a snapshot lists the members, and a
 * replica adopts that list even if it refuses the notification. One that the network has delayed
 * would so bring back earlier voters, whose majority need not overlap with that of the present
 * ones. Each replica has one of these. Thread-safe.
 */
final class LateNotification {
  /**
   * The term of the latest leader that has sent members, and the index of its latest ones. The log
   * cannot tell: it lacks that entry if it came in a notification, or has been purged.
   */
  private final AtomicReference<TermIndex> latest = new AtomicReference<>(TermIndex.valueOf(0, 0));

  void noteChanges(AppendEntriesRequestProto request) {
    for (var entry : request.getEntriesList()) {
      if (entry.hasConfigurationEntry()) {
        note(TermIndex.valueOf(request.getLeaderTerm(), entry.getIndex()));
      }
    }
  }

  private TermIndex note(TermIndex change) {
    return latest.accumulateAndGet(change, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  InstallSnapshotRequestProto withoutOldMembers(
      InstallSnapshotRequestProto request, RaftServer.Division replica) {
    // The log remembers what came before a restart.
    long changedAt = replica.getRaftConf().getLogEntryIndex();
    Optional.ofNullable(changedAt < 0 ? null : replica.getRaftLog().getTermIndex(changedAt))
        .ifPresent(this::note);
    long listedAt = request.getLastRaftConfigurationLogEntryProto().getIndex();
    return withoutOldMembers(
        request,
        replica.getInfo().getCurrentTerm(),
        Optional.of(note(TermIndex.valueOf(request.getLeaderTerm(), listedAt))));
  }

  /**
   * Removes the members if their leader is deposed, or has changed them since. Pure.
   *
   * @param term the replica's
   * @param lastChange the latest known members: the term of the leader that sent them, and their
   *     index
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
