package coffer.http.wire;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The bucket and key that a request addresses. Clients address directory buckets by virtual host if
 * the endpoint has a domain name and by path if it is an IP address; for other buckets they use
 * either style.
 *
 * @param bucket not validated; may contain any character
 * @param key decoded; never empty when present
 */
public record Addressing(Optional<String> bucket, Optional<String> key) {
  private static final int KEY_BYTES_MAX = 1_024;

  /**
   * Resolves host and path. Fails with InvalidURI or KeyTooLongError, and with InvalidBucketName if
   * the path has an empty bucket name.
   *
   * @param host the Host header, with or without a port
   * @param domains the domain names of this server, in lower case; {@code <bucket>.<domain>} is a
   *     virtual host
   */
  public static Addressing resolve(Optional<String> host, String rawPath, List<String> domains) {
    var virtual = host.flatMap(name -> virtualBucket(name, domains));
    var path = rawPath.substring(1);
    if (virtual.isPresent()) {
      return new Addressing(virtual, key(path));
    }
    if (path.isEmpty()) {
      return new Addressing(Optional.empty(), Optional.empty());
    }
    int slash = path.indexOf('/');
    var bucket = RawTarget.decode(slash < 0 ? path : path.substring(0, slash), false);
    if (bucket.isEmpty()) {
      throw new S3Exception(S3Error.InvalidBucketName);
    }
    return new Addressing(
        Optional.of(bucket), slash < 0 ? Optional.empty() : key(path.substring(slash + 1)));
  }

  /**
   * Whether a request addresses one of the node's own endpoints, such as {@code /-/live}. With a
   * virtual host the same path is a key.
   */
  public static boolean isOfNode(S3Request request) {
    return request.rawPath().startsWith("/-/") && request.bucket().filter("-"::equals).isPresent();
  }

  /** Whether the host of a request names the bucket, so that the node's endpoints are not there. */
  public static boolean isVirtualHost(S3Request request, List<String> domains) {
    return request
        .headers()
        .first("host")
        .flatMap(host -> virtualBucket(host, domains))
        .isPresent();
  }

  private static Optional<String> virtualBucket(String host, List<String> domains) {
    var name = hostName(host);
    if (name.startsWith("[") || isIpv4(name) || domains.contains(name)) {
      return Optional.empty();
    }
    int dot = name.indexOf('.');
    if (dot > 0) {
      var label = name.substring(0, dot);
      if (label.endsWith("--x-s3") || label.endsWith("--xa-s3")) {
        return Optional.of(label);
      }
    }
    return domains.stream()
        .filter(domain -> name.endsWith("." + domain) && name.length() > domain.length() + 1)
        .map(domain -> name.substring(0, name.length() - domain.length() - 1))
        .findFirst();
  }

  /** Returns the name in a Host header: in lower case, without the port and the trailing dot. */
  public static String hostName(String host) {
    return withoutTrailingDot(withoutPort(host).toLowerCase(Locale.ROOT));
  }

  private static String withoutPort(String host) {
    int colon = host.lastIndexOf(':');
    return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
  }

  /** Removes the trailing dot of a fully qualified domain name (RFC 1034, section 3.1). */
  private static String withoutTrailingDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  private static boolean isIpv4(String name) {
    return !name.isEmpty() && Ascii.only(name, c -> c == '.' || Ascii.isDigit(c));
  }

  private static Optional<String> key(String rawKey) {
    var key = RawTarget.decode(rawKey, false);
    if (key.getBytes(StandardCharsets.UTF_8).length > KEY_BYTES_MAX) {
      throw new S3Exception(S3Error.KeyTooLongError);
    }
    return key.isEmpty() ? Optional.empty() : Optional.of(key);
  }
}
