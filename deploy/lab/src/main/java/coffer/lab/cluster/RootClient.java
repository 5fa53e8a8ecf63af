package coffer.lab.cluster;

import coffer.lab.cluster.ClusterUnderTest.Credentials;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A small client with the root user's credentials. It signs with Signature V4. */
public final class RootClient {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** Tells the lab's own requests apart from those of applications. */
  public static final String USER_AGENT = "coffer-lab";

  private static final String REGION = "us-east-1";
  private static final int CONNECT_MS = 2000;
  private static final int READ_MS = 30_000;
  private static final int DATE_LENGTH = 8;
  private static final int FAILED = 300;

  private final List<URI> endpoints;
  private final Credentials credentials;
  private final String region;

  /**
   * @param endpoints tried in turn until one takes the connection
   */
  public RootClient(List<URI> endpoints, Credentials credentials) {
    this(endpoints, credentials, REGION);
  }

  /** A client of a store in any region. */
  public RootClient(List<URI> endpoints, Credentials credentials, String region) {
    this.region = region;
    this.endpoints = List.copyOf(endpoints);
    this.credentials = credentials;
  }

  /**
   * The status and the text of a response.
   *
   * @param etag empty if it has none
   */
  public record Answer(int status, String body, String etag) {
    public boolean failed() {
      return status >= FAILED;
    }
  }

  /**
   * Calls KMS.
   *
   * @param operation for example {@code DescribeKey}
   * @param body as JSON
   */
  public Answer kms(String operation, String body) throws IOException {
    return send(
        "kms",
        "POST",
        "/",
        Map.of(
            "content-type",
            "application/x-amz-json-1.1",
            "x-amz-target",
            "TrentService." + operation),
        body);
  }

  /** Calls SQS, as {@link #kms} calls KMS. */
  public Answer sqs(String operation, String body) throws IOException {
    var headers =
        Map.of(
            "content-type", "application/x-amz-json-1.0", "x-amz-target", "AmazonSQS." + operation);
    return send("sqs", "POST", "/", headers, body);
  }

  /** Calls IAM or the operator's API. */
  public Answer iam(String action, Map<String, String> parameters) throws IOException {
    var form = new StringBuilder("Version=2010-05-08&Action=" + action);
    parameters.forEach(
        (name, value) ->
            form.append("&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
    var headers = Map.of("content-type", "application/x-www-form-urlencoded");
    return send("iam", "POST", "/", headers, form.toString());
  }

  /**
   * Defines a target that may be reached without TLS.
   *
   * @param kind {@code webhook} or {@code site}
   * @throws IOException also if it is refused
   */
  public void createTarget(String kind, String name, URI url, Map<String, String> more)
      throws IOException {
    var parameters = new TreeMap<>(more);
    parameters.putAll(
        Map.of("Kind", kind, "Name", name, "Endpoint", url.toString(), "AllowHttp", "true"));
    var answer = iam("CreateTarget", parameters);
    if (answer.failed()) {
      throw new IOException("cannot create the " + kind + " " + name + ": " + answer.body());
    }
  }

  /** Calls S3, without a query. */
  public Answer s3(String method, String path, String body) throws IOException {
    return send("s3", method, path, Map.of(), body);
  }

  /**
   * Returns a GET of S3 at the first endpoint, whose body the caller reads as a stream.
   *
   * @param headers with names in lower case
   */
  public HttpURLConnection get(String path, Map<String, String> headers) throws IOException {
    return signed(endpoints.getFirst(), "s3", "GET", path, headers, new byte[0]);
  }

  private Answer send(
      String service, String method, String path, Map<String, String> headers, String body)
      throws IOException {
    IOException unreached = new IOException("no endpoint");
    for (var endpoint : endpoints) {
      try {
        return send(endpoint, service, method, path, headers, body);
      } catch (IOException failed) {
        unreached = failed;
      }
    }
    throw unreached;
  }

  private Answer send(
      URI endpoint,
      String service,
      String method,
      String path,
      Map<String, String> headers,
      String body)
      throws IOException {
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    var connection = signed(endpoint, service, method, path, headers, bytes);
    try {
      if (bytes.length > 0) {
        connection.setDoOutput(true);
        connection.getOutputStream().write(bytes);
      }
      int status = connection.getResponseCode();
      try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
        var etag = Optional.ofNullable(connection.getHeaderField("ETag")).orElse("");
        return new Answer(
            status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8), etag);
      }
    } finally {
      connection.disconnect();
    }
  }

  private HttpURLConnection signed(
      URI endpoint,
      String service,
      String method,
      String path,
      Map<String, String> headers,
      byte[] body)
      throws IOException {
    var connection = (HttpURLConnection) endpoint.resolve(path).toURL().openConnection();
    connection.setConnectTimeout(CONNECT_MS);
    connection.setReadTimeout(READ_MS);
    connection.setRequestMethod(method);
    connection.setRequestProperty("User-Agent", USER_AGENT);
    var signed = new TreeMap<>(headers);
    signed.put("x-amz-date", TIME.format(Instant.now()));
    signed.put("x-amz-content-sha256", hash(body));
    signed.forEach(connection::setRequestProperty);
    signed.put("host", endpoint.getAuthority());
    connection.setRequestProperty("Authorization", authorization(service, method, path, signed));
    return connection;
  }

  private String authorization(
      String service, String method, String path, TreeMap<String, String> headers) {
    var time = headers.getOrDefault("x-amz-date", "");
    var names = String.join(";", headers.keySet());
    var lines =
        headers.entrySet().stream()
            .map(header -> header.getKey() + ":" + header.getValue() + "\n")
            .collect(Collectors.joining());
    var request =
        String.join(
            "\n", method, path, "", lines, names, headers.getOrDefault("x-amz-content-sha256", ""));
    var date = time.substring(0, DATE_LENGTH);
    var scope = String.join("/", date, region, service, "aws4_request");
    var text =
        String.join(
            "\n", "AWS4-HMAC-SHA256", time, scope, hash(request.getBytes(StandardCharsets.UTF_8)));
    var key = ("AWS4" + credentials.secretKey()).getBytes(StandardCharsets.UTF_8);
    for (var part : scope.split("/")) {
      key = hmac(key, part);
    }
    return "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
        .formatted(
            credentials.accessKey(), scope, names, HexFormat.of().formatHex(hmac(key, text)));
  }

  private static String hash(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      var mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
