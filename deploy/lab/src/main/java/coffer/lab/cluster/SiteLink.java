package coffer.lab.cluster;

import coffer.lab.cluster.NodeNetwork.Undo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.SplittableRandom;

/** The link from the nodes of a network to a server outside it, which can be cut. */
public final class SiteLink implements AutoCloseable {
  private final Gate gate = new Gate();
  private final String host;
  private final Relay relay;

  /**
   * @param server as this process reaches it
   */
  public SiteLink(NodeNetwork network, URI server) throws IOException {
    var free = new Link(new SplittableRandom());
    var target = new InetSocketAddress(server.getHost(), server.getPort());
    this.host = network.clientHost();
    this.relay =
        Relay.start(
            new InetSocketAddress(host, 0), () -> target, new Relay.Route(gate, free, free));
  }

  /** Returns the server's address for the nodes. */
  public URI url() {
    return URI.create("http://" + host + ":" + relay.port());
  }

  /** Holds up all connections. What they were sent arrives afterwards, however late that is. */
  public Undo cut() {
    return gate.close();
  }

  @Override
  public void close() {
    relay.close();
    gate.remove();
  }
}
