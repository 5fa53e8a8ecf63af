package coffer.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A provider on loopback with Google's form of the device flow. It serves only the client {@code
 * tv}, takes no parameters beyond those that Google lists, and never replaces its refresh token.
 */
final class FakeGoogle implements AutoCloseable {
  static final String SECRET = "secret-of-tv";
  private static final Set<String> START = Set.of("client_id=tv", "scope=openid email");
  private static final Set<String> POLL =
      Set.of("device_code=4/d", "grant_type=urn:ietf:params:oauth:grant-type:device_code");
  private static final Set<String> RENEWAL =
      Set.of("refresh_token=1//r", "grant_type=refresh_token");

  private record Answer(int status, Map<String, Object> body) {}

  private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final Queue<Answer> refusals = new ConcurrentLinkedQueue<>();
  private final String idToken;
  private volatile boolean overQuota;
  private volatile boolean revoked;

  FakeGoogle() throws IOException, JOSEException {
    Map<String, Object> claims =
        Map.of(
            "iss",
            url(),
            "aud",
            "tv",
            "azp",
            "tv",
            "sub",
            "1081",
            "email",
            "gina@example.com",
            "hd",
            "example.com",
            "exp",
            Instant.now().getEpochSecond() + 3600);
    var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload(claims));
    token.sign(new ECDSASigner(key));
    idToken = token.serialize();
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  void refuseOnePoll(int status, String code) {
    refusals.add(error(status, code));
  }

  void exhaustQuota() {
    overQuota = true;
  }

  boolean revoked() {
    return revoked;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      var form =
          URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
      var client = "Basic " + Base64.getEncoder().encodeToString(("tv:" + SECRET).getBytes(UTF_8));
      boolean admitted =
          exchange.getRequestMethod().equals("GET")
              || client.equals(exchange.getRequestHeaders().getFirst("Authorization"));
      var answer =
          admitted ? answer(path, Set.of(form.split("&", -1))) : error(401, "invalid_client");
      exchange.sendResponseHeaders(answer.status, 0);
      exchange.getResponseBody().write(new ObjectMapper().writeValueAsBytes(answer.body));
    }
  }

  private Answer answer(String path, Set<String> form) {
    return switch (path) {
      case "/certs" -> new Answer(200, new JWKSet(key).toJSONObject());
      case "/device/code" -> form.equals(START) ? start() : error(400, "invalid_request");
      case "/token" -> tokens(form);
      case "/revoke" -> {
        revoked = form.contains("token=1//r");
        yield new Answer(200, Map.of());
      }
      default ->
          new Answer(
              200,
              Map.of(
                  "issuer",
                  url(),
                  "authorization_endpoint",
                  url() + "/auth",
                  "device_authorization_endpoint",
                  url() + "/device/code",
                  "token_endpoint",
                  url() + "/token",
                  "revocation_endpoint",
                  url() + "/revoke",
                  "jwks_uri",
                  url() + "/certs",
                  "scopes_supported",
                  List.of("openid", "email", "profile")));
    };
  }

  private Answer start() {
    return overQuota
        ? new Answer(403, Map.of("error_code", "rate_limit_exceeded"))
        : new Answer(
            200,
            Map.of(
                "device_code",
                "4/d",
                "user_code",
                "WXY-ZAB",
                "verification_url",
                url() + "/device",
                "expires_in",
                60,
                "interval",
                1));
  }

  private Answer tokens(Set<String> form) {
    if (form.equals(RENEWAL)) {
      return new Answer(200, Map.of("id_token", idToken));
    }
    if (!form.equals(POLL)) {
      return error(400, "invalid_grant");
    }
    return refusals.isEmpty()
        ? new Answer(200, Map.of("id_token", idToken, "refresh_token", "1//r"))
        : refusals.remove();
  }

  private static Answer error(int status, String code) {
    return new Answer(status, Map.of("error", code));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
