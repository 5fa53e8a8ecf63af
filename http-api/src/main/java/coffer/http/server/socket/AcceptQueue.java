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
 * would wait behind every client that came before it. Here the clients' addresses take turns, and
 * health checks over plain HTTP count as one more address: so a client that poses as one gains a
 * turn, and no more. So do requests for a session, which clients give little time. Thread-safe.
 */
final class AcceptQueue {
  private static final Pattern HEALTH_CHECK =
      Pattern.compile("(GET|HEAD) /(-/(ready|live|status|metrics)|minio/health/)");
  private static final Pattern SESSION = Pattern.compile("GET /[^ /?]*/*\\?session");

  /** Enough for a session of a bucket with the longest name. */
  private static final int PREFIX_BYTES = 80;

  private static final String SESSIONS = "sessions";
  private static final String HEALTH_CHECKS = "health checks";

  private final SocketSelector selector;
  private final RoundRobinQueue<String, Waiting> queue = new RoundRobinQueue<>();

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
  }

  AcceptQueue(SocketSelector selector) {
    this.selector = selector;
  }

  synchronized void add(SocketChannel socket) throws IOException {
    var waiting = new Waiting(socket);
    if (queue.size() > 0) {
      selector.await(selector.register(socket, _ -> classify(waiting)), SelectionKey.OP_READ);
    }
    queue.put(waiting.client.getAddress().getHostAddress(), waiting);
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
      queue.put(HEALTH_CHECKS, waiting);
    } else if (SESSION.matcher(text).lookingAt()) {
      queue.put(SESSIONS, waiting);
    }
  }

  synchronized @Nullable Waiting poll() {
    return queue.poll();
  }

  synchronized int size() {
    return queue.size();
  }
}
