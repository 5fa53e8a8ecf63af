package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.node.admin.StatusRoutes;
import java.util.Map;

/** Uses the admin API of a healthy cluster of three nodes, and leaves it without a quorum. */
final class ClusterAdminSteps {
  private ClusterAdminSteps() {}

  static void anyNodeForwardsAndTheSocketNeedsNoQuorum(JoinedNodes cluster) throws Exception {
    var first = cluster.first();
    var others = cluster.all().subList(1, 3);
    try (var port = AdminCalls.port(first, AdminCalls.ROOT)) {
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

      var workers = Coffer.run("status", "--workers", "--data=" + first.data(), "--node=" + id);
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
