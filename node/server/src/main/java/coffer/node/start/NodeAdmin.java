package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.admin.AdminNode;
import coffer.admin.AdminNodes;
import coffer.http.observe.audit.AuditRecords;
import coffer.node.admin.AdminSocket;
import coffer.node.admin.PeerForwarding;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** The start of a node's admin API. */
final class NodeAdmin {
  private NodeAdmin() {}

  /** Creates the API, to which the node's parts add their operations. */
  static AdminApi create(
      NodeConfiguration settings, DataFolder folder, NodeComponents base, AuditRecords audit) {
    var nodes =
        base.others()
            .<AdminNodes>map(
                others -> new PeerForwarding(others.members(), others.peering().calls()))
            .orElseGet(
                () ->
                    new AdminNodes.Standalone(
                        new AdminNode(folder.nodeId(), settings.zone(), "", "")));
    return new AdminApi(
        settings.account(), nodes, call -> audit.recordAdminCall(call, settings.account()));
  }

  /**
   * Serves it on the socket and to other nodes. It stops before the S3 port, which waits for its
   * streams.
   */
  static void serve(
      AdminApi api, Path data, NodeComponents base, BiConsumer<String, AutoCloseable> stopWith) {
    base.others()
        .ifPresent(others -> others.peering().server().serve(PeerForwarding.responder(api)));
    AdminSocket.listen(data, api).ifPresent(socket -> stopWith.accept("admin socket", socket));
    stopWith.accept("admin API", api);
  }
}
