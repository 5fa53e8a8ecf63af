package coffer.node.peer.level;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The cluster's feature level as this node's rows have it. Answers come from memory; rows that are
 * behind only make a feature come later. Safe for use by several threads.
 */
public final class ClusterLevel {
  private volatile Levels levels = Levels.NONE;
  private volatile int usable = levels.usable();

  /** What members have told this node since it started, while their stored level is too low. */
  private final Map<String, Integer> answers = new ConcurrentHashMap<>();

  /** That of a node without peers, which has all that its release has. */
  public static ClusterLevel standalone() {
    var level = new ClusterLevel();
    level.become(new Levels(FeatureLevel.OWN.number(), Map.of()));
    return level;
  }

  /**
   * Follows the rows.
   *
   * @param stored {@link Levels#among} the present members
   */
  public synchronized void become(Levels stored) {
    levels = stored;
    usable = stored.usable();
    answers.keySet().retainAll(Set.copyOf(stored.below(stored.required())));
  }

  /** Notes the level that a member has told this node. The leader may take a while to store it. */
  synchronized void answered(String nodeId, int level) {
    if (levels.of(nodeId) < levels.required()) {
      answers.put(nodeId, level);
    }
  }

  /**
   * Whether the node is a member that is not known to run a release that may take part. After all
   * nodes were upgraded at once, each is outdated for the others until they have asked it.
   */
  public boolean isOutdated(String nodeId) {
    var known = levels;
    return known.has(nodeId)
        && known.of(nodeId) < known.required()
        && answers.getOrDefault(nodeId, Levels.FIRST) < known.required();
  }

  public Levels levels() {
    return levels;
  }

  /** Whether all members, those that are down too, have what the level stands for. */
  public boolean reached(FeatureLevel level) {
    return usable >= level.number();
  }
}
