package coffer.node.start;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The hosts that the built-in certificate for clients names. */
public final class EndpointHosts {
  private static final Pattern DNS_NAME = Pattern.compile("\\p{Alnum}+(([-_]+|\\.)\\p{Alnum}+)*");

  /** A router or a host of containers may have thousands, too many for a handshake. */
  private static final int ADDRESSES_MAX = 64;

  private EndpointHosts() {}

  /**
   * Returns the domains, and the host that the node listens on if a certificate can name it. That
   * host is in the URL that the node prints for its clients. A node that listens on all addresses
   * gets those that the machine has at the start.
   */
  static List<String> of(List<String> domains, String host) {
    return of(domains, host, EndpointHosts::addressesOfMachine);
  }

  static List<String> of(List<String> domains, String host, Supplier<List<InetAddress>> machine) {
    var own =
        isWildcard(host)
            ? machine.get().stream()
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .sorted()
                .limit(ADDRESSES_MAX)
            : certifiable(host).stream();
    return Stream.concat(domains.stream(), own).toList();
  }

  /** Whether it is the address of all interfaces. */
  public static boolean isWildcard(String host) {
    try {
      return InetAddress.ofLiteral(host).isAnyLocalAddress();
    } catch (IllegalArgumentException notAnAddress) {
      return false;
    }
  }

  private static List<InetAddress> addressesOfMachine() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
    } catch (SocketException unknown) {
      // The domains still lead to the node.
      return List.of();
    }
  }

  private static Optional<String> certifiable(String host) {
    try {
      // An address with a scope, such as fe80::1%eth0, means nothing on another machine.
      return Optional.of(InetAddress.ofLiteral(host))
          .filter(_ -> !host.contains("%"))
          .map(InetAddress::getHostAddress);
    } catch (IllegalArgumentException notAnAddress) {
      return Optional.of(host).filter(DNS_NAME.asMatchPredicate());
    }
  }
}
