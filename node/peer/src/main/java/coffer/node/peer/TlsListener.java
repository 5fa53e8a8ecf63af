package coffer.node.peer;

import coffer.node.peer.tls.NativeEngine;
import coffer.node.peer.tls.NodeTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/** The port for the calls of other nodes: TCP with TLS and HTTP/1.1, served by Netty. */
final class TlsListener implements PeerNetwork.Listener {
  private static final Duration DRAIN = Duration.ofSeconds(2);

  /** Several TLS records at once, which is cheaper for long bodies. Each call may hold as much. */
  private static final int READ_BYTES_MAX =
      Math.clamp(PeerServer.BODIES_BYTES_MAX / 256, 32 << 10, 256 << 10);

  private final ServerThreads threads = new ServerThreads();
  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Channel listening;

  TlsListener(NodeTls tls, String host, int port, PeerChannel.Calls calls, Duration waitMax)
      throws IOException {
    var _ = NativeEngine.load();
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
            .childHandler(new PeerChannelInitializer(tls, connections, calls, threads, waitMax))
            .bind(host, port)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      threads.close(Duration.ZERO);
      throw new IOException(bound.cause());
    }
    listening = bound.channel();
  }

  @Override
  public int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  @Override
  public void close() {
    listening.close().awaitUninterruptibly();
    for (var connection : connections) {
      PeerChannel.drain(connection);
    }
    connections.newCloseFuture().awaitUninterruptibly(DRAIN.toMillis());
    connections.close().awaitUninterruptibly(DRAIN.toMillis());
    threads.close(DRAIN);
  }
}
