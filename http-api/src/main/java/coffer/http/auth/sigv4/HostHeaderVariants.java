package coffer.http.auth.sigv4;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The variants of the Host header that a client may have signed. Some clients sign a name in lower
 * case but send it with capitals. Some omit a default port either in the signature or in the
 * request, and a proxy that terminates TLS may add or remove it: {@code s3.test}, {@code
 * s3.test:80} and {@code s3.test:443} are equivalent.
 */
final class HostHeaderVariants {
  private static final List<String> DEFAULT_PORTS = List.of(":80", ":443");

  private HostHeaderVariants() {}

  /** Returns the other variants of {@code host}. */
  static List<String> others(String host) {
    var lower = host.toLowerCase(Locale.ROOT);
    var others = new ArrayList<String>(ports(host));
    if (!lower.equals(host)) {
      others.add(lower);
      others.addAll(ports(lower));
    }
    return others;
  }

  /** Returns the variants with and without a default port; none if the host has another port. */
  private static List<String> ports(String host) {
    for (var port : DEFAULT_PORTS) {
      if (host.endsWith(port) && !host.equals(port)) {
        return List.of(host.substring(0, host.length() - port.length()));
      }
    }
    return host.lastIndexOf(':') > host.lastIndexOf(']')
        ? List.of()
        : DEFAULT_PORTS.stream().map(host::concat).toList();
  }
}
