package coffer.http.server;

import coffer.http.wire.Connection.Route;
import coffer.http.wire.Headers;
import coffer.policy.Cidr;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The reverse proxies whose word on a request's client is believed. Each proxy appends its peer to
 * what it was sent, so the hops are read from the last one back, up to the first that is not a
 * trusted proxy: whatever stands before that, the client wrote itself.
 *
 * <p>A header that lowers the trust in a request is believed from anybody, since a forger gains
 * nothing by it, and a proxy that the operator has not listed still tells the truth.
 */
public record TrustedProxies(List<Cidr> blocks) {
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  /** No standard header has the version; this one takes it as nginx and HAProxy spell it. */
  private static final String TLS_VERSION = "x-forwarded-tls-version";

  private static final Pattern VERSION = Pattern.compile("TLSv(1(?:\\.[0-9])?)");

  public TrustedProxies {
    blocks = List.copyOf(blocks);
  }

  /**
   * Parses an address or a block of them, such as {@code 10.0.0.0/8}. Short forms such as {@code
   * 10/8} and leading zeros are refused: programs disagree on what they mean.
   */
  public static Optional<Cidr> block(String text) {
    int slash = text.indexOf('/');
    return Hop.literal(slash < 0 ? text : text.substring(0, slash))
        .flatMap(address -> Cidr.parse(text));
  }

  /**
   * The client of one request. A proxy sends those of many clients over the same connection.
   *
   * @param peer the other end of the connection
   */
  Client client(Client peer, Headers headers) {
    if (!ForwardingHeaders.arePresent(headers)) {
      return peer;
    }
    var protocols = ForwardingHeaders.protocols(headers);
    boolean plain = protocols.contains(false);
    var hops = ForwardingHeaders.nearestFirst(headers);
    if (!trusts(peer.address()) || !hops.hasNext()) {
      return lowered(peer, headers, plain, !plain && !protocols.isEmpty());
    }
    var address = peer.address();
    Hop hop;
    do {
      hop = hops.next();
      address = hop.address().orElse(address);
    } while (hop.address().filter(this::trusts).isPresent() && hops.hasNext());
    boolean tls = !plain && hop.secure().orElse(peer.tls());
    return new Client(address, tls, tls ? tlsVersion(headers) : Optional.empty(), Route.FORWARDED);
  }

  /** The peer, with no more than the headers leave of its TLS. Its address always stays. */
  private static Client lowered(Client peer, Headers headers, boolean plain, boolean https) {
    boolean tls = peer.tls() && !plain;
    var claimed = tlsVersion(headers);
    // The versions have the form 1 or 1.x, so their texts sort as their numbers do.
    var version =
        peer.tlsVersion()
            .filter(_ -> tls)
            .map(own -> claimed.filter(other -> other.compareTo(own) < 0).orElse(own));
    return new Client(peer.address(), tls, version, https ? Route.RELAYED_HTTPS : Route.RELAYED);
  }

  private boolean trusts(String address) {
    for (var block : blocks) {
      if (block.contains(address)) {
        return true;
      }
    }
    return false;
  }

  private static Optional<String> tlsVersion(Headers headers) {
    var values = headers.all(TLS_VERSION);
    var version = VERSION.matcher(values.isEmpty() ? "" : values.getLast());
    return version.matches() ? Optional.of(version.group(1)) : Optional.empty();
  }
}
