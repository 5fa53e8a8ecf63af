package coffer.http.server.socket;

import coffer.kms.stage.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listening port. It accepts a limited number of connections at a time; more wait in the kernel's
 * backlog. Thread-safe.
 */
public final class Acceptor {
  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  /** After a failure, such as too many open files, the same connection would be ready at once. */
  private static final int PAUSE_MS = 100;

  /**
   * On a busy node each task waits for milliseconds. One connection for each would leave a health
   * check in the backlog for many seconds, and all at once would make admitted requests time out.
   */
  private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * @param backlog number of connections that may wait to be accepted
   * @param connectionsMax number of connections that are served at a time
   */
  public record Limits(int backlog, int connectionsMax) {}

  /** The server of connections. */
  @FunctionalInterface
  public interface Handler {
    /**
     * Runs a stream with the connection's stage, which closes the socket. Must not block.
     *
     * @return completes or fails when the connection no longer counts
     */
    CompletionStage<?> serve(InetSocketAddress client, SocketStage socket);
  }

  private final SocketSelector selector;
  private final ServerSocketChannel port;
  private final SelectionKey key;
  private final Handler handler;
  private final AtomicInteger places;

  private Acceptor(
      SocketSelector selector,
      ServerSocketChannel port,
      int connectionsMax,
      Executor threads,
      Handler handler)
      throws IOException {
    this.selector = selector;
    this.port = port;
    this.handler = handler;
    this.places = new AtomicInteger(connectionsMax);
    this.key = selector.register(port, ready -> threads.execute(this::accept));
  }

  /**
   * Starts listening.
   *
   * @param threads run the handler
   */
  public static Acceptor bind(
      SocketSelector selector,
      InetSocketAddress address,
      Limits limits,
      Executor threads,
      Handler handler)
      throws IOException {
    if (address.isUnresolved()) {
      throw new UnknownHostException(address.getHostString());
    }
    var port = ServerSocketChannel.open();
    try {
      port.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, limits.backlog());
      var acceptor = new Acceptor(selector, port, limits.connectionsMax(), threads, handler);
      acceptor.awaitClient();
      return acceptor;
    } catch (IOException | RuntimeException failed) {
      port.close();
      throw failed;
    }
  }

  public int port() {
    return port.socket().getLocalPort();
  }

  private void awaitClient() {
    selector.await(key, SelectionKey.OP_ACCEPT);
  }

  /** Accepts connections for a while, and then waits in line with the requests in progress. */
  private void accept() {
    long end = System.nanoTime() + BURST_NANOS;
    var socket = next();
    while (socket != null) {
      // The last one is served while another thread may accept again.
      SocketChannel following = null;
      if (places.decrementAndGet() > 0) {
        if (System.nanoTime() - end < 0) {
          following = next();
        } else {
          awaitClient();
        }
      }
      serve(socket).whenComplete((ended, failed) -> leave());
      socket = following;
    }
  }

  /** Takes a connection out of the backlog. If there is none, it waits for the next client. */
  private @Nullable SocketChannel next() {
    try {
      var socket = port.accept();
      if (socket == null) {
        awaitClient();
      }
      return socket;
    } catch (ClosedChannelException unbound) {
      return null;
    } catch (IOException failed) {
      LOG.warn("cannot accept a connection: {}", failed.getMessage());
      CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS).execute(this::awaitClient);
      return null;
    }
  }

  private CompletionStage<?> serve(SocketChannel socket) {
    try {
      socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
      var client = (InetSocketAddress) socket.getRemoteAddress();
      return handler.serve(client, new SocketStage(selector, socket));
    } catch (IOException gone) {
      LOG.debug("a connection ended at once: {}", Reason.of(gone));
    } catch (RuntimeException failed) {
      LOG.error("cannot serve a connection", failed);
    }
    selector.close(socket);
    return CompletableFuture.completedFuture(null);
  }

  private void leave() {
    if (places.getAndIncrement() == 0) {
      awaitClient();
    }
  }

  /** Stops listening, and completes when the port is free. Open connections remain. */
  public CompletionStage<Void> unbind() {
    selector.close(port);
    return selector.released();
  }
}
