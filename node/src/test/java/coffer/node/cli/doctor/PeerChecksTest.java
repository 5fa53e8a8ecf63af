package coffer.node.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.peer.Member;
import coffer.node.peer.PeerNode;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only servers on loopback that a test has started are asked. */
final class PeerChecksTest {
  @TempDir private Path folder = Path.of("");

  private ClusterAuthority authority(String name) {
    return PeerNode.authority(folder.resolve(name));
  }

  private static Optional<String> refusal(ClusterAuthority authority, String nodeId, int port) {
    return refusal(authority, nodeId, port, Duration.ofSeconds(30));
  }

  private static Optional<String> refusal(
      ClusterAuthority authority, String nodeId, int port, Duration timeout) {
    var trust = new NodeTrust(authority.certificate(), PeerNode.CLUSTER);
    return new PeerHandshake(trust, timeout).refusal(PeerNode.member(nodeId, port), port);
  }

  private static void assertRefused(String reason, Optional<String> refusal) {
    assertTrue(refusal.orElse("").startsWith(reason), refusal.toString());
  }

  @Test
  void nodeIsKnownByItsCertificate() {
    var authority = authority("ours");
    try (var node = new PeerNode(authority, "b")) {
      int port = node.member().port();
      assertEquals(Optional.empty(), refusal(authority, "b", port));
      assertRefused("is another node, b: ", refusal(authority, "c", port));
      assertRefused(
          "has a certificate that nodes of this cluster do not trust",
          refusal(authority("theirs"), "b", port));
    }
  }

  @Test
  void nodeOfAnotherClusterWithThisAuthorityIsRefused() {
    var authority = authority("ours");
    try (var node = new PeerNode(authority, new NodeName("c2", PeerNode.ZONE, "b"))) {
      assertRefused(
          "has a certificate that nodes of this cluster do not trust",
          refusal(authority, "b", node.member().port()));
    }
  }

  @Test
  void expiredCertificateIsNamed() {
    var then = Clock.fixed(Clock.systemUTC().instant().minus(Duration.ofDays(100)), ZoneOffset.UTC);
    var old = ClusterAuthority.open(folder.resolve("old"), PeerNode.rootKey(), then);
    try (var node = new PeerNode(old, "b")) {
      assertRefused("has a certificate that has expired", refusal(old, "b", node.member().port()));
    }
  }

  @Test
  void otherProgramsAreNoNodes() throws Exception {
    var authority = authority("ours");
    try (var silent = listening()) {
      assertRefused(
          "accepts connections but does not respond",
          refusal(authority, "b", silent.getLocalPort(), Duration.ofMillis(100)));
    }
    try (var talking = listening()) {
      Thread.ofVirtual().start(() -> answerInPlainText(talking));
      assertRefused("does not answer as a node", refusal(authority, "b", talking.getLocalPort()));
    }
  }

  private static void answerInPlainText(ServerSocket server) {
    try (var client = server.accept()) {
      client.getOutputStream().write("HTTP/1.1 400 \r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      client.getInputStream().readAllBytes();
    } catch (IOException gone) {
      // The doctor has seen enough.
    }
  }

  private static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  void unreachableNodeIsNamedWithItsPort() throws Exception {
    int port = FreePorts.one();
    Member other = PeerNode.member("b", port);
    var authority = authority("ours").certificate();
    var found = PeerChecks.of(List.of(other), "a", PeerNode.CLUSTER, authority);
    assertEquals(Finding.Level.WARNING, found.getFirst().level());
    assertTrue(found.getFirst().text().startsWith("127.0.0.1:" + port + " does not answer ("));
    assertEquals(List.of(), PeerChecks.of(List.of(other), "b", PeerNode.CLUSTER, authority));
  }
}
