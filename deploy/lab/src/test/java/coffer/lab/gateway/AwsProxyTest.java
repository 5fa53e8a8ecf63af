package coffer.lab.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.proxy.AwsHosts;
import coffer.lab.proxy.AwsProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The proxy in front of a gateway. The client here is a socket to the proxy, so that no name of AWS
 * is ever resolved.
 */
@Timeout(120)
final class AwsProxyTest {
  private static final AwsHosts HOSTS = new AwsHosts(List.of("zone1-az1"));
  private static final String BUCKET = "b--zone1-az1--x-s3";
  private static final String ZONAL = BUCKET + ".s3express-zone1-az1.us-east-1.amazonaws.com";

  private final Traffic traffic = new Traffic(1);
  private final BlockingQueue<RequestRecord> records = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> notes = new LinkedBlockingQueue<>();
  private final Map<String, String> variables = new HashMap<>();
  private FakeNode node;
  private Gateway gateway;
  private AwsProxy proxy;

  @BeforeEach
  void start() throws IOException {
    node = new FakeNode();
    var zones = List.of(node.zone("zone1-az1"));
    gateway =
        Gateway.start(
            zones, 0, traffic, (record, _) -> records.add(record), request -> Optional.empty());
    proxy = AwsProxy.start(gateway.endpoint(), HOSTS, AwsHosts.REGION, notes::add);
    variables.putAll(Map.of("no_proxy", "*", "ALL_PROXY", "socks5://localhost:1"));
    proxy.direct(variables);
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    gateway.close();
    node.close();
  }

  @Test
  void objectsPassBothWaysAndTheNodeLearnsOfTls() throws Exception {
    var body = new byte[300_000];
    new Random(1).nextBytes(body);
    try (var client = connect(variables)) {
      send(client, request("PUT /-/lab/k", "Content-Length: " + body.length));
      client.getOutputStream().write(body);
      assertTrue(head(client).startsWith("HTTP/1.1 200"));
      send(client, request("GET https://" + ZONAL + "/-/lab/k", "Connection: close"));
      assertTrue(head(client).startsWith("HTTP/1.1 200"));
      assertArrayEquals(body, client.getInputStream().readAllBytes());
    }
    assertEquals(new S3Call("PutObject", BUCKET, "-/lab/k"), records.take().call());
    assertEquals(new S3Call("GetObject", BUCKET, "-/lab/k"), records.take().call());
    assertEquals(Tunnel.SOURCE + " https", node.origin());
    try (var direct = new Socket("127.0.0.1", gateway.endpoint().getPort())) {
      send(direct, request("GET /k", "X-Forwarded-Proto: https"));
      head(direct);
    }
    assertEquals("127.0.0.1 https", node.origin(), "nodes do not believe this address");
  }

  @Test
  void faultsReachTheClient() throws Exception {
    var reset = TrafficRule.always(RequestFilter.ALL, new Effect.ResetBeforeAnswer());
    try (var _ = traffic.apply("reset", reset);
        var client = connect(variables)) {
      send(client, request("GET /k", "Accept: */*"));
      assertThrows(SocketException.class, () -> client.getInputStream().read());
    }
    assertEquals(RequestRecord.RESET, records.take().error());
    traffic.apply("no-answer", TrafficRule.always(RequestFilter.ALL, Effect.NoAnswer.LASTING));
    try (var impatient = connect(variables)) {
      send(impatient, request("GET /k", "Accept: */*"));
    }
    assertEquals(RequestRecord.CLIENT_CLOSED, records.take().error());
  }

  @Test
  void nothingIsForwarded() throws Exception {
    try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var address = "127.0.0.1:" + other.getLocalPort();
      for (var line : List.of("CONNECT " + address, "GET http://" + address + "/")) {
        assertRefused(line, "refused 127.0.0.1: the lab answers only for S3");
      }
      other.setSoTimeout(50);
      assertThrows(SocketTimeoutException.class, other::accept);
    }
    assertEquals(1, notes.size(), "each reason is told once");
    assertRefused("CONNECT " + ZONAL + ":80", "only over HTTPS");
    assertRefused("GET http://" + ZONAL + "/k", "only over HTTPS");
    assertRefused("CONNECT " + ZONAL + ":443@localhost:443", "without a valid host");
    assertRefused("CONNECT \033[2J:443", "without a valid host");
    assertRefused("GET /k", "without a valid host");
    assertEquals(0, node.requests());
    gateway.close();
    assertRefused("CONNECT " + ZONAL + ":443", "the lab has stopped");
  }

  @Test
  void eachProxyHasItsOwnAuthorityAndLeavesNoFile() throws Exception {
    assertEquals("localhost,127.0.0.1,::1", variables.get("no_proxy"));
    assertNull(variables.get("ALL_PROXY"));
    var others = new HashMap<String, String>();
    try (var second = AwsProxy.start(gateway.endpoint(), HOSTS, AwsHosts.REGION, notes::add)) {
      second.direct(others);
      assertThrows(SSLHandshakeException.class, () -> connect(others));
      assertTrue(notes.take().contains("trust the CA"));
      assertFalse(Files.readString(authority(others)).contains("KEY"));
      var store = authority(others).resolveSibling("ca.p12").toFile();
      var forJava = KeyStore.getInstance(store, "public".toCharArray());
      assertEquals(1, forJava.size());
      assertTrue(forJava.isCertificateEntry("coffer-lab"));
    }
    assertFalse(Files.exists(authority(others).resolveSibling("")));
  }

  private void assertRefused(String line, String reason) throws IOException {
    try (var client = toProxy()) {
      send(client, line + " HTTP/1.1\r\n\r\n");
      var status = head(client).lines().findFirst().orElseThrow();
      assertTrue(status.matches("HTTP/1.1 (403|502) .*") && status.contains(reason), status);
    }
  }

  private Socket toProxy() throws IOException {
    return new Socket("127.0.0.1", URI.create(variable(variables, "HTTPS_PROXY")).getPort());
  }

  /** Opens a tunnel, and verifies its certificate and host name with the given authority. */
  private SSLSocket connect(Map<String, String> trusting) throws Exception {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (var pem = Files.newInputStream(authority(trusting))) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    var plain = toProxy();
    send(plain, "CONNECT " + ZONAL + ":443 HTTP/1.1\r\n\r\n");
    assertTrue(head(plain).startsWith("HTTP/1.1 200"));
    var client = (SSLSocket) context.getSocketFactory().createSocket(plain, ZONAL, 443, true);
    var parameters = client.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    client.setSSLParameters(parameters);
    client.startHandshake();
    return client;
  }

  private static Path authority(Map<String, String> environment) {
    return Path.of(variable(environment, "SSL_CERT_FILE"));
  }

  private static String variable(Map<String, String> environment, String name) {
    return Objects.requireNonNull(environment.get(name));
  }

  private static String request(String line, String header) {
    return line + " HTTP/1.1\r\nHost: " + ZONAL + "\r\n" + header + "\r\n\r\n";
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(US_ASCII));
  }

  private static String head(Socket socket) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertTrue(next >= 0, head::toString);
      head.append((char) next);
    }
    return head.toString();
  }
}
