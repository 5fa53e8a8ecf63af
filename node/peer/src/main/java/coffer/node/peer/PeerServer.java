package coffer.node.peer;

import coffer.node.peer.Admission.Accepted;
import coffer.node.peer.Admission.Turned;
import coffer.node.peer.PeerHandler.Answer;
import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeName;
import coffer.node.peer.tls.NodeTls;
import coffer.stage.StageFailure;
import coffer.store.HeapShare;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The server for calls of other nodes, over HTTPS with mutual authentication. Clients without a
 * certificate of this cluster are refused, except for calls {@link #registerUnauthenticated
 * registered for them}.
 */
public final class PeerServer implements AutoCloseable {
  private static final Duration DRAIN = Duration.ofSeconds(2);

  /** Limit of the bodies of all current calls with chunks, and again of those of other calls. */
  private static final long BODIES_BYTES_MAX =
      Math.clamp(HeapShare.PEER_CHUNKS.bytes(), PeerCalls.BODY_BYTES_MAX, 512L << 20);

  /** Several TLS records at once, which is cheaper for long bodies. Each call may hold as much. */
  private static final int READ_BYTES_MAX = Math.clamp(BODIES_BYTES_MAX / 256, 32 << 10, 256 << 10);

  /** The text of the refusal, with status 403, that makes its receiver stop for good. */
  public static final String FENCED = "fenced";

  private static final String NO_HANDLER = "no handler for this path";

  private final NodeTls tls;
  private volatile PeerGate gate = PeerGate.OPEN;

  private final ConcurrentSkipListMap<String, PeerHandler> handlers =
      new ConcurrentSkipListMap<>(
          Comparator.comparingInt(String::length).reversed().thenComparing(path -> path));
  private final ConcurrentSkipListMap<String, UnauthenticatedHandler> forStrangers =
      new ConcurrentSkipListMap<>();
  private final AtomicLong chunkBodies = new AtomicLong();
  private final AtomicLong otherBodies = new AtomicLong();
  private final Map<String, AtomicLong> callsByNode = new ConcurrentHashMap<>();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final ServerThreads threads = new ServerThreads();
  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Channel listening;

  private PeerServer(NodeTls tls, String host, int port, Duration waitMax) throws IOException {
    this.tls = tls;
    var _ = NativeEngine.load();
    register(Traffic.PING, _ -> CompletableFuture.completedStage(new Answer.Whole(new byte[0])));
    var bound =
        new ServerBootstrap()
            .group(threads.common())
            .channelFactory((ChannelFactory<ServerChannel>) DetachableChannel.Listener::new)
            .option(ChannelOption.SO_BACKLOG, PeerChannelInitializer.BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, HeapBuffers.POOL)
            .childOption(
                ChannelOption.RCVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(64, 2_048, READ_BYTES_MAX))
            .childHandler(new PeerChannelInitializer(tls, connections, new Arriving(), waitMax))
            .bind(host, port)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      threads.close(Duration.ZERO);
      throw new IOException(bound.cause());
    }
    this.listening = bound.channel();
  }

  /**
   * Starts listening. Calls are refused with 503 until their handler is registered.
   *
   * @param port 0 for any free one
   */
  public static PeerServer bind(NodeTls tls, String host, int port) throws IOException {
    return bind(tls, host, port, PeerChannelInitializer.WAIT_MAX);
  }

  static PeerServer bind(NodeTls tls, String host, int port, Duration waitMax) throws IOException {
    return new PeerServer(tls, host, port, waitMax);
  }

  public int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  /**
   * Registers a handler for paths that begin with {@code prefix}; the longest matching prefix wins.
   */
  public void register(String prefix, PeerHandler handler) {
    handlers.put(prefix, handler);
  }

  /** Registers a handler for POST requests to exactly this path, from any client. */
  public void registerUnauthenticated(String path, UnauthenticatedHandler handler) {
    forStrangers.put(path, handler);
  }

  /** Answers only the calls that the gate admits from now on; see {@link #saysFenced}. */
  public void guard(PeerGate gate) {
    this.gate = gate;
  }

  /** Number of calls that have arrived from a node; while it grows, the node runs. */
  public long callsFrom(String nodeId) {
    var calls = callsByNode.get(nodeId);
    return calls == null ? 0 : calls.get();
  }

  /** Whether a call failed because the called node has shut out this one. */
  public static boolean saysFenced(Throwable failure) {
    return failure instanceof PeerException refused
        && refused.status() == HttpResponseStatus.FORBIDDEN.code()
        && FENCED.equals(refused.getMessage());
  }

  /** Whether a call failed because the called node does not know this one as a member. */
  public static boolean saysNotAMember(Throwable failure) {
    return failure instanceof PeerException && PeerGate.NOT_A_MEMBER.equals(failure.getMessage());
  }

  /** Whether a call failed because the node is still starting, or its release lacks the call. */
  public static boolean saysNoHandler(Throwable failure) {
    return PeerException.hasStatus(failure, HttpResponseStatus.SERVICE_UNAVAILABLE.code())
        && NO_HANDLER.equals(StageFailure.cause(failure).getMessage());
  }

  private final class Arriving implements PeerChannel.Calls {
    @Override
    public Admission admit(HttpRequest head, Optional<NodeName> caller, InetAddress from) {
      var path = head.uri();
      var stranger = forStrangers.get(path);
      if (stranger != null) {
        return head.method().equals(HttpMethod.POST)
            ? new Accepted(
                body -> stranger.handle(from, body),
                byte[]::new,
                _ -> {},
                UnauthenticatedHandler.BODY_BYTES_MAX,
                false)
            : new Turned(HttpResponseStatus.METHOD_NOT_ALLOWED, "", false);
      }
      var known = caller.filter(name -> name.cluster().equals(tls.name().cluster()));
      if (known.isEmpty()) {
        return new Turned(HttpResponseStatus.FORBIDDEN, "", false);
      }
      if (gate.fenced().test(known.get().node())) {
        return new Turned(HttpResponseStatus.FORBIDDEN, FENCED, true);
      }
      if (!mayCall(known.get(), path)) {
        var why =
            gate.outdated().test(known.get().node()) ? PeerGate.OUTDATED : PeerGate.NOT_A_MEMBER;
        return new Turned(HttpResponseStatus.SERVICE_UNAVAILABLE, why, true);
      }
      callsByNode.computeIfAbsent(known.get().node(), _ -> new AtomicLong()).incrementAndGet();
      for (Map.Entry<String, PeerHandler> entry : handlers.entrySet()) {
        if (path.startsWith(entry.getKey())) {
          var handler = entry.getValue();
          var rest = path.substring(entry.getKey().length());
          return new Accepted(
              body -> handler.handle(new PeerHandler.Call(known.get(), rest, body)),
              handler::arrayFor,
              handler::sent,
              PeerCalls.BODY_BYTES_MAX,
              isKept(path));
        }
      }
      return new Turned(HttpResponseStatus.SERVICE_UNAVAILABLE, NO_HANDLER, true);
    }

    @Override
    public boolean mayCall(NodeName caller, String path) {
      return gate.admitsCallFrom(caller.node(), path);
    }

    private boolean isKept(String path) {
      return connections.size() <= PeerChannelInitializer.CONNECTIONS_KEPT_MAX
          || Traffic.of(path) == Traffic.STATUS
          || Traffic.of(path) == Traffic.CONTROL;
    }

    @Override
    public boolean reserve(Traffic traffic, long bytes) {
      if (bytes > 0 && bodies(traffic).addAndGet(bytes) > BODIES_BYTES_MAX) {
        release(traffic, bytes);
        return false;
      }
      return true;
    }

    @Override
    public void release(Traffic traffic, long bytes) {
      bodies(traffic).addAndGet(-bytes);
    }

    private AtomicLong bodies(Traffic traffic) {
      return traffic == Traffic.CHUNKS ? chunkBodies : otherBodies;
    }

    @Override
    public Optional<EventLoopGroup> loopsFor(Traffic traffic) {
      return threads.reservedFor(traffic);
    }
  }

  /** Waits briefly for calls in progress, then closes their connections. Blocks. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    listening.close().awaitUninterruptibly();
    for (var connection : connections) {
      PeerChannel.drain(connection);
    }
    connections.newCloseFuture().awaitUninterruptibly(DRAIN.toMillis());
    connections.close().awaitUninterruptibly(DRAIN.toMillis());
    threads.close(DRAIN);
  }
}
