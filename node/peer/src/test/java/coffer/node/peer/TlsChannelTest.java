package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of both engines against the JDK's own socket. */
@ParameterizedClass
@MethodSource("engines")
@Timeout(120)
final class TlsChannelTest {
  private final SocketChannel socket;
  private final Optional<NativeEngine> boring;
  private final SSLEngine engine;
  private final TlsChannel channel;
  private final Socket wire;
  private final SSLSocket other;

  TlsChannelTest(boolean natively, @TempDir Path folder) throws Exception {
    var name = new NodeName(PeerNode.CLUSTER, PeerNode.ZONE, "n1");
    var tls = new NodeTls(PeerNode.authority(folder), name, List.of("127.0.0.1"));
    var context = tls.context();
    try (var listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      socket = SocketChannel.open(listening.getLocalSocketAddress());
      wire = listening.accept();
    }
    other = (SSLSocket) context.getSocketFactory().createSocket(wire, null, true);
    other.setNeedClientAuth(true);
    boring = natively ? Optional.of(NativeEngine.client(tls, "127.0.0.1", 1)) : Optional.empty();
    engine =
        boring.map(NativeEngine::engine).orElseGet(() -> context.createSSLEngine("127.0.0.1", 1));
    engine.setUseClientMode(true);
    engine.setSSLParameters(NodeTls.clientParameters());
    channel = new TlsChannel(socket, engine, natively);
    var session = meanwhile(other::getSession);
    channel.handshake();
    session.get();
  }

  static Stream<Boolean> engines() {
    return Stream.of(false, NativeEngine.load().toCompletableFuture().join()).distinct();
  }

  @AfterEach
  void close() throws IOException {
    socket.close();
    wire.close();
    boring.ifPresent(NativeEngine::close);
  }

  private static <T> FutureTask<T> meanwhile(Callable<T> work) {
    var task = new FutureTask<>(work);
    Thread.startVirtualThread(task);
    return task;
  }

  /** The JDK changes keys by itself after 128 GiB. BoringSSL only follows the other side. */
  @Test
  void bodiesAroundRecordsAndBatchesArriveAcrossKeyUpdates() throws Exception {
    for (int length : new int[] {0, 16_383, 16_384, 17_408, 32_767, 278_527, 1_048_832}) {
      var body = new byte[length];
      new Random(length).nextBytes(body);
      var echo =
          meanwhile(
              () -> {
                var message = other.getInputStream().readNBytes(1 + length);
                other.startHandshake();
                other.getOutputStream().write(message);
                return message.length;
              });
      if (boring.isEmpty()) {
        engine.beginHandshake();
      }
      channel.write(new byte[] {-7}, body);
      assertEquals(249, channel.read());
      assertArrayEquals(body, channel.readFully(new byte[length]));
      assertEquals(1 + length, echo.get());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void truncatedBodyFails(boolean orderly) throws IOException {
    other.getOutputStream().write(new byte[20_000]);
    (orderly ? other : wire).shutdownOutput();
    assertThrows(EOFException.class, () -> channel.readFully(new byte[60_000]));
    assertFalse(channel.isSilent());
  }

  @Test
  void forgedRecordGivesNoByte() throws IOException {
    wire.getOutputStream().write(new byte[] {23, 3, 3, 0, 100});
    wire.getOutputStream().write(new byte[100]);
    var body = new byte[60_000];
    assertThrows(SSLException.class, () -> channel.readFully(body));
    assertArrayEquals(new byte[body.length], body);
  }

  @Test
  void sessionTicketIsSilenceButDataIsNot() throws IOException {
    assertTrue(channel.isSilent());
    other.getOutputStream().write(new byte[2]);
    assertEquals(0, channel.read());
    assertFalse(channel.isSilent());
  }
}
