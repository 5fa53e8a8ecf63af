package coffer.node.cli;

import coffer.admin.AdminApi;
import coffer.admin.AdminNode;
import coffer.node.admin.AdminClient;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.StartException;
import java.util.stream.Collectors;

/** The node of a command that concerns only one. */
final class OneNode {
  private OneNode() {}

  /**
   * Refuses to leave the node to chance: behind a load balancer, a URL is that of any node.
   *
   * @throws StartException if the command goes to the URL of a cluster, without {@code --node}
   */
  static void require(StoreOptions store, AdminClient admin) {
    if (store.isLocal() || store.node().isPresent()) {
      return;
    }
    var nodes = admin.call(AdminApi.NODES).nodes();
    if (nodes.size() > 1) {
      throw new StartException(
          "this concerns one node, so name it with --node: "
              + nodes.stream().map(AdminNode::name).sorted().collect(Collectors.joining(", ")));
    }
  }
}
