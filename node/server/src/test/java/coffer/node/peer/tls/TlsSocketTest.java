package coffer.node.peer.tls;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.server.socket.Acceptor;
import coffer.http.server.socket.SocketSelector;
import com.typesafe.config.ConfigFactory;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of clients' TLS against an echo server, whose connections share one thread's buffers. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TlsSocketTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String ONE_THREAD =
      """
      pekko.actor.provider = local
      pekko.actor.default-dispatcher.executor = thread-pool-executor
      pekko.actor.default-dispatcher.thread-pool-executor.fixed-pool-size = 1
      """;

  private final ActorSystem system =
      ActorSystem.create("tls", ConfigFactory.load(ConfigFactory.parseString(ONE_THREAD)));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final SocketSelector selector = SocketSelector.start(threads);
  private Acceptor acceptor;
  private SSLContext client;

  @BeforeAll
  void listen() throws Exception {
    var issued = IssuedPem.of("localhost");
    var server = issued.context();
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("server", issued.certificate());
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    client = SSLContext.getInstance("TLS");
    client.init(null, trust.getTrustManagers(), null);
    acceptor =
        Acceptor.bind(
            selector,
            new InetSocketAddress(LOOPBACK, 0),
            new Acceptor.Limits(64, 64, 64, Duration.ofSeconds(7), Duration.ofMinutes(2)),
            system.getDispatcher(),
            (_, socket) -> {
              socket.secure(server);
              socket.readSize().expect(Long.MAX_VALUE);
              Flow.of(ByteString.class).join(socket).run(system);
              return CompletableFuture.completedStage(true);
            });
  }

  @AfterAll
  void close() {
    selector.close();
    threads.shutdown();
    system.terminate();
  }

  /** With a small window, so that the server's writes are incomplete. */
  private Socket connect() throws IOException {
    var wire = new Socket();
    wire.setReceiveBufferSize(40_000);
    wire.setSoTimeout(60_000);
    wire.connect(new InetSocketAddress(LOOPBACK, acceptor.port()));
    return wire;
  }

  private SSLSocket over(Socket wire, String protocol) throws IOException {
    var tls = (SSLSocket) client.getSocketFactory().createSocket(wire, "localhost", 1, true);
    tls.setEnabledProtocols(new String[] {protocol});
    tls.startHandshake();
    return tls;
  }

  /** Sends bytes of its own, and expects the first of them back. */
  private void echo(SSLSocket tls, int length, int awaited) throws IOException {
    var sent = new byte[length];
    new Random(length).nextBytes(sent);
    var _ =
        threads.submit(
            () -> {
              tls.getOutputStream().write(sent);
              return true;
            });
    assertArrayEquals(Arrays.copyOf(sent, awaited), tls.getInputStream().readNBytes(awaited));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void connectionsGetOnlyTheirOwnBytesBesideBrokenOnes(String protocol) throws Exception {
    var talks =
        IntStream.range(0, 9).<Callable<Boolean>>mapToObj(at -> () -> talk(at, protocol)).toList();
    for (var talk : threads.invokeAll(talks)) {
      assertTrue(talk.get());
    }
  }

  @Test
  void clientChoosesTheCipherSuite() throws IOException {
    var suites = List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384");
    int host = 0;
    for (var order : List.of(suites, suites.reversed())) {
      try (var wire = connect()) {
        // With a host name of its own, it resumes no session.
        var tls =
            (SSLSocket) client.getSocketFactory().createSocket(wire, "host" + host++, 1, true);
        tls.setEnabledCipherSuites(order.toArray(String[]::new));
        assertEquals(order.getFirst(), tls.getSession().getCipherSuite());
      }
    }
  }

  private boolean talk(int number, String protocol) throws IOException {
    try (var wire = connect()) {
      var tls = over(wire, protocol);
      int length = (6 << 20) + number;
      switch (number % 3) {
        case 0 -> echo(tls, length, length);
        case 1 -> {
          echo(tls, length, 300_000);
          wire.setSoLinger(true, 0);
        }
        default -> {
          echo(tls, 100_000 + number, 100_000 + number);
          wire.getOutputStream().write(Arrays.copyOf(new byte[] {23, 3, 3, 0, 64}, 69));
          var alert = assertThrows(SSLException.class, tls.getInputStream()::read);
          return alert.getMessage().contains("bad_record_mac");
        }
      }
      return true;
    }
  }

  @ParameterizedTest
  @CsvSource({"TLSv1.2, 3", "TLSv1.3, 10"})
  void renegotiationsAreLimitedButKeyUpdatesAreNot(String protocol, int expected)
      throws IOException {
    int served = 0;
    try (var wire = connect()) {
      var tls = over(wire, protocol);
      while (served < 10 && isServedAfterNewKeys(tls)) {
        served++;
      }
    }
    assertEquals(expected, served);
  }

  /** The handshake goes on while the socket is read. */
  private static boolean isServedAfterNewKeys(SSLSocket tls) {
    try {
      tls.startHandshake();
      int echoed = 1;
      for (int trip = 0; trip < 3 && echoed == 1; trip++) {
        tls.getOutputStream().write(1);
        echoed = tls.getInputStream().read();
      }
      return echoed == 1;
    } catch (IOException closed) {
      return false;
    }
  }

  @Test
  void clientThatHasClosedItsSideGetsItsAnswerAndTheEnd() throws Exception {
    try (var wire = connect()) {
      var tls = over(wire, "TLSv1.3");
      tls.getOutputStream().write(new byte[20_000]);
      tls.shutdownOutput();
      assertEquals(20_000, tls.getInputStream().readAllBytes().length);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 5, 6, 41})
  void recordsMayArriveCutAnywhere(int bytesPerWrite) throws IOException {
    var wire =
        new Socket() {
          @Override
          public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
              @Override
              public void write(byte[] bytes, int from, int length) throws IOException {
                for (int at = 0; at < length; at += bytesPerWrite) {
                  out.write(bytes, from + at, Math.min(bytesPerWrite, length - at));
                }
              }
            };
          }
        };
    try (wire) {
      wire.setTcpNoDelay(true);
      wire.setSoTimeout(60_000);
      wire.connect(new InetSocketAddress(LOOPBACK, acceptor.port()));
      echo(over(wire, "TLSv1.3"), 17_000, 17_000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"474554202f20", "160301ffff01", "8fff01030300"})
  void bytesThatAreNoRecordEndTheConnection(String start) throws IOException {
    try (var wire = connect()) {
      wire.getOutputStream().write(Arrays.copyOf(HexFormat.of().parseHex(start), 5_000));
      assertTrue(wire.getInputStream().readAllBytes().length < 32, "alerts at most");
    }
  }

  @Test
  void clientThatLeavesInTheHandshakeIsClosed() throws Exception {
    try (var wire = connect()) {
      wire.getOutputStream().write(new byte[] {22, 3, 1, 2, 0, 1});
      wire.shutdownOutput();
      assertTrue(wire.getInputStream().readAllBytes().length < 32, "alerts at most");
    }
  }
}
