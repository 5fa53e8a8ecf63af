package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.node.admin.StatusRoutes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the admin API in a cluster, which then loses its quorum. */
@StartsCluster
final class ClusterAdminIT {
  @TempDir Path data;

  @Test
  void anyNodeForwardsAndTheSocketNeedsNoQuorum() throws Exception {
    try (var cluster = new JoinedNodes(data);
        var port = AdminCalls.port(cluster.first(), AdminCalls.ROOT)) {
      var others = cluster.join(JoinedNodes.ZONE, JoinedNodes.ZONE);
      var first = cluster.first();
      JoinedNodes.await(first, status -> status.healthy() && status.nodes().size() == 3);
      var socket = AdminCalls.socket(first);
      var far = others.getFirst();
      var id = AdminCalls.socket(far).call(AdminApi.NODES).self();
      var named = AdminNode.named(id, socket.call(AdminApi.NODES).nodes());
      assertEquals(3, port.on(named.name()).call(StatusRoutes.STATUS).nodes().size());
      assertEquals(id, socket.on(named.address()).call(AdminApi.NODES).self());

      port.on(id).iam("CreateAccount", Map.of("AccountName", "acme"));
      var asked = AdminCalls.recorded(first, "CreateAccount", any -> true);
      var made = AdminCalls.recorded(far, "CreateAccount", any -> true);
      assertEquals(id, asked.at("/additionalEventData/forwardedTo").asText());
      assertEquals(StartedServer.ACCESS_KEY, made.at("/userIdentity/accessKeyId").asText());
      assertEquals(asked.path("requestID"), made.path("requestID"));

      var workers = Coffer.run("status", "--workers", "--data=" + data, "--node=" + id);
      assertTrue(workers.contains("\nscrub of blobs ") && workers.endsWith("exit 0"), workers);

      JoinedNodes.stop(others);
      assertEquals(3, socket.call(StatusRoutes.STATUS).nodes().size());
      var down = AdminCalls.refusal(() -> socket.on(id).call(StatusRoutes.STATUS));
      assertEquals(AdminException.UNREACHABLE, down.code());
      assertTrue(down.body().message().startsWith("node " + named.name()), down::getMessage);
      assertEquals(3, port.call(AdminApi.NODES).nodes().size());
    }
  }
}
