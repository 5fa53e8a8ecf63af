package coffer.node.console;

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
import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID Connect provider on loopback that takes whoever comes for a given person. It demands a
 * client secret and PKCE, sends no CORS headers, and accepts each code and refresh token once.
 */
final class FakeSignOnProvider implements AutoCloseable {
  static final String SECRET = "secret-of-the-client";

  private final HttpServer server;
  private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
  private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
  private final Map<String, Map<String, Object>> refreshTokens = new ConcurrentHashMap<>();
  private volatile Map<String, Object> person = Map.of();
  private volatile Map<String, String> asked = Map.of();
  private volatile boolean polled;

  FakeSignOnProvider() throws IOException, JOSEException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Who comes next. */
  void expect(String name, String claim, Object value) {
    person = Map.of("sub", "id-" + name.hashCode(), "preferred_username", name, claim, value);
  }

  void refuse() {
    person = Map.of();
  }

  /** The parameters of the last authorization request. */
  Map<String, String> asked() {
    return asked;
  }

  /** Those that can still be used. */
  Map<String, Map<String, Object>> refreshTokens() {
    return refreshTokens;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      if (path.equals("/authorize")) {
        var back = authorize(form(exchange.getRequestURI().getRawQuery()));
        exchange.getResponseHeaders().add("Location", back);
        exchange.sendResponseHeaders(302, -1);
        return;
      }
      var body =
          exchange.getRequestMethod().equals("POST")
              ? post(path, exchange)
              : path.equals("/keys") ? new JWKSet(key).toJSONObject() : discovery();
      exchange.sendResponseHeaders(body.containsKey("error") ? 400 : 200, 0);
      exchange.getResponseBody().write(new ObjectMapper().writeValueAsBytes(body));
    }
  }

  private Map<String, Object> discovery() {
    return Map.of(
        "issuer", url(),
        "jwks_uri", url() + "/keys",
        "authorization_endpoint", url() + "/authorize",
        "token_endpoint", url() + "/token",
        "device_authorization_endpoint", url() + "/device",
        "revocation_endpoint", url() + "/revoke",
        "scopes_supported", List.of("openid", "offline_access"));
  }

  private String authorize(Map<String, String> query) {
    asked = query;
    return query.get("redirect_uri")
        + "?state="
        + query.get("state")
        + (person.isEmpty()
            ? "&error=access_denied&error_description=%3Cb%3ENot+today%3C/b%3E"
            : "&code=" + code(query));
  }

  private String code(Map<String, String> request) {
    var code = UUID.randomUUID().toString();
    codes.put(code, request);
    return code;
  }

  private Map<String, Object> post(String path, HttpExchange exchange) throws IOException {
    var client =
        "Basic " + Base64.getEncoder().encodeToString(("coffer:" + SECRET).getBytes(UTF_8));
    if (!client.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      return Map.of("error", "invalid_client");
    }
    var form = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    if (path.equals("/device")) {
      polled = false;
      return Map.of(
          "device_code",
          code(form),
          "user_code",
          "ABCD-EFGH",
          "verification_uri",
          url() + "/confirm",
          "expires_in",
          60,
          "interval",
          1);
    }
    if (path.equals("/revoke")) {
      refreshTokens.remove(form.get("token"));
      return Map.of();
    }
    if (form.containsKey("refresh_token")) {
      return tokens(refreshTokens.remove(form.get("refresh_token")), "");
    }
    if (form.containsKey("device_code") && !polled) {
      polled = true;
      return Map.of("error", "authorization_pending");
    }
    var request = codes.remove(form.getOrDefault("code", form.get("device_code")));
    return request != null
            && challenge(form.getOrDefault("code_verifier", ""))
                .equals(request.get("code_challenge"))
            && Objects.equals(request.get("redirect_uri"), form.get("redirect_uri"))
        ? tokens(person, request.getOrDefault("nonce", ""))
        : tokens(null, "");
  }

  private Map<String, Object> tokens(@Nullable Map<String, Object> holder, String nonce) {
    if (holder == null) {
      return Map.of("error", "invalid_grant");
    }
    long expires = Instant.now().getEpochSecond() + 300;
    var claims =
        new HashMap<String, Object>(
            Map.of("iss", url(), "aud", "coffer", "exp", expires, "nonce", nonce));
    claims.putAll(holder);
    var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload(claims));
    try {
      token.sign(new ECDSASigner(key));
    } catch (JOSEException impossible) {
      throw new IllegalStateException(impossible);
    }
    var refreshToken = UUID.randomUUID().toString();
    refreshTokens.put(refreshToken, holder);
    return Map.of("id_token", token.serialize(), "refresh_token", refreshToken);
  }

  private static String challenge(String verifier) {
    try {
      var digest = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(UTF_8));
      return Base64URL.encode(digest).toString();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static Map<String, String> form(String encoded) {
    var values = new HashMap<String, String>();
    for (var parameter : encoded.split("&", -1)) {
      var pair = parameter.split("=", 2);
      values.put(pair[0], URLDecoder.decode(pair[1], UTF_8));
    }
    return values;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
