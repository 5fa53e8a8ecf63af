package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.trust.Authorities;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that chunks get BoringSSL, and that it checks certificates as the JDK does. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Timeout(120)
final class NativeTlsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String HOST = "127.0.0.1";
  private static final String AES_128 = "TLS_AES_128_GCM_SHA256";
  private static final NodeName OTHER = new NodeName(PeerNode.CLUSTER, PeerNode.ZONE, "n2");

  private final AtomicInteger handled = new AtomicInteger();
  private final ClusterAuthority authority;
  private final PeerNode node;

  NativeTlsTest(@TempDir Path folder) {
    authority = PeerNode.authority(folder);
    node = new PeerNode(authority, "n1");
    node.serve(
        PeerPath.CHUNKS,
        call -> {
          handled.incrementAndGet();
          return CompletableFuture.completedFuture(new Answer.Whole(call.body()));
        });
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void helloThatArrivesByteByByteGetsItsOwnKindOfEngine(boolean natively) throws IOException {
    var hello = ByteBuffer.allocate(2 * Records.RECORD_BYTES);
    try (var boring = NativeEngine.client(node.tls(), HOST, 1)) {
      var client = natively ? boring.engine() : node.tls().context().createSSLEngine();
      client.setUseClientMode(true);
      client.wrap(ByteBuffer.allocate(0), hello);
    }
    var channel = new EmbeddedChannel(new EngineChoice(node.tls(), LONG));
    for (int at = 0; at < hello.position(); at++) {
      channel.writeInbound(Unpooled.wrappedBuffer(hello.array(), at, 1));
    }
    assertEquals(natively, channel.hasAttr(DetachableChannel.NATIVE_ENGINE));
    assertFalse(channel.outboundMessages().isEmpty());

    // A stream has no TLS handler that would close its engine.
    var engine = channel.pipeline().remove(SslHandler.class).engine();
    assertFalse(engine.isInboundDone());
    channel.finishAndReleaseAll();
    assertEquals(natively, engine.isInboundDone());
  }

  /** The second suite is the one that earlier releases prefer. */
  @ParameterizedTest
  @ValueSource(strings = {AES_128, "TLS_AES_256_GCM_SHA384"})
  void clientWithTheJdksEngineIsServed(String suite) throws IOException {
    assertEquals(200, status(node.tls().context(), suite));
    assertEquals(200, status(node.tls().context(), suite));
    assertEquals(2, handled.get());
  }

  @Test
  void clientWithoutACertificateIsRefused() throws IOException {
    assertNotEquals(200, status(Authorities.context(node.tls().trustManager()), AES_128));
    assertEquals(0, handled.get());
  }

  @Test
  void clientOfAnotherAuthorityIsRefused(@TempDir Path theirs) throws Exception {
    var keys = new NodeTls(PeerNode.authority(theirs), OTHER, List.of(HOST)).keyManager();
    var context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {keys}, new TrustManager[] {node.tls().trustManager()}, null);
    assertThrows(IOException.class, () -> status(context, AES_128));
    assertEquals(0, handled.get());
  }

  @Test
  void serverOfAnotherAuthorityIsRefused(@TempDir Path theirs) throws IOException {
    var server = new NodeTls(PeerNode.authority(theirs), OTHER, List.of(HOST));
    assertRefused(server, "unknown certificate authority");
  }

  @Test
  void serverWithTheCertificateOfAnotherHostIsRefused() throws IOException {
    assertRefused(new NodeTls(authority, OTHER, List.of("other.invalid")), "--cluster-host");
  }

  private void assertRefused(NodeTls tls, String reason) throws IOException {
    try (var server = PeerServer.bind(PeerNetwork.SOCKETS, tls, PeerGate.OPEN, HOST, 0)) {
      var member = PeerNode.member(OTHER.node(), server.port());
      var call = node.calls().call(member, "/chunks/", new byte[1], LONG).toCompletableFuture();
      var failure = (PeerException) assertThrows(CompletionException.class, call::join).getCause();
      assertEquals(PeerException.Unreached.class, failure.getClass());
      assertTrue(failure.getMessage().contains(reason), failure.getMessage());
    }
  }

  private int status(SSLContext context, String suite) throws IOException {
    try (var socket =
        (SSLSocket) context.getSocketFactory().createSocket(HOST, node.server().port())) {
      socket.setEnabledCipherSuites(new String[] {suite});
      var call = "POST /chunks/ HTTP/1.1\r\nHost: a\r\n" + IncomingStream.HEADER_LINE + "\r\n";
      socket.getOutputStream().write(call.getBytes(StandardCharsets.US_ASCII));
      return AnswerHead.read(socket.getInputStream()).status();
    }
  }
}
