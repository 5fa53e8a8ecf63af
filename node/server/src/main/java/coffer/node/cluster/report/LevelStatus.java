package coffer.node.cluster.report;

import coffer.node.peer.level.ClusterLevel;
import coffer.node.peer.level.FeatureLevel;
import java.util.List;

/**
 * The feature level of a store, as one node knows it.
 *
 * @param cluster the stored level
 * @param release the level of that node's release
 * @param below ids of the members that are not known to have the release's level
 * @param refused ids of those that cannot take part, since they last ran a release that is too old
 */
public record LevelStatus(int cluster, int release, List<String> below, List<String> refused) {
  public LevelStatus {
    below = List.copyOf(below);
    refused = List.copyOf(refused);
  }

  public static LevelStatus of(ClusterLevel level) {
    int release = FeatureLevel.OWN.number();
    var levels = level.levels();
    return new LevelStatus(
        levels.cluster(),
        release,
        levels.below(release),
        levels.members().keySet().stream().filter(level::isOutdated).toList());
  }
}
