package coffer.http.server.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The connections that are accepted and not yet served. In the kernel's backlog, a health check
 * would wait behind every client that came before it. Here the clients' addresses take turns.
 * Requests for a session over plain HTTP, which clients give little time, count as one more
 * address. Health checks over plain HTTP get every second turn, so clients that pose as them can
 * take half of the turns, and no more. Thread-safe.
 */
final class AcceptQueue {
  private static final Pattern HEALTH_CHECK =
      Pattern.compile("(GET|HEAD) /(-/(ready|live|status|metrics)|minio/health/)");
  private static final Pattern SESSION = Pattern.compile("GET /[^ /?]*/*\\?session");

  /** Enough for a session of a bucket with the longest name. */
  private static final int PREFIX_BYTES = 80;

  private static final String SESSIONS = "sessions";

  private final SocketSelector selector;
  private final Runnable onHealthCheck;
  private final RoundRobinQueue<String, Waiting> queue = new RoundRobinQueue<>();
  private final RoundRobinQueue<String, Waiting> healthChecks = new RoundRobinQueue<>();
  private boolean healthCheckWasLast;

  /** A connection, with what has been read of it. */
  static final class Waiting {
    final SocketChannel socket;
    final InetSocketAddress client;
    final long since = System.nanoTime();
    ByteString prefix = ByteString.emptyByteString();

    private Waiting(SocketChannel socket) throws IOException {
      this.socket = socket;
      this.client = (InetSocketAddress) socket.getRemoteAddress();
    }

    private String address() {
      return client.getAddress().getHostAddress();
    }
  }

  /**
   * @param onHealthCheck called without this queue's lock when one is found among those that wait
   */
  AcceptQueue(SocketSelector selector, Runnable onHealthCheck) {
    this.selector = selector;
    this.onHealthCheck = onHealthCheck;
  }

  /**
   * @param hasPlace whether the first connection in the queue can be served now
   */
  synchronized void add(SocketChannel socket, boolean hasPlace) throws IOException {
    var waiting = new Waiting(socket);
    if (!hasPlace || size() > 0) {
      selector.await(selector.register(socket, _ -> onReadable(waiting)), SelectionKey.OP_READ);
    }
    queue.put(waiting.address(), waiting);
  }

  private void onReadable(Waiting waiting) {
    classify(waiting);
    if (hasHealthCheck()) {
      onHealthCheck.run();
    }
  }

  /** Reads under the lock, since the connection's stream may begin as soon as it is polled. */
  private synchronized void classify(Waiting waiting) {
    if (!queue.contains(waiting)) {
      return;
    }
    var prefix = ByteBuffer.allocate(PREFIX_BYTES);
    try {
      waiting.socket.read(prefix);
    } catch (IOException reset) {
      // Its stream will find it closed.
      return;
    }
    waiting.prefix = ByteString.fromByteBuffer(prefix.flip());
    var text = waiting.prefix.utf8String();
    if (HEALTH_CHECK.matcher(text).lookingAt()) {
      queue.remove(waiting);
      healthChecks.put(waiting.address(), waiting);
    } else if (SESSION.matcher(text).lookingAt()) {
      queue.put(SESSIONS, waiting);
    }
  }

  synchronized @Nullable Waiting poll() {
    healthCheckWasLast = hasHealthCheck() && (!healthCheckWasLast || queue.size() == 0);
    return healthCheckWasLast ? healthChecks.poll() : queue.poll();
  }

  synchronized boolean hasHealthCheck() {
    return healthChecks.size() > 0;
  }

  synchronized @Nullable Waiting pollHealthCheck() {
    return healthChecks.poll();
  }

  synchronized int size() {
    return queue.size() + healthChecks.size();
  }
}
