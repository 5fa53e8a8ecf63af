package coffer.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of calls that one node forwards to another over loopback. */
@SuppressWarnings("NullAway.Init") // by JUnit
final class PeerForwardingTest {
  private static final AdminRoute<AdminRoute.None, String> WATCH =
      AdminRoute.post("watch", "Watch", AdminRoute.None.class, String.class).stream();

  private record Listed(Member self, List<Member> all) implements Members {}

  @TempDir Path folder;
  private final CountDownLatch ended = new CountDownLatch(1);
  private PeerNode near;
  private PeerNode far;
  private AdminApi nearApi;
  private AdminApi farApi;
  private AdminSocket socket;
  private AdminClient client;

  @BeforeEach
  void start() {
    var authority = PeerNode.authority(folder.resolve("authority"));
    near = new PeerNode(authority, "n1");
    far = new PeerNode(authority, "n2");
    nearApi = api(near);
    farApi = api(far);
    socket = AdminSocket.listen(folder, nearApi, FolderSocket::listen).orElseThrow();
    client = AdminClient.ofFolder(folder).on("n2");
  }

  private AdminApi api(PeerNode node) {
    var members = new Listed(node.member(), List.of(near.member(), far.member()));
    var api = new AdminApi("000000000000", new PeerForwarding(members, node.calls()), call -> {});
    api.addStream(
        WATCH,
        (_, call, lines) -> {
          lines.accept(call.self().id() + " for " + call.caller().address());
          call.awaitEnd();
          ended.countDown();
        });
    return api;
  }

  @AfterEach
  void stop() throws IOException {
    nearApi.close();
    farApi.close();
    socket.close();
    near.close();
    far.close();
  }

  @Test
  void streamEndsOnTheOtherNodeWhenTheClientLeaves() throws InterruptedException {
    far.server().serve(PeerForwarding.responder(farApi));
    assertEquals("n2", client.call(AdminApi.NODES).self());
    var seen = new ArrayList<String>();
    client.follow(WATCH, AdminRoute.NONE, seen::isEmpty, seen::add);
    assertEquals(List.of("n2 for local"), seen);
    assertTrue(ended.await(15, TimeUnit.SECONDS));
  }

  @Test
  void streamOfANodeThatGoesAwayFails() {
    far.server().serve(PeerForwarding.responder(farApi));
    var failure =
        assertThrows(
            AdminException.class,
            () -> client.follow(WATCH, AdminRoute.NONE, line -> far.server().close()));
    assertEquals(AdminException.UNREACHABLE, failure.code());
  }

  @Test
  void tellsAStartingNodeFromOneThatIsDown() {
    var starting = assertThrows(AdminException.class, () -> client.call(AdminApi.NODES));
    assertEquals(
        AdminException.unavailable("node zone1-az1/n2 is still starting").body(), starting.body());
    far.server().close();
    assertEquals(
        AdminException.UNREACHABLE,
        assertThrows(AdminException.class, () -> client.call(AdminApi.NODES)).code());
  }
}
