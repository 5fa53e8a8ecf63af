package coffer.node.peer;

import coffer.node.peer.CallAdmission.Accepted;
import coffer.node.peer.CallAdmission.Turned;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.store.HeapShare;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The server for calls of other nodes, over HTTPS with mutual authentication. Clients without a
 * certificate of this cluster are refused, except on the paths that {@link PeerPath} opens to
 * anyone.
 */
public final class PeerServer implements AutoCloseable {

  /** Limit of the bodies of all current calls with chunks, and again of those of other calls. */
  static final long BODIES_BYTES_MAX =
      Math.clamp(HeapShare.PEER_CHUNKS.bytes(), PeerCalls.BODY_BYTES_MAX, 512L << 20);

  /** Limit of the body of a call from a client without a certificate, in bytes. */
  private static final int STRANGER_BYTES_MAX = 4 * 1024;

  private final NodeTls tls;
  private final PeerGate gate;

  private final Map<PeerPath, PeerHandler> handlers = new ConcurrentHashMap<>();

  private final AtomicLong chunkBodies = new AtomicLong();
  private final AtomicLong otherBodies = new AtomicLong();
  private final Map<String, AtomicLong> callsByNode = new ConcurrentHashMap<>();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final PeerNetwork.Listener listener;

  private PeerServer(PeerNetwork network, NodeTls tls, PeerGate gate, String host, int port)
      throws IOException {
    this.tls = tls;
    this.gate = gate;
    handlers.put(
        PeerPath.PING, _ -> CompletableFuture.completedStage(new Answer.Whole(new byte[0])));
    listener = network.listen(tls, host, port, new Arriving());
  }

  /**
   * Starts listening. Calls are refused as {@link PeerRefusal#STARTING} until they are served.
   *
   * @param gate decides whose calls are answered
   * @param port 0 for any free one
   */
  public static PeerServer bind(
      PeerNetwork network, NodeTls tls, PeerGate gate, String host, int port) throws IOException {
    return new PeerServer(network, tls, gate, host, port);
  }

  public int port() {
    return listener.port();
  }

  /** Answers the calls of a path from now on, in place of an earlier responder. */
  public void serve(Responder responder) {
    handlers.put(responder.path(), responder.handler());
  }

  public void serve(List<Responder> responders) {
    responders.forEach(this::serve);
  }

  /** Number of calls that have arrived from a node; while it grows, the node runs. */
  public long callsFrom(String nodeId) {
    var calls = callsByNode.get(nodeId);
    return calls == null ? 0 : calls.get();
  }

  private final class Arriving implements PeerChannel.Calls {
    @Override
    public CallAdmission admit(
        HttpRequest head, Optional<NodeName> caller, InetAddress from, boolean crowded) {
      var target = head.uri();
      var path = PeerPath.of(target);
      if (path.isPresent() && path.get().access() == PeerPath.Access.ANYONE) {
        return head.method().equals(HttpMethod.POST)
            ? accept(path.get(), target, new PeerCaller("", "", from), STRANGER_BYTES_MAX, false)
            : new Turned(HttpResponseStatus.METHOD_NOT_ALLOWED, "", false);
      }
      var known = caller.filter(name -> name.cluster().equals(tls.name().cluster()));
      if (known.isEmpty()) {
        return new Turned(PeerRefusal.FORBIDDEN, "", false);
      }
      var node = new PeerCaller(known.get().node(), known.get().zone(), from);
      if (gate.fenced().test(node.node())) {
        return new Turned(PeerRefusal.FENCED, "", true);
      }
      if (!mayCall(known.get(), target)) {
        boolean outdated = gate.outdated().test(node.node());
        return new Turned(outdated ? PeerRefusal.OUTDATED : PeerRefusal.NOT_A_MEMBER, "", true);
      }
      callsByNode.computeIfAbsent(node.node(), _ -> new AtomicLong()).incrementAndGet();
      return path.isPresent()
          ? accept(
              path.get(), target, node, PeerCalls.BODY_BYTES_MAX, !crowded || isUrgent(path.get()))
          : new Turned(PeerRefusal.UNKNOWN_PATH, "", true);
    }

    private CallAdmission accept(
        PeerPath path, String target, PeerCaller caller, int bytesMax, boolean lasting) {
      var handler = handlers.get(path);
      if (handler == null) {
        return new Turned(PeerRefusal.STARTING, "", lasting);
      }
      var tail = target.substring(path.text().length());
      return new Accepted(
          body -> handler.handle(new PeerHandler.Call(caller, tail, body)),
          handler::arrayFor,
          handler::sent,
          bytesMax,
          lasting);
    }

    @Override
    public boolean mayCall(NodeName caller, String path) {
      return gate.admitsCallFrom(caller.node(), path);
    }

    private static boolean isUrgent(PeerPath path) {
      return path.traffic() == PeerTraffic.STATUS || path.traffic() == PeerTraffic.CONTROL;
    }

    @Override
    public boolean reserve(PeerTraffic traffic, long bytes) {
      if (bytes > 0 && bodies(traffic).addAndGet(bytes) > BODIES_BYTES_MAX) {
        release(traffic, bytes);
        return false;
      }
      return true;
    }

    @Override
    public void release(PeerTraffic traffic, long bytes) {
      bodies(traffic).addAndGet(-bytes);
    }

    private AtomicLong bodies(PeerTraffic traffic) {
      return traffic == PeerTraffic.CHUNKS ? chunkBodies : otherBodies;
    }
  }

  /** Waits briefly for calls in progress, then closes their connections. Blocks. */
  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      listener.close();
    }
  }
}
