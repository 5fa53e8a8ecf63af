package coffer.node.start;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The hosts that the built-in certificate for clients names. */
final class EndpointHosts {
  private static final Pattern DNS_NAME = Pattern.compile("\\p{Alnum}+(([-_]+|\\.)\\p{Alnum}+)*");

  private EndpointHosts() {}

  /**
   * Returns the domains, and the host that the node listens on if a certificate can name it. That
   * host is in the URL that the node prints for its clients.
   */
  static List<String> of(List<String> domains, String host) {
    return Stream.concat(domains.stream(), certifiable(host).stream()).toList();
  }

  private static Optional<String> certifiable(String host) {
    try {
      // An address with a scope, such as fe80::1%eth0, means nothing on another machine.
      return Optional.of(InetAddress.ofLiteral(host))
          .filter(address -> !address.isAnyLocalAddress() && !host.contains("%"))
          .map(InetAddress::getHostAddress);
    } catch (IllegalArgumentException notAnAddress) {
      return Optional.of(host).filter(DNS_NAME.asMatchPredicate());
    }
  }
}
