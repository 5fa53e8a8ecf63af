package coffer.lab.cluster;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A TCP relay, on whose connections data can be held up, delayed and lost. It listens at an address
 * and connects to another for each client. While that one refuses connections, it does too.
 */
final class Relay implements AutoCloseable {
  private static final long RETURN_POLL_NS = 100_000_000;
  private static final long STOP_POLL_NS = 5_000_000;
  private static final int CONNECT_MS = 5000;

  /** Bytes of a SYN and its answer, which have to pass before a connection is there. */
  private static final int HANDSHAKE_BYTES = 1;

  private static final ThreadFactory THREADS = Thread.ofVirtual().name("relay").factory();

  private final RelayPort port;
  private final Supplier<InetSocketAddress> target;
  private final Route route;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  /**
   * The way that connections take.
   *
   * @param gate holds them up
   * @param there the link of what clients send
   * @param back the link of the answers
   */
  record Route(Gate gate, Link there, Link back) {}

  private Relay(InetSocketAddress at, Supplier<InetSocketAddress> target, Route route)
      throws IOException {
    this.target = target;
    this.route = route;
    this.port = new RelayPort(at, this::take);
  }

  /**
   * Starts listening.
   *
   * @param target chosen anew for each connection
   */
  static Relay start(InetSocketAddress at, Supplier<InetSocketAddress> target, Route route)
      throws IOException {
    return new Relay(at, target, route);
  }

  int port() {
    return port.number();
  }

  /** Refuses connections, as the target does, until that listens again. */
  void refuse() {
    if (port.refuse()) {
      THREADS.newThread(this::awaitTarget).start();
    }
  }

  /** Accepts connections again, if the target does. */
  void review() {
    if (port.refuses() && !targetRefuses()) {
      port.accept();
    }
  }

  /** Watches a target that is about to stop, so that no client has to find that out. */
  void expectStop() {
    long deadline = System.nanoTime() + LocalCluster.STOP_MAX.toNanos();
    THREADS
        .newThread(
            () -> {
              while (!targetRefuses()) {
                if (port.refuses() || System.nanoTime() - deadline > 0) {
                  return;
                }
                LockSupport.parkNanos(STOP_POLL_NS);
              }
              refuse();
            })
        .start();
  }

  private void awaitTarget() {
    while (port.refuses()) {
      LockSupport.parkNanos(RETURN_POLL_NS);
      review();
    }
  }

  private boolean targetRefuses() {
    try (var probe = new Socket()) {
      probe.connect(target.get(), CONNECT_MS);
      return false;
    } catch (IOException failed) {
      return failed instanceof ConnectException;
    }
  }

  private void take(Socket client) {
    open.add(client);
    THREADS.newThread(() -> connect(client)).start();
  }

  private void connect(Socket client) {
    var node = new Socket();
    open.add(node);
    try {
      route.gate().pass();
      awaitHandshake();
      client.setTcpNoDelay(true);
      node.setTcpNoDelay(true);
      node.connect(target.get(), CONNECT_MS);
      var connection = new Connection(client, node);
      var answers = new RelayedStream(node, client, route.gate(), route.back(), connection);
      THREADS.newThread(answers::pass).start();
      new RelayedStream(client, node, route.gate(), route.there(), connection).pass();
    } catch (IOException | InterruptedException failed) {
      if (failed instanceof ConnectException) {
        refuse();
      }
      end(client);
      end(node);
    }
  }

  private final class Connection implements RelayedStream.Ending {
    private final Socket client;
    private final Socket node;
    private final AtomicInteger directions = new AtomicInteger(2);

    Connection(Socket client, Socket node) {
      this.client = client;
      this.node = node;
    }

    @Override
    public void ended() {
      if (directions.decrementAndGet() == 0) {
        broken();
      }
    }

    @Override
    public void broken() {
      end(client);
      end(node);
    }
  }

  private void awaitHandshake() {
    if (!route.there().free() || !route.back().free()) {
      long now = System.nanoTime();
      long there = route.there().arrival(HANDSHAKE_BYTES, now);
      LockSupport.parkNanos(route.back().arrival(HANDSHAKE_BYTES, there) - now);
    }
  }

  private void end(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException ignored) {
      // It is closed either way.
    }
  }

  @Override
  public void close() {
    port.close();
    open.forEach(this::end);
  }
}
