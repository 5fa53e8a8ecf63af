package coffer.node.peer.level;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The stored level of a cluster, and those of its members. They are numbers, since a later release
 * may have written them. Pure.
 *
 * @param cluster only rises
 * @param members the level that each is known to have, by node id
 */
public record Levels(int cluster, Map<String, Integer> members) {
  /** The level of a cluster or a node of which nothing is known. */
  public static final int FIRST = 1;

  /** Those of a cluster that has stored none. */
  public static final Levels NONE = new Levels(FIRST, Map.of());

  public Levels {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
  }

  /** The levels of exactly these members. */
  public Levels among(Collection<String> nodeIds) {
    var present = new TreeMap<String, Integer>();
    nodeIds.forEach(nodeId -> present.put(nodeId, of(nodeId)));
    return new Levels(cluster, present);
  }

  /** Whether the node is a member. */
  public boolean has(String nodeId) {
    return members.containsKey(nodeId);
  }

  /** The level that a node is known to have. */
  public int of(String nodeId) {
    return members.getOrDefault(nodeId, FIRST);
  }

  /** These levels with another one for a member. */
  public Levels with(String nodeId, int level) {
    var changed = new TreeMap<>(members);
    changed.put(nodeId, level);
    return new Levels(cluster, changed);
  }

  /** These levels with the cluster's raised to the lowest of its members. */
  public Levels raised() {
    return new Levels(Math.max(cluster, lowest().orElse(cluster)), members);
  }

  /**
   * The level whose features may be used: the cluster's, unless a member is below it, because its
   * folder was put back from a copy.
   */
  public int usable() {
    return Math.min(cluster, lowest().orElse(cluster));
  }

  private Optional<Integer> lowest() {
    return members.values().stream().min(Integer::compare);
  }

  /** The ids of the members that are not known to have the level, in order. */
  public List<String> below(int level) {
    return members.keySet().stream().filter(nodeId -> of(nodeId) < level).toList();
  }

  /** The lowest level with which a node may take part. */
  public int required() {
    return Math.max(cluster, FeatureLevel.OLDEST.number());
  }

  /** Why a node of that level must not take part, if so; a sentence for that node's operator. */
  public Optional<String> refusal(int level) {
    return level < required()
        ? Optional.of(
            ("The cluster needs feature level %d, which this node's release does not support."
                    + " Upgrade the node to the release of the others.")
                .formatted(required()))
        : Optional.empty();
  }
}
