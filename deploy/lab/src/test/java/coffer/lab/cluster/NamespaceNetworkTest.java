package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests of all network faults, with two echo servers as nodes. */
@Timeout(60)
@Tag("slow")
final class NamespaceNetworkTest {
  private static final NodeId ONE = new NodeId(1, 1);
  private static final NodeId TWO = new NodeId(2, 1);

  /** For an answer that is to come. */
  private static final int PATIENCE_MS = 20_000;

  private NamespaceNetwork network;
  private Process server;

  @BeforeEach
  void start() throws IOException {
    var obstacle = NamespaceNetwork.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle);
    network = NamespaceNetwork.create(new Topology(2, 1));
    server = new ProcessBuilder(network.inside(TWO, echo("serve", network.host(TWO)))).start();
    assertEquals("listening", server.inputReader().readLine());
  }

  @AfterEach
  void stop() throws IOException {
    if (network != null) {
      server.destroyForcibly();
      network.close();
      assertFalse(SystemCommand.run("ip", "netns", "list").contains(Echo.spaceOf(network, ONE)));
    }
  }

  private static List<String> echo(String... arguments) {
    var words =
        new java.util.ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Echo.class.getName()));
    words.addAll(List.of(arguments));
    return words;
  }

  /** The round trip time of a byte from the rig to the second node; -1 on a timeout. */
  private long roundTripMillis(int patience) {
    return roundTripMillis(patience, 1);
  }

  private long roundTripMillis(int patience, int bytes) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(network.host(TWO), Echo.PORT), patience);
      socket.setSoTimeout(patience);
      socket.setTcpNoDelay(true);
      var sent = new byte[bytes];
      Arrays.fill(sent, (byte) 1);
      var start = System.nanoTime();
      socket.getOutputStream().write(sent);
      return Arrays.equals(sent, socket.getInputStream().readNBytes(bytes))
          ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)
          : -1;
    } catch (IOException unreached) {
      return -1;
    }
  }

  private boolean connectsFromNodeNamespace(int patience) throws IOException {
    var words = network.inside(ONE, echo("call", network.host(TWO), Integer.toString(patience)));
    return SystemCommand.attempt(java.util.Map.of(), words).exit() == 0;
  }

  @Test
  void separatesClientsAndPeers() throws IOException {
    assertTrue(roundTripMillis(PATIENCE_MS) >= 0);
    assertTrue(connectsFromNodeNamespace(PATIENCE_MS));

    var clients = network.cutClients(TWO);
    assertEquals(-1, roundTripMillis(300));
    assertTrue(connectsFromNodeNamespace(PATIENCE_MS));
    clients.undo();
    assertTrue(roundTripMillis(PATIENCE_MS) >= 0);

    var peers = network.cut(ONE, TWO);
    assertFalse(connectsFromNodeNamespace(500));
    assertTrue(roundTripMillis(PATIENCE_MS) >= 0);
    peers.undo();
    assertTrue(connectsFromNodeNamespace(PATIENCE_MS));
  }

  @Test
  void delaysOutgoingPackets() throws IOException {
    awaitRoundTripBelow(150);
    var undo = network.delay(TWO, Duration.ofMillis(150), Duration.ZERO);
    var during = roundTripMillis(PATIENCE_MS);
    assertTrue(during >= 150, "round trip of " + during + " ms");
    undo.undo();
    awaitRoundTripBelow(150);
  }

  /** Other programs of the machine can make single round trips slow. */
  private void awaitRoundTripBelow(long millis) {
    long taken;
    do {
      taken = roundTripMillis(PATIENCE_MS);
      assertTrue(taken >= 0);
    } while (taken >= millis);
  }

  @Test
  void losesPacketsAndLimitsRate() throws IOException {
    var lost = network.lose(TWO, 0.999);
    assertEquals(-1, roundTripMillis(500));
    lost.undo();
    var slow = network.slow(TWO, 1000);
    assertTrue(roundTripMillis(PATIENCE_MS) >= 0);
    // The first 64 KiB pass at once, and the others take half a second.
    long limited = roundTripMillis(PATIENCE_MS, 128 << 10);
    assertTrue(limited >= 400, limited + " ms");
    slow.undo();
    assertTrue(roundTripMillis(PATIENCE_MS) >= 0);
  }
}
