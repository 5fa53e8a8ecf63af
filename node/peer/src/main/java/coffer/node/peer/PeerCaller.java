package coffer.node.peer;

import java.net.InetAddress;

/**
 * Who has made a call. On a path that is open to anyone, only the address is known.
 *
 * @param node the id in its certificate, or empty
 * @param zone the zone in its certificate, or empty
 */
public record PeerCaller(String node, String zone, InetAddress address) {

  /** A node that calls within this process. */
  public static PeerCaller of(Member node) {
    return new PeerCaller(node.nodeId(), node.zone(), InetAddress.getLoopbackAddress());
  }
}
