package coffer.policy;

import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * The hosts whose traffic stays on this machine, and so needs no TLS. No name is looked up, since
 * the answer could be another one when the connection is made.
 */
@NullMarked
public final class Loopback {
  private Loopback() {}

  /** Whether this is {@code localhost} or a loopback address, with or without brackets. */
  public static boolean isHost(String host) {
    if (host.equalsIgnoreCase("localhost")) {
      return true;
    }
    try {
      return InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException notAnAddress) {
      return false;
    }
  }

  /** Whether a {@code Host} header names this machine, also by a name below {@code localhost}. */
  public static boolean isHostHeader(String header) {
    var host = header.replaceFirst(":[0-9]*$", "");
    return isHost(host) || host.toLowerCase(Locale.ROOT).endsWith(".localhost");
  }

  /** Whether a request to this URL would cross a network without TLS. */
  public static boolean isLeftInTheClear(URI url) {
    return !"https".equalsIgnoreCase(url.getScheme())
        && (url.getHost() == null || !isHost(url.getHost()));
  }

  /**
   * Whether a service may send its client on to another URL. Plain HTTP may leave the machine only
   * if the URL of the service does, which the operator has then allowed.
   */
  public static boolean mayLeadTo(URI service, URI other) {
    return "https".equalsIgnoreCase(other.getScheme())
        || ("http".equalsIgnoreCase(other.getScheme())
            && "http".equalsIgnoreCase(service.getScheme())
            && (isLeftInTheClear(service) || !isLeftInTheClear(other)));
  }
}
