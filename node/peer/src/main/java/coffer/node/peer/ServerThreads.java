package coffer.node.peer;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The event loops of the port between nodes. A connection begins on the common ones, which do the
 * handshakes and decrypt long bodies. If its first call shows that it carries something more
 * urgent, it moves to loops that do neither.
 */
final class ServerThreads {
  private static final int LOOPS = Math.max(2, Runtime.getRuntime().availableProcessors());

  private final EventLoopGroup common = loops("peer-server", LOOPS);
  private final EventLoopGroup index = loops("peer-index", LOOPS);
  private final EventLoopGroup status = loops("peer-status", 1);

  private static EventLoopGroup loops(String name, int threads) {
    return new NioEventLoopGroup(threads, new DefaultThreadFactory(name, true));
  }

  EventLoopGroup common() {
    return common;
  }

  /** Empty for the kinds that stay on the common loops. */
  Optional<EventLoopGroup> reservedFor(PeerTraffic traffic) {
    return switch (traffic) {
      case STATUS -> Optional.of(status);
      case CONTROL, INDEX, SESSIONS -> Optional.of(index);
      case CHUNKS, QUEUES, BACKGROUND, STREAMS -> Optional.empty();
    };
  }

  /** Ends the threads. Blocks. */
  void close(Duration waitMax) {
    Stream.of(common, index, status)
        .map(loops -> loops.shutdownGracefully(0, waitMax.toMillis(), TimeUnit.MILLISECONDS))
        .toList()
        .forEach(ended -> ended.awaitUninterruptibly());
  }
}
