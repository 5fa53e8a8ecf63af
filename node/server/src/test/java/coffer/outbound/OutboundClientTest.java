package coffer.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.tls.IssuedPem;
import coffer.outbound.Call.Reply;
import coffer.trust.Authorities;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutboundClientTest {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final byte[] AUTHORITY = IssuedPem.AUTHORITY.getBytes(UTF_8);

  private final List<HttpServer> servers = new ArrayList<>();
  private volatile String seen = "";

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  private int port(HttpServer server, int status) {
    server.createContext(
        "/",
        exchange -> {
          seen =
              exchange.getRequestURI() + " " + new TreeSet<>(exchange.getRequestHeaders().keySet());
          exchange.getResponseHeaders().add("Location", "/elsewhere");
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return server.getAddress().getPort();
  }

  private Call plain(int status) throws IOException {
    return call("http://127.0.0.1:" + port(HttpServer.create(ANY_PORT, 0), status));
  }

  private Call secure(String certifiedHost) throws IOException, GeneralSecurityException {
    var server = HttpsServer.create(ANY_PORT, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(IssuedPem.of(certifiedHost).context()));
    return call("https://localhost:" + port(server, 200));
  }

  private static Call call(String url) {
    return new Call(URI.create(url), Map.of(), null, Duration.ofSeconds(30));
  }

  private static Reply once(Call call, Optional<SSLContext> trust) throws IOException {
    return OutboundClient.await(OutboundClient.once(call, 0, trust));
  }

  private static int pooled(Call call) {
    try (var client = OutboundClient.pooled(Optional.empty())) {
      return client.submit(call, answer -> answer.getCode()).join();
    }
  }

  private static void assertRefused(Call call, Optional<SSLContext> trust) {
    assertTrue(Authorities.isRefusal(assertThrows(IOException.class, () -> once(call, trust))));
  }

  @Test
  void certificateNeedsAuthorityAndName() throws Exception {
    var trust = Optional.of(Authorities.only(AUTHORITY));
    assertEquals(200, once(secure("localhost"), trust).status());
    assertRefused(secure("localhost"), Optional.empty());
    assertRefused(secure("other.test"), trust);
  }

  @Test
  void systemsAuthoritiesCountBesideJavas(@TempDir Path folder) throws Exception {
    var file = Files.write(folder.resolve("ca-certificates.crt"), AUTHORITY);
    var both = Authorities.javaAnd(Optional.of(file));
    assertEquals(200, once(secure("localhost"), Optional.of(Authorities.context(both))).status());
    int ofJava = Authorities.javaAnd(Optional.empty()).getAcceptedIssuers().length;
    assertEquals(ofJava + 1, both.getAcceptedIssuers().length);
    Files.writeString(file, "damaged");
    assertEquals(ofJava, Authorities.javaAnd(Optional.of(file)).getAcceptedIssuers().length);
  }

  @Test
  void operatorsTrustStoreExcludesTheSystem() {
    System.setProperty("javax.net.ssl.trustStore", "trust.p12");
    try {
      assertEquals(Optional.empty(), Authorities.systemFile());
    } finally {
      System.clearProperty("javax.net.ssl.trustStore");
    }
  }

  /** Paths are signed, and keys may have dots and empty segments. */
  @Test
  void requestIsSentAsItIs() throws IOException {
    var target = "/b/../a//./x%2F?q=%20";
    pooled(call(plain(200).url() + target));
    assertEquals(target + " [Connection, Host, User-agent]", seen);
  }

  @Test
  void redirectIsNotFollowed() throws IOException {
    assertEquals("/elsewhere", once(plain(307), Optional.empty()).headers().get("location"));
  }

  @Test
  void pooledConnectionsUseTheProxyOnlyOnRequest() throws IOException {
    var call = plain(200);
    var proxy = new InetSocketAddress(ANY_PORT.getAddress(), plain(202).url().getPort());
    var before = ProxySelector.getDefault();
    ProxySelector.setDefault(ProxySelector.of(proxy));
    try {
      assertEquals(202, once(call, Optional.empty()).status());
      assertEquals(200, pooled(call));
      System.setProperty("coffer.proxy-all", "true");
      assertEquals(202, pooled(call));
    } finally {
      System.clearProperty("coffer.proxy-all");
      ProxySelector.setDefault(before);
    }
  }
}
