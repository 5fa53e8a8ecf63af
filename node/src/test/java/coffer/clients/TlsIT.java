package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.StatusPage;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.IssuedPem;
import coffer.node.peer.tls.TlsContexts;
import coffer.trust.Authorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** HTTPS with the certificate of the node's own authority, and with the operator's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class TlsIT {
  private StartedServer server;
  private Path authority;

  @BeforeAll
  void start() throws Exception {
    server = StartedServer.start("--tls");
    authority = server.data().resolve("tls").resolve("ca.pem");
  }

  @AfterAll
  void stop() throws IOException {
    server.close();
  }

  /** Trusts the authority, and nobody else. */
  private TrustManager[] trust() {
    try (var pem = Files.newInputStream(authority)) {
      var store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null);
      store.setCertificateEntry(
          "coffer", CertificateFactory.getInstance("X.509").generateCertificate(pem));
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return factory.getTrustManagers();
    } catch (IOException | GeneralSecurityException unreadable) {
      throw new IllegalStateException(unreadable);
    }
  }

  private S3Client s3(URI endpoint) {
    return S3Client.builder()
        .endpointOverride(endpoint)
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StartedServer.credentials())
        .httpClientBuilder(Apache5HttpClient.builder().tlsTrustManagersProvider(this::trust))
        .build();
  }

  /** How the bodies of requests were signed. */
  private static final class Sent implements ExecutionInterceptor {
    private final ArrayList<String> hashes = new ArrayList<>();

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes some) {
      synchronized (hashes) {
        hashes.add(context.httpRequest().firstMatchingHeader("x-amz-content-sha256").orElse(""));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost"})
  void syncClientSupportsBothAddressingStyles(String host) {
    try (var s3 = s3(server.endpoint(host))) {
      var bucket = DirectoryBuckets.name("tls");
      s3.createBucket(DirectoryBuckets.creation(bucket));
      for (int length : new int[] {0, 1, 200_000, 9_000_000}) {
        var content = Bytes.of(length, length);
        s3.putObject(b -> b.bucket(bucket).key("a/b c"), RequestBody.fromBytes(content));
        assertArrayEquals(
            content, s3.getObjectAsBytes(b -> b.bucket(bucket).key("a/b c")).asByteArray());
      }
      s3.deleteObject(b -> b.bucket(bucket).key("a/b c"));
      s3.deleteBucket(b -> b.bucket(bucket));
    }
  }

  private SSLContext trusting() throws GeneralSecurityException {
    var context = SSLContext.getInstance("TLS");
    context.init(null, trust(), null);
    return context;
  }

  private SSLSocket connect(SSLContext context) throws IOException {
    var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", server.port());
    socket.setSoTimeout(30_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private byte[] head(String method, String target, String more) {
    var head = new StringBuilder(method + " " + target + " HTTP/1.1\r\n" + more);
    new RawClient(server.endpoint())
        .unsignedPayload(method, target)
        .forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    return (head + "\r\n").getBytes(StandardCharsets.US_ASCII);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void aConnectionOutlivesNewKeysAndEndsAfterItsLastByte(String protocol) throws Exception {
    String bucket;
    try (var s3 = s3(server.endpoint())) {
      bucket = DirectoryBuckets.create(s3, "records" + protocol.charAt(protocol.length() - 1));
    }
    var content = Bytes.of(7, 3_000_000);
    try (var socket = connect(trusting())) {
      socket.setEnabledProtocols(new String[] {protocol});
      var out = socket.getOutputStream();
      socket.startHandshake();
      // A key update in TLS 1.3, and a renegotiation in 1.2.
      socket.startHandshake();
      out.write(head("PUT", "/" + bucket + "/k", "Content-Length: " + content.length + "\r\n"));
      for (int at = 0; at < 100; at++) {
        out.write(content[at]);
      }
      out.write(content, 100, content.length - 100);
      out.write(head("GET", "/" + bucket + "/k", "Connection: close\r\n"));
      var answers = socket.getInputStream().readAllBytes();
      assertArrayEquals(
          content, Arrays.copyOfRange(answers, answers.length - content.length, answers.length));
    }
  }

  @Test
  void uploadsThatWaitForAdmissionDoNotExhaustTheHeap() throws Exception {
    var context = trusting();
    var sockets = new ArrayList<Socket>();
    var body = new byte[8 << 20];
    try (var s3 = s3(server.endpoint());
        var senders = Executors.newVirtualThreadPerTaskExecutor()) {
      var bucket = DirectoryBuckets.create(s3, "waiting");
      var head = head("PUT", "/" + bucket + "/k", "Content-Length: 100000000\r\n");
      try {
        for (int i = 0; i < 550; i++) {
          // Closing the plain socket ends a write that blocks.
          var plain = new Socket(InetAddress.getLoopbackAddress(), server.port());
          plain.setSendBufferSize(1 << 16);
          sockets.add(plain);
          var out =
              context
                  .getSocketFactory()
                  .createSocket(plain, "127.0.0.1", server.port(), true)
                  .getOutputStream();
          out.write(head);
          var _ =
              senders.submit(
                  () -> {
                    out.write(body, 0, 1_000_000);
                    return null;
                  });
        }
        assertEquals(0, s3.listObjectsV2(b -> b.bucket(bucket)).keyCount());
      } finally {
        for (var socket : sockets) {
          socket.close();
        }
      }
      s3.putObject(b -> b.bucket(bucket).key("after"), RequestBody.fromBytes(body));
    }
  }

  /** Which the bucket's policy tells apart. */
  @Test
  void policiesCanRequireTlsVersion() {
    try (var s3 = s3(server.endpoint())) {
      s3.createBucket(b -> b.bucket("tls-versions"));
      s3.putBucketPolicy(b -> b.bucket("tls-versions").policy(denial("1.3")));
      s3.listObjectsV2(b -> b.bucket("tls-versions"));
      s3.putBucketPolicy(b -> b.bucket("tls-versions").policy(denial("1.4")));
      var refused =
          assertThrows(S3Exception.class, () -> s3.listObjectsV2(b -> b.bucket("tls-versions")));
      assertEquals(403, refused.statusCode());
    }
  }

  private static String denial(String older) {
    return """
    {"Statement":{"Effect":"Deny","Principal":"*","Action":"s3:ListBucket",
     "Resource":"arn:aws:s3:::tls-versions","Condition":{"NumericLessThan":{"s3:TlsVersion":"%s"}}}}\
    """
        .formatted(older);
  }

  @Test
  void asyncClientSendsUnsignedChunksWithTrailer() {
    var sent = new Sent();
    try (var s3 =
        S3AsyncClient.builder()
            .endpointOverride(server.endpoint())
            .region(Region.of(StartedServer.REGION))
            .credentialsProvider(StartedServer.credentials())
            .overrideConfiguration(c -> c.addExecutionInterceptor(sent))
            .httpClientBuilder(
                NettyNioAsyncHttpClient.builder().tlsTrustManagersProvider(this::trust))
            .build()) {
      var bucket = DirectoryBuckets.name("tls-async");
      s3.createBucket(DirectoryBuckets.creation(bucket)).join();
      var content = Bytes.of(3, 5_000_000);
      s3.putObject(b -> b.bucket(bucket).key("k"), AsyncRequestBody.fromBytes(content)).join();
      var read =
          s3.getObject(b -> b.bucket(bucket).key("k"), AsyncResponseTransformer.toBytes()).join();
      assertArrayEquals(content, read.asByteArray());
    }
    assertTrue(sent.hashes.contains("STREAMING-UNSIGNED-PAYLOAD-TRAILER"), sent.hashes.toString());
  }

  @Test
  void untrustingClientFailsHandshake() {
    try (var s3 = server.s3()) {
      var failed = assertThrows(SdkClientException.class, s3::listBuckets);
      assertTrue(String.valueOf(failed.getMessage()).contains("PKIX"), failed.getMessage());
    }
  }

  @Test
  void backupTrustsTheAuthorityOfTheBundle() throws Exception {
    try (var s3 = s3(server.endpoint())) {
      s3.createBucket(bucket -> bucket.bucket("place"));
    }
    var refused = backup("");
    assertTrue(refused.contains("AWS_CA_BUNDLE") && refused.endsWith("exit 1"), refused);
    var malformed = backup(server.data().resolve("identity").toString());
    assertTrue(malformed.contains("not a PEM file") && malformed.endsWith("exit 1"), malformed);
    var made = backup(authority.toString());
    assertTrue(made.endsWith("exit 0"), made);
  }

  private String backup(String bundle) throws Exception {
    var environment = new HashMap<>(PythonScript.clientOf(server.endpoint()));
    environment.put("AWS_CA_BUNDLE", bundle);
    return Coffer.launch(
        environment, "backup", "--to", "s3://place", "--data", server.data().toString());
  }

  @Test
  void authorityCertificateIsPublicAndKeyIsPrivate() throws IOException {
    assertEquals("rw-------", permissions("ca.pem"));
    assertEquals("rw-------", permissions("ca.key"));
    assertEquals("rw-------", permissions("endpoint.key"));
    assertTrue(
        server.output().stream().anyMatch(l -> l.contains("export AWS_CA_BUNDLE=" + authority)),
        server.output().toString());
  }

  private String permissions(String file) throws IOException {
    return PosixFilePermissions.toString(
        Files.getPosixFilePermissions(authority.resolveSibling(file)));
  }

  @Test
  void plainHttpIsRejected() throws Exception {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(10_000);
      socket
          .getOutputStream()
          .write("GET /-/status HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      var answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
      assertTrue(!answer.contains("HTTP/1.1 2"), answer);
    } catch (IOException cut) {
      assertTrue(String.valueOf(cut.getMessage()).contains("reset"), cut.toString());
    }
    try (var s3 = s3(server.endpoint())) {
      s3.listBuckets();
    }
    assertTrue(
        server.output().stream().noneMatch(line -> line.contains("ERROR")),
        String.join("\n", server.output()));
  }

  @Test
  void operatorsCertificateIsRenewedWhileTheNodeRuns(@TempDir Path folder) throws Exception {
    var key = folder.resolve("privkey.pem");
    String[] options = {
      "--tls-certificate-file", folder + "/fullchain.pem", "--tls-key-file", key.toString()
    };
    var data = folder.resolve("data");
    var refused =
        assertThrows(IllegalStateException.class, () -> StartedServer.startIn(data, options));
    assertTrue(
        String.valueOf(refused.getMessage())
            .endsWith("\ncoffer: the TLS certificate " + options[1] + " does not exist"),
        refused.getMessage());
    assertFalse(Files.exists(data));

    var first = IssuedPem.of("s3.example.org");
    first.writeTo(folder);
    try (var node = StartedServer.start(options);
        var open = connect(node)) {
      assertEquals(first.certificate(), open.getSession().getPeerCertificates()[0]);
      var url = URI.create("https://localhost:" + node.port());
      var own =
          ClusterAuthority.certificateIn(node.data().resolve("tls")).map(TlsContexts::trusting);
      Supplier<Map<String, Long>> conditions =
          () -> HealthPages.conditions(StatusPage.ask(url, own));

      var second = IssuedPem.of("s3.example.org");
      Files.writeString(key, second.key());
      HealthPages.await(conditions, Map.of("CERTIFICATE_REFUSED", 1L)::equals);
      assertEquals(first.certificate(), shownBy(node));
      second.writeTo(folder);
      HealthPages.await(conditions, Map::isEmpty);
      assertEquals(second.certificate(), shownBy(node));

      var request = "GET /-/metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      open.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      var metrics = new String(open.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      long end = second.certificate().getNotAfter().toInstant().getEpochSecond();
      assertTrue(metrics.contains("{certificate=\"endpoint\"} " + end), metrics);

      assertEquals(0, containerHealthCheck(node));
      assertTrue(isReadyByAuthorityOf(node, node.data()));
      assertFalse(isReadyByAuthorityOf(node, server.data()), "another authority");
      var hints = String.join("\n", node.output());
      assertTrue(hints.contains("AWS_ENDPOINT_URL=https://s3.example.org:"), hints);
      assertTrue(hints.contains("console at https://s3.example.org:"), hints);
      assertFalse(hints.contains("AWS_CA_BUNDLE"), hints);
    }
  }

  /** The exit code of the image's {@code ready}. */
  private static int containerHealthCheck(StartedServer node) throws Exception {
    return new ProcessBuilder("../deploy/container/ready", Integer.toString(node.port()))
        .start()
        .waitFor();
  }

  private static boolean isReadyByAuthorityOf(StartedServer node, Path data) {
    var url = "--url=https://127.0.0.1:" + node.port();
    return Coffer.run("status", "--ready", url, "--data=" + data).endsWith("exit 0");
  }

  /** Trusts the operator's authority alone. */
  private static SSLSocket connect(StartedServer node) throws Exception {
    var trust = Authorities.only(IssuedPem.AUTHORITY.getBytes(StandardCharsets.US_ASCII));
    return (SSLSocket) trust.getSocketFactory().createSocket("127.0.0.1", node.port());
  }

  private static Certificate shownBy(StartedServer node) throws Exception {
    try (var socket = connect(node)) {
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  @Test
  void boto3AcceptsCertificateBundle() throws Exception {
    var bundle = Map.of("AWS_CA_BUNDLE", authority.toString());
    new PythonScript("test_boto3_tls.py", bundle, List.of()).run(server, server.endpoint());
  }
}
