package coffer.node.peer;

import coffer.kms.rootkey.RootKey;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** A node for tests of peer calls, on loopback and any free port. */
public final class PeerNode implements AutoCloseable {
  public static final String CLUSTER = "c1";
  public static final String ZONE = "zone1-az1";

  private final NodeTls tls;
  private volatile PeerGate gate = PeerGate.OPEN;
  private final PeerServer server;
  private final HttpPeerCalls calls;

  public PeerNode(ClusterAuthority authority, String nodeId) {
    this(authority, new NodeName(CLUSTER, ZONE, nodeId));
  }

  public PeerNode(ClusterAuthority authority, NodeName name) {
    // Otherwise it would depend on timing which engine a test gets.
    NativeEngine.load().toCompletableFuture().join();
    tls = new NodeTls(authority, name, List.of("127.0.0.1"));
    var present =
        new PeerGate(
            id -> gate.fenced().test(id),
            id -> gate.excluded().test(id),
            id -> gate.outdated().test(id));
    try {
      server = PeerServer.bind(PeerNetwork.SOCKETS, tls, present, "127.0.0.1", 0);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    calls = new HttpPeerCalls(PeerNetwork.SOCKETS, tls, present, new Workers());
  }

  public static ClusterAuthority authority(Path folder) {
    return ClusterAuthority.open(folder, rootKey(), Clock.systemUTC());
  }

  public static RootKey rootKey() {
    var bytes = new byte[RootKey.BYTES];
    bytes[0] = 1;
    return RootKey.copyOf(bytes);
  }

  /** Lets a gate judge all calls from and to this node from now on. */
  public void guard(PeerGate next) {
    gate = next;
  }

  public NodeTls tls() {
    return tls;
  }

  public PeerServer server() {
    return server;
  }

  public void serve(PeerPath path, PeerHandler handler) {
    server.serve(new Responder(path, handler));
  }

  public HttpPeerCalls calls() {
    return calls;
  }

  public Member member() {
    return member(tls.name().node(), server.port());
  }

  public static Member member(String nodeId, int port) {
    return new Member(nodeId, ZONE, "127.0.0.1", port, "r-" + nodeId, Member.State.ACTIVE, "");
  }

  @Override
  public void close() {
    calls.close();
    server.close();
  }
}
