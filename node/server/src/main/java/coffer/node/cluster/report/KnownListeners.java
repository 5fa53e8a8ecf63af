package coffer.node.cluster.report;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps the lists of listeners out of a new {@link Edition} whose receiver has them already. They
 * name almost every node, and a report may change each second, so a node's traffic would otherwise
 * grow with the square of the cluster's size. Pure.
 */
final class KnownListeners {

  /** Stands in a report for the list that its receiver has. No node has this id. */
  private static final List<String> OMITTED = List.of("=");

  private KnownListeners() {}

  /** The end of a query, by which the receiver of this report says which lists it has. */
  static String parameter(NodeReport known) {
    int hash = 1;
    for (var group : known.groups()) {
      hash = 31 * hash + group.listeners().hashCode();
    }
    return "&listeners=" + Integer.toHexString(hash);
  }

  static NodeReport omit(NodeReport report) {
    return report.with(report.groups().stream().map(group -> group.with(OMITTED)).toList());
  }

  /**
   * @param known the report from which the {@link #parameter} was made
   */
  static NodeReport restore(NodeReport answer, NodeReport known) {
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
