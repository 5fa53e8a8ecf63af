package coffer.simulation.machine;

import coffer.node.runtime.Folders;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Connections between hosts that behave as TCP does: in order, and stalled while a link is cut. */
public final class Network {
  private static final long LATENCY_NANOS_MIN = 50_000;

  private final long latencyNanosMax;
  private final Map<String, Host> hosts = new HashMap<>();
  private final Map<String, Listener> listeners = new HashMap<>();
  private final List<Rule> rules = new ArrayList<>();

  /** A fault of the network. */
  public sealed interface Rule {}

  /** Drops the packets of the connections that match, in both directions. */
  public record Cut(Predicate<Route> routes) implements Rule {}

  /** Delays each message by up to so long. */
  public record Delay(Predicate<Route> routes, Duration longest) implements Rule {}

  /** Resets a connection in place of one in so many of its messages. */
  public record Resets(Predicate<Route> routes, int oneIn) implements Rule {}

  /** Who has dialled whom, and at which port. */
  public record Route(Host client, Host server, int port) {
    public boolean touches(Host host) {
      return client == host || server == host;
    }
  }

  /** Serves one connection, on a thread of its own. */
  public interface Service {
    void serve(Connection connection) throws IOException;
  }

  /** An open port. */
  public interface Port {
    void close();
  }

  record Listener(SimulatedProcess process, Service service) {}

  public Network(Duration latencyMax) {
    latencyNanosMax = latencyMax.toNanos();
  }

  void add(Host host) {
    hosts.put(host.address(), host);
  }

  /** Closes and deletes the files of all hosts, after a run. */
  public void dismantle() throws IOException {
    for (var host : hosts.values()) {
      host.cutPower();
    }
    Folders.delete(Host.ROOT);
    FileSystemPatches.forgetFiles();
  }

  /** The faults in force, for the caller to change. */
  public List<Rule> rules() {
    return rules;
  }

  /** Opens a port of the calling process. Closing it also closes its connections. */
  public Port listen(int port, Service service) {
    var address = Host.current().address() + ":" + port;
    var accepted = new ArrayList<Connection>();
    Service tracking =
        connection -> {
          accepted.add(connection);
          try {
            service.serve(connection);
          } finally {
            accepted.remove(connection);
          }
        };
    var listener = new Listener(SimulatedProcess.current(), tracking);
    listeners.put(address, listener);
    Port closing =
        () -> {
          listeners.remove(address, listener);
          accepted.forEach(Connection::close);
        };
    listener.process().onDeath(closing::close);
    return closing;
  }

  /** Begins to connect the calling process. Messages may be sent at once. */
  public Connection dial(String address, int port) {
    return Connection.dial(this, route(address, port));
  }

  /** The route from the calling process. */
  public Route route(String address, int port) {
    return new Route(Host.current(), Objects.requireNonNull(hosts.get(address), address), port);
  }

  /** Whether a connection would be accepted now. The kernel accepts for a paused process too. */
  public boolean accepts(Route route) {
    return carries(route) && listener(route).isPresent();
  }

  Optional<Listener> listener(Route route) {
    return Optional.ofNullable(listeners.get(route.server().address() + ":" + route.port()));
  }

  boolean carries(Route route) {
    return route.client().isPowered()
        && route.server().isPowered()
        && (rules.isEmpty()
            || rules.stream()
                .noneMatch(rule -> rule instanceof Cut(var routes) && routes.test(route)));
  }

  boolean resets(Route route) {
    for (var rule : rules) {
      if (rule instanceof Resets(var routes, int oneIn) && routes.test(route)) {
        return Scheduler.current().random().nextInt(oneIn) == 0;
      }
    }
    return false;
  }

  long latencyNanos(Route route) {
    long longest = latencyNanosMax;
    for (var rule : rules) {
      if (rule instanceof Delay delay && delay.routes().test(route)) {
        longest += delay.longest().toNanos();
      }
    }
    return LATENCY_NANOS_MIN + Scheduler.current().random().nextLong(longest);
  }
}
