package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.trust.Authorities;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests of {@code coffer authority} on running nodes. */
@StartsCluster
final class AuthorityIT {
  private static final String BUCKET = "kept";
  private static final int TIMEOUT_MILLIS = 20_000;

  @TempDir private Path folder;

  private static String authority(int exitCode, StartedServer node, String words) {
    var said = Coffer.run(("authority " + words + " --data " + node.data()).split(" ", -1));
    assertTrue(said.endsWith("exit " + exitCode), said);
    return said;
  }

  @Test
  void clusterServesThroughARotationAndRefusesTheOldAuthority() throws Exception {
    try (var cluster = new JoinedNodes(folder.resolve("first"));
        var s3 = cluster.first().s3()) {
      var last = cluster.join(JoinedNodes.ZONE, JoinedNodes.ZONE).getLast();
      JoinedNodes.await(cluster.first(), status -> status.healthy() && status.nodes().size() == 3);
      s3.createBucket(b -> b.bucket(BUCKET));
      var copy = tlsFromACopyOf(last);
      int port = peerPort(cluster.first());
      try (var open = connect(copy, port)) {
        assertTrue(answersPing(open));
        rotateUnderWrites(cluster);
        assertFalse(answersPing(open));
      }
      for (int offset = 0; offset < 3; offset++) {
        assertHandshakeRefused(copy, port + offset);
      }
      for (var node : cluster.all()) {
        try (var client = withoutRetries(node)) {
          for (int i = 0; i < 4; i++) {
            var bucket = DirectoryBuckets.create(client, "after-" + node.port() + "-" + i);
            client.putObject(b -> b.bucket(bucket).key("k"), RequestBody.fromString("v"));
          }
        }
      }
      leaveOutAndBringBack(cluster.first(), last);
    }
  }

  private static S3Client withoutRetries(StartedServer node) {
    return S3Client.builder()
        .endpointOverride(node.endpoint())
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StartedServer.credentials())
        .overrideConfiguration(c -> c.retryStrategy(retries -> retries.maxAttempts(1)))
        .build();
  }

  private static void rotateUnderWrites(JoinedNodes cluster) throws Exception {
    try (var thread = Executors.newSingleThreadExecutor();
        var s3 = withoutRetries(cluster.all().getLast())) {
      var rotation = thread.submit(() -> authority(0, cluster.first(), "rotate"));
      for (int i = 0; !rotation.isDone(); i++) {
        var body = Bytes.of(i, 300_000);
        s3.putObject(b -> b.bucket(BUCKET).key("k"), RequestBody.fromBytes(body));
        assertArrayEquals(body, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("k")).asByteArray());
      }
      assertTrue(rotation.get().contains("generation 2"));
    }
  }

  private static void leaveOutAndBringBack(StartedServer first, StartedServer absent)
      throws Exception {
    var identity = DataFolder.openUnlocked(absent.data());
    absent.stop();
    assertTrue(authority(1, first, "rotate").contains("is not replaced"));
    assertTrue(
        authority(1, first, "rotate --without " + identity.nodeId()).contains("generation 3"));
    try (var returned =
            StartedServer.embeddedIn(
                absent.data(),
                "--cluster-host=127.0.0.1",
                "--join=127.0.0.1:" + peerPort(first),
                "--cluster-id=" + identity.clusterId(),
                "--token=" + first.joinToken());
        var s3 = returned.s3()) {
      s3.putObject(b -> b.bucket(BUCKET).key("returned"), RequestBody.fromString("v"));
      authority(0, first, "status");
    }
  }

  private static int peerPort(StartedServer node) {
    return DataFolder.openUnlocked(node.data()).place().orElseThrow().port();
  }

  /** Certifies a current member with a copy of its files, and trusts any server. */
  private SSLContext tlsFromACopyOf(StartedServer node) throws Exception {
    var copy = Files.createDirectory(folder.resolve("copy"));
    for (var name : List.of("ca.pem", "ca.key")) {
      Files.copy(DataFolder.tls(node.data()).resolve(name), copy.resolve(name));
    }
    var identity = DataFolder.openUnlocked(node.data());
    var name = new NodeName(identity.clusterId(), JoinedNodes.ZONE, identity.nodeId());
    try (var rootKey = RootKeys.open(new RootKeySource.GeneratedFile(), node.data())) {
      var tls =
          new NodeTls(ClusterAuthority.open(copy, rootKey, Clock.systemUTC()), name, List.of());
      var context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {tls.keyManager()},
          InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
          null);
      return context;
    }
  }

  private static SSLSocket connect(SSLContext context, int port) throws IOException {
    var socket =
        (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    var parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
    socket.setSSLParameters(parameters);
    return socket;
  }

  private static boolean answersPing(SSLSocket socket) throws IOException {
    try {
      socket
          .getOutputStream()
          .write(
              "POST /ping HTTP/1.1\r\nHost: node\r\nContent-Length: 0\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().read(new byte[4096]) > 0;
    } catch (SSLException | SocketException closed) {
      return false;
    }
  }

  /** A port that accepts the certificate sends data, or waits until the read times out. */
  private static void assertHandshakeRefused(SSLContext context, int port) throws IOException {
    try (var socket = connect(context, port)) {
      int first;
      try {
        first = socket.getInputStream().read();
      } catch (SSLException | SocketException refused) {
        first = -1;
      }
      assertEquals(-1, first, "port " + port);
    }
  }

  @Test
  void standaloneNodeTakesItsClientsAndMirrorAlong() throws Exception {
    var drive = Files.createDirectory(folder.resolve("drive"));
    try (var node = StartedServer.embedded("--tls", "--drive", drive.toString())) {
      var tls = DataFolder.tls(node.data());
      byte[] old = Files.readAllBytes(tls.resolve("ca.pem"));
      assertTrue(authority(1, node, "rotate").contains("--prepare"));
      authority(0, node, "rotate --prepare");
      authority(1, node, "status");
      byte[] both = Files.readAllBytes(tls.resolve("ca.pem"));
      shakeHands(node, old);
      node.restart();
      shakeHands(node, both);

      var said = Coffer.launch("authority", "rotate", "--finish", "--data", node.data().toString());
      assertTrue(said.endsWith("exit 0"), said);
      shakeHands(node, both);
      assertThrows(SSLException.class, () -> shakeHands(node, old));
      for (var name : List.of("ca.pem", "ca.key")) {
        assertEquals(
            -1, Files.mismatch(tls.resolve(name), drive.resolve("mirror/tls").resolve(name)));
      }
      var status = Coffer.run("status", "--data", node.data().toString());
      assertTrue(status.endsWith("exit 0"), status);
    }
  }

  private static void shakeHands(StartedServer node, byte[] trustedPem) throws Exception {
    try (var socket = connect(Authorities.only(trustedPem), node.port())) {
      socket.startHandshake();
    }
  }
}
