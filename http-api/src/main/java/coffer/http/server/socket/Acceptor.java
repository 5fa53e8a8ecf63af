package coffer.http.server.socket;

import coffer.stage.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listening port. It serves a limited number of connections at a time; more wait in an {@link
 * AcceptQueue}, and beyond that in the kernel's backlog. Health checks get a few places more, since
 * clients that wait for their handshakes can hold all others. Thread-safe.
 */
public final class Acceptor {
  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  /** After a failure, such as too many open files, the same connection would be ready at once. */
  private static final int PAUSE_MS = 100;

  private static final int PLACES_PER_SPARE = 64;

  /**
   * @param backlog number of connections that may wait to be accepted
   * @param queuedMax number of accepted connections that may wait to be served
   * @param connectionsMax number of connections that are served at a time
   * @param queueTime in which a busy node serves those that wait, if it has places for them
   * @param idleTime after which a connection is closed if no byte has moved on it
   */
  public record Limits(
      int backlog, int queuedMax, int connectionsMax, Duration queueTime, Duration idleTime) {}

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
  private final Executor threads;
  private final AcceptQueue queue;
  private final int queuedMax;
  private final int sparePlaces;
  private final Duration queueTime;
  private final Duration idleTime;

  // Guarded by this. The places are negative while health checks use the spare ones.
  private int places;
  private boolean serving;

  private Acceptor(
      SocketSelector selector,
      ServerSocketChannel port,
      Limits limits,
      Executor threads,
      Handler handler)
      throws IOException {
    this.selector = selector;
    this.port = port;
    this.handler = handler;
    this.threads = threads;
    this.queue = new AcceptQueue(selector, this::serveSoon);
    this.sparePlaces = limits.connectionsMax() / PLACES_PER_SPARE;
    this.queuedMax = limits.queuedMax();
    this.queueTime = limits.queueTime();
    this.idleTime = limits.idleTime();
    this.places = limits.connectionsMax();
    this.key = selector.register(port, _ -> accept());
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
      var acceptor = new Acceptor(selector, port, limits, threads, handler);
      acceptor.awaitClient();
      // Linking the C library takes a tenth of a second, which the start need not wait for.
      CompletableFuture.runAsync(() -> UnsentLimit.applyTo(acceptor.port()));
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

  /** Moves connections from the backlog to the queue, which takes microseconds for each. */
  private synchronized void accept() {
    try {
      while (queue.size() < queuedMax) {
        var socket = port.accept();
        if (socket == null) {
          awaitClient();
          break;
        }
        enqueue(socket);
      }
    } catch (ClosedChannelException unbound) {
      return;
    } catch (IOException failed) {
      LOG.warn("cannot accept a connection: {}", failed.getMessage());
      CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS).execute(this::awaitClient);
    }
    serveSoon();
  }

  private void enqueue(SocketChannel socket) {
    try {
      queue.add(socket.setOption(StandardSocketOptions.TCP_NODELAY, true), places > 0);
    } catch (IOException gone) {
      LOG.debug("a connection ended at once: {}", Reason.of(gone));
      selector.close(socket);
    }
  }

  private synchronized void serveSoon() {
    if (!serving && (places > 0 ? queue.size() > 0 : hasSparePlace() && queue.hasHealthCheck())) {
      serving = true;
      var pace = new AcceptPace(queueTime, System.nanoTime());
      threads.execute(() -> serveBurst(pace));
    }
  }

  private boolean hasSparePlace() {
    return places > -sparePlaces;
  }

  /** Serves connections for a while, and then waits in line with the requests in progress. */
  private void serveBurst(AcceptPace pace) {
    pace.beginBurst(System.nanoTime(), queue.size());
    int served = 0;
    for (var next = next(); next != null; next = next()) {
      serve(next).whenComplete((_, _) -> leave());
      if (pace.endsBurst(System.nanoTime(), ++served)) {
        // Submitted by this thread, the task could run ahead of those that are waiting.
        CompletableFuture.delayedExecutor(0, TimeUnit.MILLISECONDS, threads)
            .execute(() -> serveBurst(pace));
        return;
      }
    }
  }

  /** Gives a place to the next connection; null ends the serving. */
  private synchronized AcceptQueue.@Nullable Waiting next() {
    var next = places > 0 ? queue.poll() : hasSparePlace() ? queue.pollHealthCheck() : null;
    if (next == null) {
      serving = false;
      return null;
    }
    places--;
    if (queue.size() == queuedMax - 1) {
      awaitClient();
    }
    return next;
  }

  private CompletionStage<?> serve(AcceptQueue.Waiting next) {
    try {
      return handler.serve(next.client, new SocketStage(selector, next, idleTime));
    } catch (RuntimeException failed) {
      LOG.error("cannot serve a connection", failed);
      selector.close(next.socket);
      return CompletableFuture.completedFuture(null);
    }
  }

  private synchronized void leave() {
    places++;
    serveSoon();
  }

  /** Stops listening, and completes when the port is free. Connections that are served remain. */
  public synchronized CompletionStage<Void> unbind() {
    selector.close(port);
    for (var waiting = queue.poll(); waiting != null; waiting = queue.poll()) {
      selector.close(waiting.socket);
    }
    return selector.released();
  }
}
