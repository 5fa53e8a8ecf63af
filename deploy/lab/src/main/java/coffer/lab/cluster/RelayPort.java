package coffer.lab.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Consumer;

/** The port of a {@link Relay}, which can refuse connections for a time. Thread-safe. */
final class RelayPort implements AutoCloseable {
  private static final int BACKLOG = 128;
  private static final Duration LEAVE_MAX = Duration.ofSeconds(5);

  private final Consumer<Socket> accepted;
  private InetSocketAddress address;
  private State state = new Closed();

  private sealed interface State {}

  private record Listening(ServerSocket server, Thread acceptor) implements State {}

  /** The socket is bound, so that the system gives the port to nobody else. */
  private record Refusing(Socket holder) implements State {}

  private record Closed() implements State {}

  /**
   * Starts listening.
   *
   * @param accepted gets each connection, and must not block
   */
  RelayPort(InetSocketAddress at, Consumer<Socket> accepted) throws IOException {
    this.accepted = accepted;
    this.address = at;
    listen();
  }

  synchronized int number() {
    return address.getPort();
  }

  synchronized boolean refuses() {
    return state instanceof Refusing;
  }

  /** Stops listening, and returns whether it has listened until now. */
  synchronized boolean refuse() {
    if (!(state instanceof Listening)) {
      return false;
    }
    release();
    hold();
    return true;
  }

  /** Listens again, if it refuses and can. */
  synchronized void accept() {
    if (refuses()) {
      release();
      try {
        listen();
      } catch (IOException taken) {
        hold();
      }
    }
  }

  private void listen() throws IOException {
    var server = new ServerSocket();
    try {
      server.bind(address, BACKLOG);
    } catch (IOException taken) {
      server.close();
      throw taken;
    }
    address = new InetSocketAddress(address.getAddress(), server.getLocalPort());
    state = new Listening(server, Thread.ofVirtual().name("relay").start(() -> serve(server)));
  }

  private void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        accepted.accept(server.accept());
      } catch (IOException closed) {
        // The port was closed, or the client has gone.
      }
    }
  }

  private void hold() {
    var holder = new Socket();
    state = new Refusing(holder);
    try {
      holder.setReuseAddress(true);
      holder.bind(address);
    } catch (IOException inUse) {
      // Connections are refused all the same.
    }
  }

  private void release() {
    switch (state) {
      case Listening(var server, var acceptor) -> {
        close(server);
        try {
          // A closed port takes connections until its thread has left accept.
          var _ = acceptor.join(LEAVE_MAX);
        } catch (InterruptedException stopping) {
          Thread.currentThread().interrupt();
        }
      }
      case Refusing(var holder) -> close(holder);
      case Closed() -> {}
    }
    state = new Closed();
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // It is closed either way.
    }
  }

  @Override
  public synchronized void close() {
    release();
  }
}
