package coffer.node.index.checkpoint;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/** Relays on loopback that share one rate, and count the bytes of both directions. */
final class ThrottledLink implements AutoCloseable {
  /** Time of which an idle link may make up the bytes. */
  private static final long BURST_NANOS = 50_000_000;

  private final long bytesPerSecond;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong freeAt = new AtomicLong(System.nanoTime());
  private final List<ServerSocket> relays = new CopyOnWriteArrayList<>();

  ThrottledLink(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  long bytes() {
    return bytes.get();
  }

  /** Returns the port of a new relay, which closes connections while {@code port} is 0. */
  int relayTo(IntSupplier port) throws IOException {
    var relay = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
    relays.add(relay);
    Thread.ofVirtual().start(() -> accept(relay, port));
    return relay.getLocalPort();
  }

  private void accept(ServerSocket relay, IntSupplier port) {
    while (!relay.isClosed()) {
      try {
        connect(relay.accept(), port.getAsInt());
      } catch (IOException downOrClosed) {
        // The caller tries again.
      }
    }
  }

  private void connect(Socket from, int port) throws IOException {
    if (port == 0) {
      from.close();
      return;
    }
    try {
      var to = new Socket(InetAddress.getLoopbackAddress(), port);
      Thread.ofVirtual().start(() -> copy(from, to));
      Thread.ofVirtual().start(() -> copy(to, from));
    } catch (IOException down) {
      from.close();
      throw down;
    }
  }

  private void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      var buffer = new byte[64 << 10];
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
        long nanos = length * 1_000_000_000L / bytesPerSecond;
        long due = freeAt.updateAndGet(at -> Math.max(at, System.nanoTime() - BURST_NANOS) + nanos);
        LockSupport.parkNanos(due - System.nanoTime());
        to.getOutputStream().write(buffer, 0, length);
        bytes.addAndGet(length);
      }
    } catch (IOException broken) {
      // Both ends see it.
    }
  }

  @Override
  public void close() throws IOException {
    for (var relay : relays) {
      relay.close();
    }
  }
}
