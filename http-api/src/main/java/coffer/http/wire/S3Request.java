package coffer.http.wire;

import coffer.leniency.Strictness;
import coffer.policy.Loopback;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A parsed request. The same object is used for authentication, authorization and the operation, so
 * that all three see identical data.
 *
 * @param method upper case
 * @param rawPath the path of the request target before {@code ?}, exactly as sent, as needed for
 *     SigV4
 * @param rawQuery the part after {@code ?}, exactly as sent; may be empty
 * @param bucket from the path or from the host; empty for the service root
 * @param key decoded, 1 to 1,024 UTF-8 bytes; empty for the bucket itself
 * @param contentLength the value of Content-Length; empty for a chunked transfer
 * @param requestId returned as {@code x-amz-request-id}
 * @param connection the client connection
 * @param tlsVersion {@code 1.2} or {@code 1.3}; empty without TLS
 * @param facts collects what the handling reveals
 * @param via the access point through which the client addresses the bucket
 * @param strictness the mode of the node that handles the request
 */
public record S3Request(
    String method,
    String rawPath,
    String rawQuery,
    Query query,
    Headers headers,
    Optional<String> bucket,
    Optional<String> key,
    OptionalLong contentLength,
    Entity entity,
    String remoteAddress,
    boolean tls,
    String requestId,
    Connection connection,
    Optional<String> tlsVersion,
    RequestFacts facts,
    Optional<Via> via,
    Strictness strictness) {

  /**
   * An access point that a request addresses in place of a bucket.
   *
   * @param accessPoint its ARN
   * @param name the name in path or host: an alias, or the name for a directory bucket
   */
  public record Via(String accessPoint, String name) {}

  /** Creates a request without a tracked connection and TLS version. */
  public S3Request(
      String method,
      String rawPath,
      String rawQuery,
      Query query,
      Headers headers,
      Optional<String> bucket,
      Optional<String> key,
      OptionalLong contentLength,
      Entity entity,
      String remoteAddress,
      boolean tls,
      String requestId) {
    this(
        method,
        rawPath,
        rawQuery,
        query,
        headers,
        bucket,
        key,
        contentLength,
        entity,
        remoteAddress,
        tls,
        requestId,
        Connection.UNCOUNTED,
        Optional.empty(),
        RequestFacts.IGNORED,
        Optional.empty(),
        Strictness.LENIENT);
  }

  /** A request that the store makes to itself, as policies see it: over TLS, from no address. */
  public static S3Request internal(
      String method, String bucket, String key, Map<String, String> headers) {
    return new S3Request(
        method,
        "",
        "",
        new Query(List.of()),
        Headers.of(headers),
        Optional.of(bucket),
        Optional.of(key),
        OptionalLong.empty(),
        Entity.Whole.EMPTY,
        "",
        true,
        "");
  }

  /**
   * Whether the request has TLS, or needs none because it comes from this host: from a developer,
   * or from a local proxy that is not listed as trusted and says that its client has used HTTPS.
   */
  public boolean isConfidential() {
    return tls
        || switch (connection.route()) {
          case DIRECT, RELAYED_HTTPS -> Loopback.isHost(remoteAddress);
          case FORWARDED, RELAYED -> false;
        };
  }

  /**
   * Whether everything says that the client runs on this machine. A proxy that adds no header still
   * passes on the {@code Host} that its client has signed.
   */
  public boolean isFromThisMachine() {
    return connection.route() == Connection.Route.DIRECT
        && Loopback.isHost(remoteAddress)
        && headers.all("host").stream().allMatch(Loopback::isHostHeader);
  }

  /** The name that path or host contain: that of the access point, if there is one. */
  public Optional<String> addressed() {
    return via.isPresent() ? Optional.of(via.get().name()) : bucket;
  }

  /** The same request for another bucket or key. The raw path, which is signed, stays. */
  public S3Request to(Optional<String> otherBucket, Optional<String> otherKey) {
    return changed(
        method, rawQuery, query, headers, otherBucket, otherKey, contentLength, entity, via);
  }

  /** The same request for a bucket, through an access point or directly. */
  public S3Request to(String otherBucket, Optional<Via> accessPoint) {
    return changed(
        method,
        rawQuery,
        query,
        headers,
        Optional.of(otherBucket),
        key,
        contentLength,
        entity,
        accessPoint);
  }

  /** The same request with other headers. */
  public S3Request with(Headers otherHeaders) {
    return changed(method, rawQuery, query, otherHeaders, bucket, key, contentLength, entity, via);
  }

  /** The same request with other query parameters. The raw query, which is signed, stays. */
  public S3Request with(Query otherQuery) {
    return changed(method, rawQuery, otherQuery, headers, bucket, key, contentLength, entity, via);
  }

  /** The same request with another method. */
  public S3Request with(String otherMethod) {
    return changed(otherMethod, rawQuery, query, headers, bucket, key, contentLength, entity, via);
  }

  /** The same request without its query. */
  public S3Request withoutQuery() {
    return changed(
        method, "", new Query(List.of()), headers, bucket, key, contentLength, entity, via);
  }

  /** The same request with another body. */
  public S3Request with(OptionalLong length, Entity otherEntity) {
    return changed(method, rawQuery, query, headers, bucket, key, length, otherEntity, via);
  }

  /** The same request on a node with the given mode. */
  public S3Request with(Strictness mode) {
    if (mode == strictness) {
      return this;
    }
    return new S3Request(
        method,
        rawPath,
        rawQuery,
        query,
        headers,
        bucket,
        key,
        contentLength,
        entity,
        remoteAddress,
        tls,
        requestId,
        connection,
        tlsVersion,
        facts,
        via,
        mode);
  }

  private S3Request changed(
      String otherMethod,
      String otherRawQuery,
      Query otherQuery,
      Headers otherHeaders,
      Optional<String> otherBucket,
      Optional<String> otherKey,
      OptionalLong otherLength,
      Entity otherEntity,
      Optional<Via> otherVia) {
    return new S3Request(
        otherMethod,
        rawPath,
        otherRawQuery,
        otherQuery,
        otherHeaders,
        otherBucket,
        otherKey,
        otherLength,
        otherEntity,
        remoteAddress,
        tls,
        requestId,
        connection,
        tlsVersion,
        facts,
        otherVia,
        strictness);
  }
}
