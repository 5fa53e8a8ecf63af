package coffer.node.cluster.health;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.topology.VoterPolicy;
import java.util.List;
import java.util.Optional;

/** Decides whether a group can hold an election, in which each voter writes its term. Pure. */
final class FullVoters {
  /** A voter with less room could not write the first entries of a new leader either. */
  private static final long ROOM_MIN = 1 << 20;

  private FullVoters() {}

  /**
   * For a leader that is running out of room. Its own report is a moment old, so it does not count
   * on its own vote.
   *
   * @param dataFolders that of each other voter; one that is not known is taken to have room
   */
  static boolean leaveAMajority(List<Optional<DriveReport>> dataFolders) {
    long full = dataFolders.stream().flatMap(Optional::stream).filter(FullVoters::isFull).count();
    return full == 0 || dataFolders.size() - full >= VoterPolicy.majority(dataFolders.size() + 1);
  }

  private static boolean isFull(DriveReport folder) {
    return folder.bytes() > 0 && folder.freeBytes() < ROOM_MIN;
  }
}
