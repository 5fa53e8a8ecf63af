package coffer.rig.fault;

import coffer.lab.cluster.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * How far the nodes have applied the logs of their groups, over time. A write is applied before it
 * is acknowledged: so a node that has reached the highest position of some moment has all writes
 * that were acknowledged until then.
 */
final class LogPositions {
  private static final Pattern POSITION =
      Pattern.compile("^coffer_index_position\\{group=\"([^\"]+)\"} (\\S+)$", Pattern.MULTILINE);

  /** The highest position of each group among all nodes, which were asked after that time. */
  private record Mark(long at, Map<String, Long> highest) {}

  private final List<Mark> marks = new ArrayList<>();
  private final Map<NodeId, Map<String, Long>> reached = new HashMap<>();

  /**
   * Adds the metrics of all nodes of the cluster.
   *
   * @param at a time before the first of them was asked
   */
  void mark(long at, Map<NodeId, String> metrics) {
    var highest = new HashMap<String, Long>();
    metrics.forEach(
        (node, page) -> {
          note(node, page);
          raise(highest, page);
        });
    marks.add(new Mark(at, highest));
  }

  /** Adds the metrics of one node. */
  void note(NodeId node, String metrics) {
    raise(reached.computeIfAbsent(node, any -> new HashMap<>()), metrics);
  }

  /** Raises the position of each group to that in the metrics of a node. */
  static void raise(Map<String, Long> positions, String metrics) {
    POSITION
        .matcher(metrics)
        .results()
        .forEach(
            line ->
                positions.merge(
                    line.group(1), (long) Double.parseDouble(line.group(2)), Math::max));
  }

  /** Returns the latest time until which one of the nodes has all writes of a group. */
  OptionalLong appliedUntil(String group, Collection<NodeId> nodes) {
    long best =
        nodes.stream()
            .mapToLong(node -> reached.getOrDefault(node, Map.of()).getOrDefault(group, -1L))
            .max()
            .orElse(-1);
    return marks.stream()
        .filter(mark -> mark.highest().getOrDefault(group, Long.MAX_VALUE) <= best)
        .mapToLong(Mark::at)
        .max();
  }
}
