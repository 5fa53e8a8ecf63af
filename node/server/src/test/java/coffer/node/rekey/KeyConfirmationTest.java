package coffer.node.rekey;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminApi;
import coffer.node.admin.AdminClient;
import coffer.node.admin.AdminSocket;
import coffer.node.admin.CredentialRoutes;
import coffer.node.admin.PeerForwarding;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rotation of the root credentials on a node with one peer. */
final class KeyConfirmationTest {
  private record Listed(Member self, List<Member> all) implements Members {}

  @TempDir Path folder;

  private static AdminApi api(PeerNode node, List<Member> all) {
    var nodes = new PeerForwarding(new Listed(node.member(), all), node.calls());
    var api = new AdminApi("000000000000", nodes, _ -> {});
    api.add(RekeyRoutes.SYNCHRONIZE, (_, _) -> new NodeSteps.Standing("key", false, List.of(), 0));
    CredentialRoutes.addTo(api, () -> new Rotation.Done("AKIANEW"), RekeyRoutes::allObeyKeyRing);
    return api;
  }

  private static boolean rotatesEverywhere(AdminClient client) {
    return client.call(CredentialRoutes.ROTATE).everywhere();
  }

  @Test
  void rootCredentialsAreRotatedEverywhereOnlyIfEachNodeConfirmsIt() throws IOException {
    var authority = PeerNode.authority(folder.resolve("authority"));
    try (var near = new PeerNode(authority, "n1");
        var far = new PeerNode(authority, "n2");
        var nearApi = api(near, List.of(near.member(), far.member()));
        var farApi = api(far, List.of(near.member(), far.member()));
        var _ = AdminSocket.listen(folder, nearApi, FolderSocket::listen).orElseThrow();
        var client = AdminClient.ofFolder(folder)) {
      assertFalse(rotatesEverywhere(client), "the peer is starting");

      far.server().serve(PeerForwarding.responder(farApi));
      assertTrue(rotatesEverywhere(client));

      far.server().close();
      assertFalse(rotatesEverywhere(client), "the peer is down");
    }
  }
}
