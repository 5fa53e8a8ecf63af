package coffer.lab.gateway;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An HTTP/1.1 proxy in front of the zones, with one port on loopback for each zone and one for all.
 * Requests and responses pass byte for byte, so that signatures stay valid.
 */
public final class Gateway implements AutoCloseable {
  /** A header of requests that no fault of the gateway touches, and no report counts. */
  public static final String SPARED = "x-coffer-lab-spared";

  /** The value of {@link #SPARED} for a request that nodes are to take for one over HTTPS. */
  public static final String AS_HTTPS = "https";

  private static final int CONNECTIONS_MAX = 4096;
  private static final int BACKLOG = 1024;
  private static final long CHECK_NANOS = 500_000_000;
  private static final int FAILURE_MILLIS_MAX = 1_000;

  private final Routes routes;
  private final Traffic traffic;
  private final RequestListener listener;
  private final LocalPages pages;
  private final Map<String, ServerSocketChannel> servers = new LinkedHashMap<>();
  private final List<Thread> acceptors = new ArrayList<>();
  private final Set<Wire> clients = ConcurrentHashMap.newKeySet();
  private final Map<Exchange, MessageHead> current = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private Gateway(List<Zone> zones, Traffic traffic, RequestListener listener, LocalPages pages) {
    this.routes = new Routes(zones);
    this.traffic = traffic;
    this.listener = listener;
    this.pages = pages;
  }

  /**
   * Starts a gateway.
   *
   * @param port of the endpoint for all zones; 0 for a free one. The zones have free ports.
   */
  public static Gateway start(
      List<Zone> zones, int port, Traffic traffic, RequestListener listener, LocalPages pages)
      throws IOException {
    var gateway = new Gateway(zones, traffic, listener, pages);
    try {
      gateway.listen("", port);
      for (var zone : zones) {
        gateway.listen(zone.id(), 0);
      }
    } catch (IOException taken) {
      gateway.close();
      throw taken;
    }
    Thread.ofVirtual().name("gateway-checks").start(gateway::check);
    return gateway;
  }

  private void listen(String zone, int port) throws IOException {
    var server = ServerSocketChannel.open();
    servers.put(zone, server);
    server.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port), BACKLOG);
    acceptors.add(Thread.ofVirtual().name("gateway-" + zone).start(() -> accept(server, zone)));
  }

  /** The endpoint for all zones. */
  public URI endpoint() {
    return endpoint("");
  }

  /** The endpoint of a zone. */
  public URI endpoint(String zone) {
    var server = servers.get(zone);
    if (server == null) {
      throw new IllegalArgumentException("unknown zone " + zone);
    }
    return URI.create("http://127.0.0.1:" + server.socket().getLocalPort());
  }

  private void accept(ServerSocketChannel server, String zone) {
    while (server.isOpen()) {
      try {
        var client = server.accept();
        if (clients.size() < CONNECTIONS_MAX) {
          Thread.ofVirtual().name("gateway-client").start(() -> serve(client, zone));
        } else {
          client.close();
        }
      } catch (IOException refused) {
        // Closed, or out of file descriptors for a moment.
        Throttle.Pause.nanos(1_000_000);
      }
    }
  }

  private void serve(SocketChannel channel, String zone) {
    try (var client = new Wire(channel)) {
      clients.add(client);
      try {
        var request = closed ? Optional.<MessageHead>empty() : MessageHead.read(client);
        var tunnel = request.flatMap(Tunnel::openedBy);
        if (tunnel.isPresent()) {
          request = MessageHead.read(client);
        }
        while (request.isPresent() && serve(client, tunnel, request.get(), zone)) {
          request = MessageHead.read(client);
        }
      } finally {
        clients.remove(client);
      }
    } catch (IOException ended) {
      // The client is gone, or does not speak HTTP.
    }
  }

  private boolean serve(Wire client, Optional<Tunnel> tunnel, MessageHead head, String zone)
      throws IOException {
    var request = tunnel.isPresent() ? Tunnel.inOriginForm(head) : head;
    // At AWS's host names, paths below /-/ are keys.
    boolean hasPages = tunnel.isEmpty();
    if (hasPages && zone.isEmpty() && LocalRequest.is(request)) {
      return LocalRequest.serve(client, request, pages);
    }
    var call = S3Call.of(request);
    if ((hasPages && LocalRequest.isOfConsole(request)) || request.header(SPARED).isPresent()) {
      var way = request.header(SPARED, "").equals(AS_HTTPS) ? Optional.of(Tunnel.OF_LAB) : tunnel;
      return new Exchange(client, way, request, call, "", Interference.NONE, Instant.now())
          .run(routes.of(zone, call));
    }
    listener.arrived(request.header("user-agent", ""));
    awaitEarlierFailure(request);
    var now = Instant.now();
    var nodes = routes.of(zone, call);
    var reached = nodes.getFirst().zone();
    var interference = traffic.on(reached, call, request, now);
    var attempt = traffic.attempts().of(request, now);
    var exchange = new Exchange(client, tunnel, request, call, reached, interference, now);
    current.put(exchange, request);
    listener.begun();
    try {
      return exchange.run(nodes);
    } finally {
      var completed = exchange.completed(attempt);
      var execution = traffic.attempts().execution(completed, exchange.execution());
      if (execution.failed(completed)) {
        traffic.attempts().failed(request, attempt, completed.end());
      }
      current.remove(exchange);
      interference.ended();
      listener.completed(completed, execution);
    }
  }

  /**
   * A failure is noted only after the client has got it. A quick retry on another connection waits
   * for that, or it would count as a new request.
   */
  private void awaitEarlierFailure(MessageHead request) {
    current.forEach(
        (exchange, earlier) -> {
          if (exchange.isFailing() && Attempts.mayRepeat(request, earlier)) {
            for (int ms = 0; ms < FAILURE_MILLIS_MAX && current.containsKey(exchange); ms++) {
              Throttle.Pause.nanos(1_000_000);
            }
          }
        });
  }

  private void check() {
    while (!closed) {
      for (var node : routes.nodes()) {
        Thread.ofVirtual().name("gateway-check").start(node::check);
      }
      current.keySet().forEach(Exchange::endIfClientLeft);
      Throttle.Pause.nanos(CHECK_NANOS);
    }
  }

  @Override
  public void close() {
    closed = true;
    for (var server : servers.values()) {
      try {
        server.close();
      } catch (IOException ignored) {
        // Already closed.
      }
    }
    clients.forEach(Wire::close);
    routes.nodes().forEach(Node::close);
    // A closed port takes connections until its thread has left accept.
    try {
      for (var acceptor : acceptors) {
        acceptor.join();
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }
}
