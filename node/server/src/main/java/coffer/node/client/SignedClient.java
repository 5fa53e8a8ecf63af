package coffer.node.client;

import coffer.http.auth.sigv4.RequestSigner;
import coffer.node.config.StartException;
import coffer.outbound.OutboundClient;
import coffer.store.text.Ascii;
import coffer.store.text.PercentCoding;
import coffer.store.text.XmlElement;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.jspecify.annotations.Nullable;

/**
 * Signed requests to one server, for replication and the commands that are its clients. Unlike the
 * SDK it reaches Coffer's own operations, passes on headers in UTF-8, and keeps the order of a
 * listing. It follows no redirect and repeats no request. All calls block, and fail with {@link
 * RemoteFailure}.
 */
public final class SignedClient implements AutoCloseable {
  private static final int ANSWER_BYTES_MAX = 16 << 20;

  /** A server that refuses a longer body may close the connection before its reason is read. */
  private static final int UNANNOUNCED_BYTES_MAX = 64 << 10;

  private static final byte[] NOTHING = {};

  private static final Pattern AWS_ENDPOINT =
      Pattern.compile(
          "^(https?://s3(?:-fips)?(?:\\.dualstack)?)(?:[.-][a-z0-9-]+)?(?=\\.amazonaws\\.com(?:\\.cn)?(?:[:/]|$))");

  private final Supplier<Keys> credentials;
  private final String region;
  private final URI endpoint;
  private final HttpHost host;
  private final String hostHeader;
  private final OutboundClient http;
  private final Map<String, Signer> signers = new ConcurrentHashMap<>();

  /** A signer keeps its derived key; credentials may be renewed. */
  private record Signer(Keys keys, RequestSigner signer) {}

  /** An access key. Its text has no secret. */
  public record Keys(String id, String secret, Optional<String> sessionToken) {
    @Override
    public String toString() {
      return id;
    }
  }

  /**
   * Needs no class of the AWS SDK, which a serving node does not have.
   *
   * @param trust empty for the machine's certificate authorities
   */
  public SignedClient(
      URI endpoint, String region, Supplier<Keys> credentials, Optional<SSLContext> trust) {
    this(endpoint, region, credentials, OutboundClient.pooled(trust));
  }

  /** Over connections that it closes at its end. */
  public SignedClient(
      URI endpoint, String region, Supplier<Keys> credentials, OutboundClient http) {
    this.credentials = credentials;
    this.region = region;
    this.endpoint = endpoint;
    this.host = HttpHost.create(endpoint);
    this.hostHeader = host.toHostString();
    this.http = http;
  }

  /**
   * @throws StartException if no endpoint is named, or it has more than a host and a port
   */
  public static SignedClient of(S3Access access) {
    return of(access, () -> OutboundClient.pooled(access.authorities().map(CaBundle::context)));
  }

  /** As {@link #of(S3Access)}, over connections that may trust other authorities. */
  public static SignedClient of(S3Access access, Supplier<OutboundClient> connections) {
    var endpoint =
        access
            .endpoint()
            .orElseThrow(
                () ->
                    new StartException(
                        "name the server with AWS_ENDPOINT_URL, or with endpoint_url in the AWS"
                            + " profile"));
    if (endpoint.getRawPath().length() > 1
        || endpoint.getRawQuery() != null
        || endpoint.getRawUserInfo() != null) {
      throw new StartException(
          "the URL of " + endpoint.getHost() + " must have only a scheme, a host and a port");
    }
    return new SignedClient(endpoint, access.region(), access::keys, connections.get());
  }

  /**
   * The client for the region that a refusal names, if that is another. It shares this one's
   * connections. Only AWS's host changes with the region: no server can send requests elsewhere.
   */
  public Optional<SignedClient> inRegionOf(RemoteFailure refusal) {
    return refusal
        .region()
        .filter(named -> !named.equals(region) || !inRegion(endpoint, named).equals(endpoint))
        .map(named -> new SignedClient(inRegion(endpoint, named), named, credentials, http));
  }

  static URI inRegion(URI endpoint, String region) {
    return URI.create(AWS_ENDPOINT.matcher(endpoint.toString()).replaceFirst("$1." + region));
  }

  public URI endpoint() {
    return endpoint;
  }

  /**
   * Calls an action of IAM or STS.
   *
   * @param service {@code iam} or {@code sts}
   * @return the element {@code ActionResult}; one without children if the action has no result
   */
  public XmlElement query(String service, String action, Map<String, String> parameters) {
    var all = new HashMap<>(parameters);
    all.put("Action", action);
    all.put("Version", service.equals("sts") ? "2011-06-15" : "2010-05-08");
    var form = Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8");
    var body = encoded(all).getBytes(StandardCharsets.UTF_8);
    var result = action + "Result";
    return send(service, "POST", "/", Map.of(), form, body)
        .xml(action + "Response")
        .child(result)
        .orElseGet(() -> new XmlElement(result, "", List.of()));
  }

  /**
   * Sends a request to S3.
   *
   * @param path {@code /bucket/key}, not encoded
   * @param query not encoded; a subresource has an empty value
   * @param headers by their names in lower case
   */
  public Answer send(
      String method,
      String path,
      Map<String, String> query,
      Map<String, String> headers,
      byte[] body) {
    return send("s3", method, path, query, headers, body);
  }

  /** As {@link #send}, without headers and body. */
  public Answer send(String method, String path, Map<String, String> query) {
    return send(method, path, query, Map.of(), NOTHING);
  }

  /** As {@link #send}, signed for another service. */
  public Answer send(
      String service,
      String method,
      String path,
      Map<String, String> query,
      Map<String, String> headers,
      byte[] body) {
    return whole(open(service, method, path, query, headers, body));
  }

  /** A GET whose body the caller reads. */
  public Download download(String path, Map<String, String> query, Map<String, String> headers) {
    return open("s3", "GET", path, query, headers, NOTHING);
  }

  /** A PUT whose body is not signed, and is written as it comes. */
  public Answer upload(
      String path, Map<String, String> query, Map<String, String> headers, HttpEntity body) {
    var signer = signer("s3");
    return whole(
        exchange(
            "PUT",
            path,
            query,
            body,
            (rawPath, rawQuery) ->
                signed(
                    headers,
                    some ->
                        signer.signWithoutBody("PUT", rawPath, rawQuery, some, Instant.now()))));
  }

  /** As {@link #send}, with an answer whose body the caller reads. */
  public Download open(
      String service,
      String method,
      String path,
      Map<String, String> query,
      Map<String, String> headers,
      byte[] body) {
    var signer = signer(service);
    return exchange(
        method,
        path,
        query,
        method.equals("PUT") || method.equals("POST") ? new ByteArrayEntity(body, null) : null,
        (rawPath, rawQuery) ->
            signed(
                headers,
                some -> signer.sign(method, rawPath, rawQuery, some, body, Instant.now())));
  }

  private RequestSigner signer(String service) {
    var keys = credentials.get();
    var known = signers.get(service);
    if (known == null || !known.keys.equals(keys)) {
      known =
          new Signer(
              keys,
              new RequestSigner(keys.id(), keys.secret(), keys.sessionToken(), region, service));
      signers.put(service, known);
    }
    return known.signer;
  }

  /**
   * Stores disagree on the canonical form of tabs and of spaces beyond ASCII, such as the U+202F in
   * the names of macOS's screenshots. So such a header is signed only if it has to be.
   */
  private Map<String, String> signed(
      Map<String, String> headers, UnaryOperator<Map<String, String>> signer) {
    var toSign = new HashMap<>(headers);
    toSign
        .entrySet()
        .removeIf(
            one ->
                !one.getKey().startsWith("x-")
                    && !Ascii.only(one.getValue(), c -> c >= ' ' && c <= '~'));
    // Google and some proxies rewrite it before the signature is checked.
    toSign.remove("accept-encoding");
    toSign.put("host", hostHeader);
    var all = new HashMap<>(headers);
    all.putAll(signer.apply(toSign));
    return all;
  }

  /**
   * @param signed the headers for an encoded path and query
   */
  private Download exchange(
      String method,
      String path,
      Map<String, String> query,
      @Nullable HttpEntity body,
      BiFunction<String, String, Map<String, String>> signed) {
    var rawPath = PercentCoding.encode(path, true);
    var rawQuery = encoded(query);
    var request = new HttpUriRequestBase(method, endpoint);
    request.setPath(rawQuery.isEmpty() ? rawPath : rawPath + "?" + rawQuery);
    signed
        .apply(rawPath, rawQuery)
        .forEach((name, value) -> request.addHeader(name, toWire(value)));
    if (body != null && body.getContentLength() > UNANNOUNCED_BYTES_MAX) {
      request.addHeader("expect", "100-continue");
    }
    request.setEntity(body);
    try {
      var response = http.open(host, request);
      var headers = new HashMap<String, String>();
      for (var header : response.getHeaders()) {
        headers.merge(
            header.getName().toLowerCase(Locale.ROOT),
            fromWire(header.getValue()),
            (a, b) -> a + "," + b);
      }
      var entity = response.getEntity();
      var download =
          new Download(
              response.getCode(),
              headers,
              entity == null
                  ? InputStream.nullInputStream()
                  : new CountedBody(entity.getContent(), entity.getContentLength()),
              request::cancel);
      if (download.status() >= 300) {
        throw RemoteFailure.refused(whole(download));
      }
      return download;
    } catch (IOException failed) {
      throw RemoteFailure.unanswered(endpoint, failed);
    }
  }

  private Answer whole(Download download) {
    try (download) {
      var body = download.body().readNBytes(ANSWER_BYTES_MAX + 1);
      if (body.length > ANSWER_BYTES_MAX) {
        throw RemoteFailure.tooLong(download.status(), ANSWER_BYTES_MAX);
      }
      return new Answer(download.status(), download.headers(), body);
    } catch (IOException failed) {
      throw RemoteFailure.unanswered(endpoint, failed);
    }
  }

  /** The connection sends each character as one byte. */
  private static String toWire(String value) {
    return new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** UTF-8 where the bytes are that, and otherwise Latin-1. */
  private static String fromWire(String value) {
    if (Ascii.only(value, c -> c < 0x80)) {
      return value;
    }
    try {
      var bytes = ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1));
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException other) {
      return value;
    }
  }

  private static String encoded(Map<String, String> parameters) {
    return new TreeMap<>(parameters)
        .entrySet().stream()
            .map(
                one ->
                    PercentCoding.encode(one.getKey(), false)
                        + "="
                        + PercentCoding.encode(one.getValue(), false))
            .collect(Collectors.joining("&"));
  }

  @Override
  public void close() {
    http.close();
  }
}
