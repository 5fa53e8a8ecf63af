package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a relay in front of an echo server. */
@Timeout(20)
final class RelayTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final Gate gate = new Gate();
  private final Link there = new Link(new SplittableRandom(1));
  private final Link back = new Link(new SplittableRandom(2));
  private ServerSocket server;
  private Relay relay;
  private Thread echoing;

  @BeforeEach
  void start() throws IOException {
    server = new ServerSocket(0, 50, LOOPBACK);
    echoing = Thread.ofVirtual().start(this::echo);
    var target = new InetSocketAddress(LOOPBACK, server.getLocalPort());
    relay =
        Relay.start(
            new InetSocketAddress(LOOPBACK, 0), () -> target, new Relay.Route(gate, there, back));
  }

  @AfterEach
  void stop() throws IOException {
    relay.close();
    server.close();
  }

  private void echo() {
    while (!server.isClosed()) {
      try {
        var socket = server.accept();
        Thread.ofVirtual()
            .start(
                () -> {
                  try (socket) {
                    socket.getInputStream().transferTo(socket.getOutputStream());
                  } catch (IOException ended) {
                    // The client has gone.
                  }
                });
      } catch (IOException closed) {
        // The test has ended.
      }
    }
  }

  /** Sends bytes, ends, and returns what comes back. */
  private byte[] exchange(byte[] sent) throws IOException {
    try (var socket = new Socket(LOOPBACK, relay.port())) {
      Thread.ofVirtual()
          .start(
              () -> {
                try {
                  socket.getOutputStream().write(sent);
                  socket.shutdownOutput();
                } catch (IOException ended) {
                  // What comes back shows it.
                }
              });
      return socket.getInputStream().readAllBytes();
    }
  }

  private long millis(int bytes) throws IOException {
    var sent = new byte[bytes];
    new SplittableRandom(bytes).nextBytes(sent);
    long start = System.nanoTime();
    assertArrayEquals(sent, exchange(sent));
    return Duration.ofNanos(System.nanoTime() - start).toMillis();
  }

  @Test
  void bytesPassUnchanged() throws IOException {
    millis(3_000_001);
  }

  @Test
  void dataIsLateInEachDirectionAndKeepsItsOrder() throws IOException {
    var condition = LinkCondition.delayed(Duration.ofMillis(100), Duration.ofMillis(20));
    var first = there.add(condition);
    var second = back.add(condition);
    assertTrue(millis(1_000_000) >= 320);
    first.undo();
    second.undo();
    assertTrue(there.free() && back.free());
  }

  @Test
  void connectionsAreRefusedWhileTheTargetIsDown() throws IOException, InterruptedException {
    var at = server.getLocalSocketAddress();
    server.close();
    echoing.join();
    relay.refuse();
    relay.review();
    assertThrows(ConnectException.class, () -> millis(1));

    server = new ServerSocket();
    server.bind(at);
    Thread.ofVirtual().start(this::echo);
    relay.review();
    millis(1);
  }

  @Test
  void aRelayNoticesByItselfThatItsTargetIsDown() throws IOException, InterruptedException {
    server.close();
    echoing.join();
    assertArrayEquals(new byte[0], exchange(new byte[0]));
    assertThrows(ConnectException.class, () -> millis(1));
  }

  @Test
  void rateIsLimited() throws IOException {
    there.add(LinkCondition.limited(1_000_000));
    assertTrue(millis(500_000) >= 490);
  }

  @Test
  void lostPacketsArriveLater() throws IOException {
    there.add(LinkCondition.losing(0.1));
    assertTrue(millis(100_000) >= 200);
  }

  @Test
  void closedGateHoldsDataAndConnections() throws IOException {
    try (var socket = new Socket(LOOPBACK, relay.port())) {
      socket.getOutputStream().write(1);
      assertEquals(1, socket.getInputStream().read());
      var one = gate.close();
      var other = gate.close();
      socket.getOutputStream().write(2);
      socket.setSoTimeout(200);
      one.undo();
      assertThrows(SocketTimeoutException.class, () -> socket.getInputStream().read());
      other.undo();
      socket.setSoTimeout(10_000);
      assertEquals(2, socket.getInputStream().read());
    }
  }
}
