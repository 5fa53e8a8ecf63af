package coffer.bench.slow;

import coffer.bench.overload.Cluster;
import coffer.bench.wire.Body;
import coffer.bench.wire.Client;
import coffer.bench.work.ParallelTask;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/**
 * The scenarios of a plan on one store.
 *
 * @param cluster empty if the benchmark has not started the store
 */
public record ScenarioRuns(
    SlowPlan plan,
    String store,
    IntFunction<Client> clients,
    Optional<Cluster> cluster,
    PrintStream out) {
  /** A transfer that takes this much longer than planned counts as cut. */
  private static final Duration DELAY_MAX = Duration.ofMinutes(1);

  private static final Duration SAMPLE_INTERVAL_MIN = Duration.ofSeconds(5);
  private static final int SAMPLES = 10;
  private static final int READERS = 4;

  /** Runs the scenarios, and prints the table of each at its end. */
  public void run(Results results) throws IOException, InterruptedException {
    if (plan.warmUp().isPositive()) {
      out.println(store + ": warming up");
      var failures = new Measurement();
      new FastTransfers(clients, plan.connections()).measure(plan.warmUp().dividedBy(2), failures);
      if (!failures.notes().isEmpty()) {
        throw new IOException("the warm-up failed: " + failures.notes());
      }
    }
    var downloads = plan.hasSlowDownloads() ? downloads() : new Measurement();
    for (var scenario : EnumSet.copyOf(plan.scenarios())) {
      var measured =
          switch (scenario) {
            case DOWNLOADS, READS -> downloads;
            case UPLOADS -> uploads();
            case PAUSED -> paused();
          };
      results.add(scenario, store, measured);
      out.println(results.table(scenario));
    }
  }

  private long bytes(int number, int count) {
    return Pace.rate(number, count) * plan.length().toSeconds();
  }

  private Measurement downloads() throws IOException, InterruptedException {
    int count = plan.downloads();
    out.printf("%s: %d slow downloads%n", store, count);
    var videos = new Videos(clients, plan.objects(), bytes(0, count));
    return paced(
        count,
        plan.scenarios().contains(Scenario.READS),
        (client, number) -> videos.play(client, number, bytes(number, count)));
  }

  private Measurement uploads() throws IOException, InterruptedException {
    int count = plan.uploads();
    out.printf("%s: %d slow uploads%n", store, count);
    var stored = new ConcurrentHashMap<String, Body>();
    var measured =
        paced(
            count,
            false,
            (client, number) -> {
              var key = "slow/upload-" + number;
              var body = Body.distinct(-1L - number, bytes(number, count));
              client.put(key, body);
              stored.put(key, body);
            });
    out.printf("  reading %d objects back%n", stored.size());
    var objects = List.copyOf(stored.entrySet());
    ParallelTask.each(
        READERS,
        reader -> {
          try (var client = clients.apply(reader)) {
            for (int number = reader; number < objects.size(); number += READERS) {
              readBack(
                  client, objects.get(number).getKey(), objects.get(number).getValue(), measured);
            }
          }
        });
    return measured;
  }

  private static void readBack(Client client, String key, Body body, Measurement measured)
      throws IOException {
    try {
      client.get(key, body);
    } catch (IOException unreadable) {
      measured.add(Figure.COMPLETE, -1);
      measured.count(Figure.WRONG, unreadable);
      return;
    }
    client.delete(key);
  }

  private Measurement paced(int count, boolean countsReads, SlowClients.Transfer transfer)
      throws IOException, InterruptedException {
    var measured = new Measurement();
    var reads = new DriveReads(ResourceWatch.pids(cluster));
    double readBefore = countsReads ? (double) reads.sample() : Double.NaN;
    var interval =
        Duration.ofNanos(
            Math.max(SAMPLE_INTERVAL_MIN.toNanos(), plan.length().toNanos() / SAMPLES));
    try (var watch = new ResourceWatch(cluster, measured);
        var transfers = new SlowClients(clients, measured)) {
      transfers.start(count, number -> new Pace(Pace.rate(number, count)), transfer);
      long deadline = System.nanoTime() + plan.length().plus(DELAY_MAX).toNanos();
      double read = Double.NaN;
      for (boolean over = false; !over; ) {
        out.printf(
            "  %d in progress, %.0f complete, %d MB moved%n",
            transfers.running(), measured.get(Figure.COMPLETE), transfers.bytes() / 1_000_000);
        watch.inspect();
        var left = Duration.ofNanos(deadline - System.nanoTime());
        boolean last = left.compareTo(interval) <= 0;
        over = transfers.await(last ? left : interval) || last;
        try {
          read = countsReads ? (double) reads.sample() - readBefore : Double.NaN;
        } catch (UncheckedIOException ended) {
          measured.discard(Figure.READ_PER_BYTE, ended);
        }
      }
      measured.add(Figure.READ_PER_BYTE, read / (double) transfers.bytes());
    }
    return measured;
  }

  private Measurement paused() throws IOException, InterruptedException {
    out.printf("%s: fast transfers and %d paused downloads%n", store, plan.downloads());
    var measured = new Measurement();
    try (var watch = new ResourceWatch(cluster, measured)) {
      new PausedTurns(plan, clients, measured, out).run(watch);
    }
    return measured;
  }
}
