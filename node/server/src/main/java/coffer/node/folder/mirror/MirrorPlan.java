package coffer.node.folder.mirror;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * The drives that should have a mirror. Pure.
 *
 * @param isReached whether mirrors on other drives may go
 */
record MirrorPlan(List<Path> drives, boolean isReached) {
  /** How far the mirror on a drive is; a drive that is further is preferred. */
  enum Stage {
    CURRENT,
    BUILDING,
    NONE,
    /** Has failed lately, and is tried again later. */
    RESTING
  }

  /** A drive in service, other than the one that the node runs from. */
  record Candidate(Path path, boolean isDataFolder, Stage stage) {}

  /**
   * The data folder comes first, so that it gets its content back; then what exists, so that
   * nothing moves without need; then the order of the drives.
   */
  static MirrorPlan of(List<Candidate> candidates, int wanted) {
    var chosen =
        candidates.stream()
            .filter(candidate -> candidate.stage != Stage.RESTING)
            .sorted(
                Comparator.comparing((Candidate candidate) -> !candidate.isDataFolder)
                    .thenComparing(Candidate::stage))
            .limit(wanted)
            .toList();
    return new MirrorPlan(
        chosen.stream().map(Candidate::path).toList(),
        chosen.size() == Math.min(wanted, candidates.size())
            && chosen.stream().allMatch(candidate -> candidate.stage == Stage.CURRENT));
  }
}
