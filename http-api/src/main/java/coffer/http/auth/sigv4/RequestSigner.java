package coffer.http.auth.sigv4;

import coffer.http.wire.Headers;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The signer of requests that Coffer itself sends to an S3 store or another service with AWS's
 * signatures. See the AWS page "Create a signed AWS API request".
 */
public final class RequestSigner {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final String accessKeyId;
  private final String secret;
  private final Optional<String> sessionToken;
  private final String region;
  private final String service;
  private final SigningKey keys = new SigningKey();

  /**
   * @param service its name in signatures, for example {@code kms}
   */
  public RequestSigner(
      String accessKeyId,
      String secret,
      Optional<String> sessionToken,
      String region,
      String service) {
    this.accessKeyId = accessKeyId;
    this.secret = secret;
    this.sessionToken = sessionToken;
    this.region = region;
    this.service = service;
  }

  /**
   * Signs a request.
   *
   * @param path percent-encoded, as it is sent
   * @param query percent-encoded and sorted by name, as it is sent
   * @param headers by their names in lower case, {@code host} among them
   * @return all headers of the signed request
   */
  public Map<String, String> sign(
      String method,
      String path,
      String query,
      Map<String, String> headers,
      byte[] body,
      Instant now) {
    return sign(method, path, query, headers, Crypto.sha256Hex(body), now);
  }

  /** As {@link #sign}, for a body that is not known yet, which only S3 accepts. */
  public Map<String, String> signWithoutBody(
      String method, String path, String query, Map<String, String> headers, Instant now) {
    return sign(method, path, query, headers, "UNSIGNED-PAYLOAD", now);
  }

  private Map<String, String> sign(
      String method,
      String path,
      String query,
      Map<String, String> headers,
      String hash,
      Instant now) {
    var time = TIME.format(now);
    var day = time.substring(0, 8);
    var all = new TreeMap<>(headers);
    all.put("x-amz-content-sha256", hash);
    all.put("x-amz-date", time);
    sessionToken.ifPresent(token -> all.put("x-amz-security-token", token));
    var names = List.copyOf(all.keySet());
    var canonical = CanonicalRequest.of(method, path, query, Headers.of(all), names, hash);
    var scope = String.join("/", day, region, service, "aws4_request");
    var toSign = CanonicalRequest.toSign(time, scope, canonical);
    var signature = Crypto.hmacHex(keys.of(secret, day, region, service), toSign);
    all.put(
        "authorization",
        "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                HeaderAuth.ALGORITHM, accessKeyId, scope, String.join(";", names), signature));
    return all;
  }
}
