package coffer.node.cluster.status;

import coffer.node.cluster.status.NodeStatus.Group;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps the lists of listeners out of a report whose receiver has them already. They name almost
 * every node, and every node asks every other each second, so a node's traffic would otherwise grow
 * with the square of the cluster's size. Earlier releases ignore the query, and never send it.
 * Pure.
 */
final class KnownListeners {
  private static final String QUERY = "?listeners=";

  /** Stands in a report for the list that its receiver has. No node has this id. */
  private static final List<String> OMITTED = List.of("=");

  private KnownListeners() {}

  /** The query by which the receiver of this report says which lists it has; empty for none. */
  static String query(NodeStatus known) {
    var lists = known.groups().stream().map(Group::listeners).toList();
    return lists.stream().allMatch(List::isEmpty)
        ? ""
        : QUERY + Integer.toHexString(lists.hashCode());
  }

  /** Whether the asker has the lists of this report. */
  static boolean areIn(String query, NodeStatus report) {
    return !query.isEmpty() && query.equals(query(report));
  }

  static NodeStatus omit(NodeStatus report) {
    return report.with(report.groups().stream().map(group -> group.with(OMITTED)).toList());
  }

  /**
   * @param known the report from which the {@link #query} was made
   */
  static NodeStatus restore(NodeStatus answer, NodeStatus known) {
    var groups = answer.groups();
    if (groups.isEmpty() || !groups.getFirst().listeners().equals(OMITTED)) {
      return answer;
    }
    return answer.with(
        IntStream.range(0, groups.size())
            .mapToObj(at -> groups.get(at).with(known.groups().get(at).listeners()))
            .toList());
  }
}
