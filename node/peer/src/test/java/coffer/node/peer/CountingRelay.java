package coffer.node.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP proxy that counts connections, and the bytes that their clients send. */
final class CountingRelay implements AutoCloseable {
  private final ServerSocket listening;
  private final int port;
  private final Duration each;
  private final AtomicLong sent = new AtomicLong();
  private final List<Socket> accepted = new CopyOnWriteArrayList<>();

  private CountingRelay(ServerSocket listening, int port, Duration each) {
    this.each = each;
    this.listening = listening;
    this.port = port;
    Thread.ofVirtual().start(this::accept);
  }

  static CountingRelay to(int port) {
    return slow(port, Duration.ZERO);
  }

  /** Takes this time for each connection, one after another, even if its client has left. */
  static CountingRelay slow(int port, Duration each) {
    try {
      return new CountingRelay(
          new ServerSocket(0, 64, InetAddress.getLoopbackAddress()), port, each);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  int port() {
    return listening.getLocalPort();
  }

  int connections() {
    return accepted.size();
  }

  long bytesSent() {
    return sent.get();
  }

  private void accept() {
    try {
      while (true) {
        var from = listening.accept();
        accepted.add(from);
        Thread.sleep(each);
        var to = new Socket(InetAddress.getLoopbackAddress(), port);
        from.setTcpNoDelay(true);
        to.setTcpNoDelay(true);
        Thread.ofVirtual().start(() -> copy(from, to, sent));
        Thread.ofVirtual().start(() -> copy(to, from, new AtomicLong()));
      }
    } catch (IOException | InterruptedException closed) {
      accepted.forEach(CountingRelay::close);
    }
  }

  private static void copy(Socket from, Socket to, AtomicLong copied) {
    try {
      var in = from.getInputStream();
      var bytes = new byte[64 << 10];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        copied.addAndGet(count);
        to.getOutputStream().write(bytes, 0, count);
      }
    } catch (IOException over) {
      close(from);
    }
    close(to);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // It is gone either way.
    }
  }

  @Override
  public void close() {
    try {
      listening.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
