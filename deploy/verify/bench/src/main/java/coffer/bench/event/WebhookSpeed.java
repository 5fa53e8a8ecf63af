package coffer.bench.event;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The delivery to a webhook at the full rate of PUTs and at half of it, beside MinIO's. */
public record WebhookSpeed(Duration warmUp, Duration turn, int turns, PrintStream out) {
  private static final String NAME = "bench";

  /**
   * @param events per second, until the last has arrived
   * @param behindMillis from the last PUT to the last event
   */
  private record Result(double puts, double events, double behindMillis, double p99Millis) {}

  /** Prints the figures of each server. */
  public void run(Servers servers) throws IOException, InterruptedException {
    try (var receiver = new Receiver()) {
      var coffer = servers.coffer("Coffer", "");
      coffer.createWebhook(NAME, receiver.url());
      var sides = List.of(coffer, servers.minio(NAME, receiver.url()));
      for (var server : sides) {
        server.createBucket(NAME);
        server.notify(NAME, NAME);
        var length = server.equals(coffer) ? warmUp : turn;
        receiver.take(Puts.run(server, NAME, Puts.CONNECTIONS, length, 0).count());
      }
      var results = List.of(new ArrayList<Result>(), new ArrayList<Result>());
      for (int round = 0; round < turns; round++) {
        for (int side = 0; side < sides.size(); side++) {
          results.get(side).add(measure(sides.get(side), receiver));
        }
      }
      for (int side = 0; side < sides.size(); side++) {
        var own = results.get(side);
        out.printf(
            "%s: %s PUT/s, %s events/s, the last %s ms after the last PUT; p99 at half %s ms%n",
            sides.get(side).name(),
            spread(own, Result::puts),
            spread(own, Result::events),
            spread(own, Result::behindMillis),
            spread(own, Result::p99Millis));
      }
    }
  }

  private Result measure(Server server, Receiver receiver)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    var full = Puts.run(server, NAME, Puts.CONNECTIONS, turn, 0);
    long written = System.nanoTime();
    receiver.take(full.count());
    long delivered = System.nanoTime();
    var half = Puts.run(server, NAME, Puts.CONNECTIONS, turn, full.perSecond() / 2);
    return new Result(
        full.perSecond(),
        (double) full.count() * 1e9 / (double) (delivered - start),
        (double) (delivered - written) / 1e6,
        (double) receiver.take(half.count()).getValueAtPercentile(99) / 1e6);
  }

  private static String spread(List<Result> results, Function<Result, Double> figure) {
    return Puts.spread("%,.0f", results.stream().map(figure).toList());
  }
}
