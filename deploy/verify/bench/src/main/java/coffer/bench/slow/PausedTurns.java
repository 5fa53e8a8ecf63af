package coffer.bench.slow;

import coffer.bench.turn.Spread;
import coffer.bench.wire.Client;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Fast transfers, in turns alone and beside paused downloads. The first and last are alone. */
record PausedTurns(
    SlowPlan plan, IntFunction<Client> clients, Measurement measured, PrintStream out) {
  /** With the starts and the longest turn, a pause stays below a node's limit of two minutes. */
  private static final Duration FIRST_BYTES_MAX = Duration.ofSeconds(30);

  /** In this time the store fills the sockets' buffers, or cleans up after the downloads. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  private static final Duration RESUMED_MAX = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(100);

  void run(ResourceWatch watch) throws IOException, InterruptedException {
    var videos = new Videos(clients, plan.objects(), 0);
    var fast = new FastTransfers(clients, plan.connections());
    var alone = new ArrayList<>(List.of(turn("alone", fast, watch)));
    var beside = new ArrayList<FastTransfers.Rates>();
    while (beside.size() < plan.turns()) {
      try (var downloads = new SlowClients(clients, measured)) {
        var pause = new Pause();
        downloads.start(
            plan.downloads(),
            _ -> pause.throttle(),
            (client, number) -> videos.play(client, number, Long.MAX_VALUE));
        long deadline = System.nanoTime() + FIRST_BYTES_MAX.toNanos();
        while (pause.paused() < downloads.running() && System.nanoTime() - deadline < 0) {
          Thread.sleep(POLL);
        }
        measured.add(Figure.NOT_PAUSED, plan.downloads() - pause.paused());
        beside.add(turn("beside " + pause.paused() + " paused downloads", fast, watch));
        pause.resume();
        downloads.await(RESUMED_MAX);
      }
      alone.add(turn("alone", fast, watch));
    }
    compare(Figure.PUT_ALONE, Figure.PUT_SHARE, alone, beside, FastTransfers.Rates::put);
    compare(Figure.GET_ALONE, Figure.GET_SHARE, alone, beside, FastTransfers.Rates::get);
  }

  private FastTransfers.Rates turn(String name, FastTransfers fast, ResourceWatch watch)
      throws IOException, InterruptedException {
    Thread.sleep(SETTLING);
    watch.inspect();
    var rates = fast.measure(plan.turn(), measured);
    out.printf("  PUT %.0f MB/s, GET %.0f MB/s %s%n", rates.put(), rates.get(), name);
    return rates;
  }

  private void compare(
      Figure rate,
      Figure share,
      List<FastTransfers.Rates> alone,
      List<FastTransfers.Rates> beside,
      Function<FastTransfers.Rates, Double> of) {
    var ratesAlone = alone.stream().map(of).toList();
    measured.add(rate, Spread.of(ratesAlone).median());
    measured.add(share, share(ratesAlone, beside.stream().map(of).toList()));
  }

  /** Compares each turn with the mean of its two neighbours, so that a steady drift cancels out. */
  static double share(List<Double> alone, List<Double> beside) {
    var expected = new ArrayList<Double>();
    for (int turn = 0; turn < beside.size(); turn++) {
      expected.add((alone.get(turn) + alone.get(turn + 1)) / 2);
    }
    return Spread.ofRatios(expected, beside).median();
  }
}
