package coffer.bench.tenant;

import static java.util.Objects.requireNonNull;

import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.wire.Target;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;

/**
 * Compares the p99 of a quiet account alone with that beside a flooding one, in turns. Floods
 * without a limit come last, since the server has work left from them.
 *
 * @param requests the flooding account's limit
 * @param bytes its limit of bytes per second
 */
public record Neighbours(
    int connections, int requests, long bytes, int turns, Duration warmUp, PrintStream out) {
  private static final Body LARGE = Body.ofLength(4 << 20);
  private static final Duration TURN = Duration.ofSeconds(3);

  /** Until a flood has its connections, and has used up the burst that a limit allows. */
  private static final Duration SETTLING = Duration.ofSeconds(1);

  /**
   * @param operator has credentials that may manage accounts
   */
  public void run(Target operator, SSLSocketFactory tls) throws IOException, InterruptedException {
    try (var quiet = Tenant.create(operator, tls);
        var loud = Tenant.create(operator, tls);
        var client = quiet.client(0)) {
      try (var filling = loud.client(0)) {
        filling.put("small", Latencies.SMALL);
        filling.put("large", LARGE);
      }
      client.put("large", Latencies.STREAMED);
      for (var request : floods().values()) {
        loud.limit(2_000, 100 << 20);
        try (var flood = new Flood(loud, connections, request)) {
          new Latencies().add(client, warmUp.dividedBy(floods().size()));
          flood.stop();
          loud.limit("none", "none");
        }
      }
      out.printf(
          "%-26s %9s %10s %10s %6s %10s %6s %10s %6s%n",
          "flood",
          "served/s",
          "SlowDown/s",
          "GET p99 ms",
          "ratio",
          "PUT p99 ms",
          "ratio",
          "256 KiB",
          "ratio");
      var alone = new LinkedHashMap<String, Latencies>();
      for (var flood : floods().entrySet()) {
        var before = new Latencies();
        var limited = new Beside(loud, client, flood.getValue(), connections);
        for (int turn = 0; turn < turns; turn++) {
          Thread.sleep(SETTLING);
          before.add(client, TURN);
          loud.limit(requests, bytes);
          limited.measure();
        }
        out.printf("%-26s %9s %10s %s%n", "none", "", "", before.beside(before));
        limited.print(out, flood.getKey() + ", limited", before);
        alone.put(flood.getKey(), before);
      }
      for (var flood : floods().entrySet()) {
        var free = new Beside(loud, client, flood.getValue(), connections);
        free.measure();
        free.print(
            out, flood.getKey() + ", not limited", requireNonNull(alone.get(flood.getKey())));
      }
    }
  }

  private static Map<String, Flood.Request> floods() {
    var floods = new LinkedHashMap<String, Flood.Request>();
    floods.put("GET 4 KiB", client -> client.get("small", Latencies.SMALL));
    floods.put("PUT 4 KiB", client -> client.put("written", Latencies.SMALL));
    floods.put("GET 4 MiB", client -> client.get("large", LARGE));
    floods.put("PUT 4 MiB", client -> client.put("written", LARGE));
    return floods;
  }

  /** The turns beside one kind of flood. */
  private static final class Beside {
    private final Tenant loud;
    private final Client quiet;
    private final Flood.Request request;
    private final int connections;
    private final Latencies latencies = new Latencies();
    private long served;
    private long refused;
    private double seconds;

    Beside(Tenant loud, Client quiet, Flood.Request request, int connections) {
      this.loud = loud;
      this.quiet = quiet;
      this.request = request;
      this.connections = connections;
    }

    /** Lifts the limit afterwards, so that bodies under way end soon. */
    void measure() throws IOException, InterruptedException {
      try (var flood = new Flood(loud, connections, request)) {
        Thread.sleep(SETTLING);
        served -= flood.served();
        refused -= flood.refused();
        latencies.add(quiet, TURN);
        served += flood.served();
        refused += flood.refused();
        seconds += (double) TURN.toSeconds();
        flood.stop();
        loud.limit("none", "none");
      }
    }

    void print(PrintStream out, String name, Latencies alone) {
      out.printf(
          "%-26s %,9.0f %,10.0f %s%n",
          name, (double) served / seconds, (double) refused / seconds, latencies.beside(alone));
    }
  }
}
