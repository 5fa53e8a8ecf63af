package coffer.node.start;

import coffer.http.server.ExchangeListener;
import coffer.http.server.HttpServer;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.node.cluster.ZoneActors;
import coffer.node.cluster.ZoneCluster;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.NodeTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** The ports of a real node. */
final class SocketPorts implements Ports {
  @Override
  public PeerNetwork peers() {
    return PeerNetwork.SOCKETS;
  }

  @Override
  public ZoneActors openZone(
      String zone, String host, int port, NodeTls tls, PeerGate gate, Executor requests) {
    return ZoneCluster.start(zone, host, port, tls, gate, requests);
  }

  @Override
  public CompletionStage<HttpServer.Bound> openToClients(
      ActorSystem<?> system,
      HttpServer.Settings settings,
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> listener) {
    return HttpServer.bind(system, settings, handler, listener);
  }

  @Override
  public ServerSocketChannel listen(FolderSocket socket, Path data) throws IOException {
    return socket.listen(data);
  }

  @Override
  public void requireFree(String host, int port) {
    try (var trial = new ServerSocket()) {
      trial.setReuseAddress(true);
      trial.bind(new InetSocketAddress(host, port));
    } catch (IOException taken) {
      throw ListenFailure.of(host, port, taken);
    }
  }
}
