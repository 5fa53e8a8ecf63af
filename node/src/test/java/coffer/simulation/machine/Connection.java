package coffer.simulation.machine;

import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One end of a connection on the {@link Network}. It carries objects, which must not change. */
public final class Connection implements Closeable {
  private static final long RETRANSMIT_NANOS_MIN = 200_000_000;
  private static final long RETRANSMIT_NANOS_MAX = 3_200_000_000L;

  private enum Signal {
    OPEN,
    ACCEPTED,
    REFUSED,
    CLOSED
  }

  private record Packet(Object message, long dueNanos) {}

  /** The connections that the kernel closes when their process dies. */
  private record Sockets(List<Connection> open) {}

  private final Network network;
  private final Network.Route route;
  private final Connection other;
  private final Deque<Packet> inFlight = new ArrayDeque<>();
  private final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();
  private @Nullable SimulatedProcess owner;
  private boolean closed;

  private Connection(Network network, Network.Route route, @Nullable Connection other) {
    this.network = network;
    this.route = route;
    this.other = other == null ? new Connection(network, route, this) : other;
  }

  static Connection dial(Network network, Network.Route route) {
    var client = new Connection(network, route, null);
    client.belongTo(SimulatedProcess.current());
    client.send(Signal.OPEN);
    return client;
  }

  private void belongTo(SimulatedProcess process) {
    owner = process;
    if (process.find(Sockets.class).isEmpty()) {
      var open = new ArrayList<Connection>();
      process.put(Sockets.class, new Sockets(open));
      process.onDeath(() -> List.copyOf(open).forEach(Connection::close));
    }
    process.get(Sockets.class).open().add(this);
  }

  /** Waits until the server's kernel has accepted the connection. */
  public void awaitAccepted(long timeoutMillis) throws IOException {
    if (receive(timeoutMillis) == Signal.REFUSED) {
      throw new ConnectException("Connection refused");
    }
  }

  /** Never blocks, and does nothing once this end is closed. */
  public void send(Object message) {
    if (!closed) {
      long latency = network.latencyNanos(route);
      inFlight.add(new Packet(message, Scheduler.current().nanos() + latency));
      if (inFlight.size() == 1) {
        Scheduler.current().after(latency, () -> transmit(RETRANSMIT_NANOS_MIN));
      }
    }
  }

  private void transmit(long retransmitNanos) {
    var scheduler = Scheduler.current();
    if (!network.carries(route)) {
      if (closed && (other.owner == null || other.closed)) {
        // Nobody waits for the rest.
        return;
      }
      long longer = Math.min(2 * retransmitNanos, RETRANSMIT_NANOS_MAX);
      scheduler.after(retransmitNanos, () -> transmit(longer));
      return;
    }
    if (network.resets(route)) {
      other.close();
    }
    other.deliver(inFlight.remove().message());
    if (!inFlight.isEmpty()) {
      scheduler.after(
          inFlight.element().dueNanos() - scheduler.nanos(), () -> transmit(RETRANSMIT_NANOS_MIN));
    }
  }

  private void deliver(Object message) {
    if (closed) {
      return;
    }
    if (message == Signal.OPEN) {
      network.listener(route).ifPresentOrElse(this::accept, () -> send(Signal.REFUSED));
    } else {
      arrived.add(message);
    }
  }

  private void accept(Network.Listener listener) {
    belongTo(listener.process());
    send(Signal.ACCEPTED);
    listener
        .process()
        .spawn(
            () -> {
              try (this) {
                listener.service().serve(this);
              } catch (IOException ended) {
                // One of the two sides has closed the connection.
              }
            });
  }

  /**
   * Waits for the next message.
   *
   * @param timeoutMillis 0 for no limit
   */
  public Object receive(long timeoutMillis) throws IOException {
    Object message;
    try {
      message =
          timeoutMillis == 0 ? arrived.take() : arrived.poll(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      close();
      Thread.currentThread().interrupt();
      throw new ClosedByInterruptException();
    }
    if (message == null) {
      throw new SocketTimeoutException("timed out");
    }
    if (message == Signal.CLOSED) {
      arrived.add(message);
      throw new EOFException("the connection is closed");
    }
    return message;
  }

  /** Whether it is open, and has nothing to read. */
  public boolean isSilent() {
    return arrived.isEmpty();
  }

  @Override
  public void close() {
    if (!closed) {
      send(Signal.CLOSED);
      closed = true;
      arrived.clear();
      arrived.add(Signal.CLOSED);
      if (owner != null) {
        owner.get(Sockets.class).open().remove(this);
      }
    }
  }
}
