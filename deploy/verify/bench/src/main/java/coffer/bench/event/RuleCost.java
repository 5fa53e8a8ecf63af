package coffer.bench.event;

import static java.util.stream.IntStream.range;

import coffer.bench.turn.Spread;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** PUTs into a bucket without rules, one whose events wait, and one whose events are delivered. */
public record RuleCost(Duration warmUp, Duration turn, int turns, PrintStream out) {
  private static final List<String> BUCKETS = List.of("no-rule", "waiting", "delivered");

  /** Prints a line for each bucket, with many connections and with one. */
  public void run(Servers servers) throws IOException, InterruptedException {
    var server = servers.coffer("coffer", "");
    try (var down = new Receiver();
        var up = new Receiver()) {
      for (var bucket : BUCKETS) {
        server.createBucket(bucket);
      }
      server.createWebhook("down", down.url());
      server.createWebhook("up", up.url());
      server.notify("waiting", "down");
      server.notify("delivered", "up");
      down.goDown();
      round(server, up, Puts.CONNECTIONS, warmUp.dividedBy(BUCKETS.size()), 0);
      for (int connections : List.of(Puts.CONNECTIONS, 1)) {
        var rounds = new ArrayList<List<Puts>>();
        for (int round = 0; round < turns; round++) {
          rounds.add(
              round(server, up, connections, connections == 1 ? turn.dividedBy(3) : turn, round));
        }
        range(0, BUCKETS.size()).forEach(bucket -> print(connections, rounds, bucket));
      }
    }
  }

  /** Each round begins with another bucket. */
  private static List<Puts> round(
      Server server, Receiver up, int connections, Duration length, int first)
      throws IOException, InterruptedException {
    var results = new Puts[BUCKETS.size()];
    for (int step = 0; step < results.length; step++) {
      int number = (first + step) % results.length;
      var bucket = BUCKETS.get(number);
      results[number] = Puts.run(server, bucket, connections, length, 0);
      up.take(bucket.equals("delivered") ? results[number].count() : 0);
    }
    return List.of(results);
  }

  private void print(int connections, List<List<Puts>> rounds, int bucket) {
    var own = rounds.stream().map(round -> round.get(bucket)).toList();
    var ratios =
        rounds.stream()
            .map(round -> round.get(bucket).perSecond() / round.getFirst().perSecond())
            .toList();
    var ratio = Spread.ofMedian(ratios);
    out.printf(
        "%2d connections, %-9s %,7.0f PUT/s, x %.2f (%.2f to %.2f); %4.0f us of CPU and %.2f"
            + " flushes each%n",
        connections,
        BUCKETS.get(bucket),
        median(own, Puts::perSecond),
        ratio.median(),
        ratio.low(),
        ratio.high(),
        median(own, Puts::cpuMicrosEach),
        median(own, Puts::flushesEach));
  }

  private static double median(List<Puts> turns, ToDoubleFunction<Puts> figure) {
    return Spread.of(turns.stream().map(figure::applyAsDouble).toList()).median();
  }
}
