package coffer.bench.wire;

import java.net.URI;
import java.util.Arrays;
import java.util.List;

/**
 * The address of a server, for path-style requests.
 *
 * @param bucket the bucket to use at this endpoint, for clusters with a bucket per zone; empty for
 *     the target's bucket
 */
public record Endpoint(boolean tls, String host, int port, String bucket) {

  /** Creates an endpoint that uses the target's bucket. */
  public Endpoint(boolean tls, String host, int port) {
    this(tls, host, port, "");
  }

  /**
   * Parses {@code URL,URL,...}, each with a scheme and an authority, optionally followed by a slash
   * and a bucket.
   *
   * @throws IllegalArgumentException for anything else
   */
  public static List<Endpoint> list(String text) {
    return Arrays.stream(text.split(",", -1)).map(Endpoint::parse).toList();
  }

  private static Endpoint parse(String text) {
    var uri = URI.create(text.strip());
    boolean tls = "https".equals(uri.getScheme());
    var host = uri.getHost();
    var path = uri.getRawPath();
    if (host == null || !tls && !"http".equals(uri.getScheme()) || path.lastIndexOf('/') > 0) {
      throw new IllegalArgumentException("not an endpoint such as http://127.0.0.1:9000: " + text);
    }
    return new Endpoint(
        tls,
        host,
        uri.getPort() >= 0 ? uri.getPort() : tls ? 443 : 80,
        path.isEmpty() ? "" : path.substring(1));
  }

  /** Returns the value of the Host header, without the default port of the scheme. */
  String authority() {
    return port == (tls ? 443 : 80) ? host : host + ":" + port;
  }

  @Override
  public String toString() {
    return (tls ? "https://" : "http://")
        + host
        + ":"
        + port
        + (bucket.isEmpty() ? "" : "/" + bucket);
  }
}
