package coffer.node.cli.option;

import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.StartException;
import coffer.stage.Reason;

/** The names by which an operator knows a node: all that {@code coffer status} prints of it. */
public final class NodeNames {
  private NodeNames() {}

  /**
   * Finds a node by its id, the short form of that with or without the zone, or its URL.
   *
   * @throws StartException unless exactly one node has that name
   */
  public static ClusterStatus.Node resolve(ClusterStatus status, String word) {
    var nodes =
        status.nodes().stream()
            .map(node -> new AdminNode(node.id(), node.zone(), "", node.url()))
            .toList();
    try {
      return status.nodes().get(nodes.indexOf(AdminNode.named(word, nodes)));
    } catch (AdminException unknown) {
      throw new StartException(Reason.of(unknown));
    }
  }
}
