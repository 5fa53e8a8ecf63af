package coffer.rig.workload;

import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.routing.HttpRoutePlanner;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;

/**
 * The endpoints of a client. It uses its home endpoint, switches to the next one only if it cannot
 * connect, and returns after a while. The signed host is always that of the first endpoint, as with
 * a DNS name with many addresses, so that attempts of a call can go to different nodes.
 */
final class Endpoints implements HttpRoutePlanner {
  /**
   * Time until a client returns to its home endpoint. Otherwise all clients would end up at the
   * last node once each has been down.
   */
  private static final long AWAY_NANOS = 10_000_000_000L;

  private final List<URI> endpoints;
  private final int home;
  private final AtomicInteger current;
  private final AtomicInteger moves = new AtomicInteger();
  private volatile long movedAt;

  Endpoints(List<URI> endpoints, int first) {
    this.endpoints = List.copyOf(endpoints);
    this.home = first % endpoints.size();
    this.current = new AtomicInteger(home);
  }

  /** Returns the endpoint that requests are signed for. */
  URI name() {
    return endpoints.getFirst();
  }

  /** Returns the number of the endpoint for the next attempt. */
  int current() {
    int now = current.get();
    if (now != home && System.nanoTime() - movedAt > AWAY_NANOS) {
      current.compareAndSet(now, home);
    }
    return current.get();
  }

  /** Returns the number of failed connections. */
  int moves() {
    return moves.get();
  }

  /** Switches to the next endpoint after a connection to {@code tried} failed. */
  void moveFrom(int tried) {
    if (current.compareAndSet(tried, (tried + 1) % endpoints.size())) {
      movedAt = System.nanoTime();
      moves.incrementAndGet();
    }
  }

  @Override
  public HttpRoute determineRoute(HttpHost named, HttpContext context) {
    var endpoint = endpoints.get(current.get());
    return new HttpRoute(
        new HttpHost(endpoint.getScheme(), endpoint.getHost(), endpoint.getPort()));
  }
}
