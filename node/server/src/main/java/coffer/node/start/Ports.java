package coffer.node.start;

import coffer.http.server.ExchangeListener;
import coffer.http.server.HttpServer;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.node.cluster.ZoneActors;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.NodeTls;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The network of a node: the ports that it opens, and its connections to other nodes. Only Raft's
 * port is not among them, since Ratis opens that itself.
 */
public interface Ports extends FolderSocket.Binder {
  /** The sockets of the operating system. */
  Ports SOCKETS = new SocketPorts();

  /** The network for calls between nodes. */
  PeerNetwork peers();

  /**
   * Opens the port of the zone's actor cluster, which the node has not joined yet.
   *
   * @param requests runs what follows the answers of the buckets' actors
   */
  ZoneActors openZone(
      String zone, String host, int port, NodeTls tls, PeerGate gate, Executor requests);

  /** Opens the port for clients, as {@link HttpServer#bind} does. */
  CompletionStage<HttpServer.Bound> openToClients(
      ActorSystem<?> system,
      HttpServer.Settings settings,
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> listener);

  /**
   * Tries a port without keeping it.
   *
   * @throws StartException if it cannot be opened
   */
  void requireFree(String host, int port);
}
