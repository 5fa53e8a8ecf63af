package coffer.lab.gateway;

import coffer.lab.cluster.LoopbackAddresses;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A connection to the gateway that carries what a client has sent over TLS to the lab's proxy. It
 * begins with {@link #opening}, which gets no answer. The nodes are told of the TLS, so that a
 * policy with {@code aws:SecureTransport} or {@code s3:TlsVersion} decides as on AWS.
 *
 * @param tlsVersion for example {@code TLSv1.3}
 */
public record Tunnel(String tlsVersion) {
  /**
   * The address from which the gateway sends the requests of tunnels, and no others. It is the one
   * whose forwarding headers the nodes believe.
   */
  public static final String SOURCE = "127.0.0.2";

  /** Stands in for a client's tunnel when the lab reads what the client has written. */
  static final Tunnel OF_LAB = new Tunnel("TLSv1.3");

  private static final String HEADER = "x-coffer-lab-tls";
  private static final Pattern ORIGIN = Pattern.compile("https://[^/?]*/?");

  /**
   * Returns {@link #SOURCE} if the machine has that address. Otherwise all requests come from the
   * one that it has, and the nodes also believe the forwarding headers of clients.
   */
  public static String source() {
    return LoopbackAddresses.areMany() ? SOURCE : "127.0.0.1";
  }

  /** Returns the bytes that precede the client's first request. */
  public byte[] opening() {
    return ("CONNECT lab:443 HTTP/1.1\r\n" + HEADER + ": " + tlsVersion + "\r\n\r\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  static Optional<Tunnel> openedBy(MessageHead first) {
    return first.header(HEADER).filter(any -> first.word(0).equals("CONNECT")).map(Tunnel::new);
  }

  /**
   * Returns a request with a path as its target. ClickHouse sends the whole URL also within a
   * tunnel, which AWS accepts.
   */
  static MessageHead inOriginForm(MessageHead request) {
    var origin = ORIGIN.matcher(request.word(1));
    return origin.lookingAt() ? request.at("/" + request.word(1).substring(origin.end())) : request;
  }

  /** Returns a request of the client as a node gets it. */
  MessageHead forwarded(MessageHead request) {
    return request.with(
        "X-Forwarded-For: 127.0.0.1",
        "X-Forwarded-Proto: https",
        "X-Forwarded-Tls-Version: " + tlsVersion);
  }
}
