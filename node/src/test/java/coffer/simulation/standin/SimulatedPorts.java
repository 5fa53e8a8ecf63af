package coffer.simulation.standin;

import coffer.http.server.ExchangeListener;
import coffer.http.server.HttpServer;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.node.cluster.ZoneActors;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.PeerGate;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.NodeTls;
import coffer.node.start.Ports;
import coffer.simulation.machine.Network;
import coffer.simulation.scheduler.SimulatedProcess;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** The ports of a simulated process. */
record SimulatedPorts(SimulatedProcess process, Network network, PeerNetwork peers)
    implements Ports {

  @Override
  public ZoneActors openZone(
      String zone, String host, int port, NodeTls tls, PeerGate gate, Executor requests) {
    // Raft's port has the same certificate and gate.
    process.put(RaftIdentity.class, new RaftIdentity(tls.name().node(), gate));
    return new SilentZone(network.listen(port, _ -> {}));
  }

  @Override
  public CompletionStage<HttpServer.Bound> openToClients(
      ActorSystem<?> system,
      HttpServer.Settings settings,
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> listener) {
    var port = new ClientPort(process);
    process.put(ClientPort.class, port);
    process.onDeath(port::close);
    return CompletableFuture.completedStage(port);
  }

  /** Commands call the node in their own process instead. */
  @Override
  public ServerSocketChannel listen(FolderSocket socket, Path data) {
    throw new UnsupportedOperationException("the simulation has no sockets");
  }

  @Override
  public void requireFree(String host, int port) {}
}
