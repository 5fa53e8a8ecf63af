package coffer.bench.overload;

import coffer.bench.turn.ServerProcesses;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The runs on one store of one size. Warm runs share their servers; each cold one gets new ones.
 */
final class StoreRuns implements AutoCloseable {
  private static final Duration SEARCH_STEP = Duration.ofSeconds(3);
  private static final int SMALL_BYTES = 4 << 10;
  private static final int WARM_UP_CONNECTIONS = 12;

  private final OverloadPlan plan;
  private final Setup setup;
  private final Store store;
  private final int nodes;
  private final PrintStream out;
  private final Map<Transfers, Saturation> saturations = new HashMap<>();
  private final Set<Transfers> warmed = new HashSet<>();
  private @Nullable Cluster running;

  /**
   * What the other runs of a cell are compared with.
   *
   * @param rate in MB/s
   * @param latency of single requests, in seconds
   */
  private record Baseline(double rate, double latency) {}

  StoreRuns(OverloadPlan plan, Setup setup, Store store, int nodes, PrintStream out) {
    this.plan = plan;
    this.setup = setup;
    this.store = store;
    this.nodes = nodes;
    this.out = out;
  }

  /** Measures a cell. */
  List<Run> measure(Transfers transfers, boolean warm) throws IOException, InterruptedException {
    var saturation = saturation(transfers);
    var cluster = cluster(transfers, warm);
    var best = run(cluster, transfers, "best", Run.Kind.BEST, saturation.best(), null);
    var baseline =
        new Baseline(
            best.figures().getOrDefault(Figure.RATE, 0.0),
            new Latency(cluster, transfers).normal());
    out.printf("  single requests take %.1f ms%n", baseline.latency * 1e3);
    var runs = new ArrayList<>(List.of(best));
    for (int multiple : plan.multiples()) {
      int connections = multiple * saturation.saturating();
      cluster = cluster(transfers, warm);
      runs.add(run(cluster, transfers, multiple + "x", Run.Kind.OVERLOAD, connections, baseline));
    }
    if (plan.sdkConnections() > 0) {
      cluster = cluster(transfers, warm);
      runs.add(run(cluster, transfers, "SDK", Run.Kind.SDK, plan.sdkConnections(), baseline));
    }
    return runs;
  }

  /** Measures the p99 while a node is frozen. */
  List<Run> freeze(Transfers transfers) throws IOException, InterruptedException {
    return printed(failures(transfers).freeze());
  }

  /** Measures the pause of small writes after the leader is killed. */
  List<Run> killLeader() throws IOException, InterruptedException {
    return printed(failures(new Transfers(true, SMALL_BYTES)).killLeader());
  }

  private NodeFailures failures(Transfers transfers) throws IOException, InterruptedException {
    var cluster = cluster(transfers, true);
    store.awaitHealthy(cluster);
    return new NodeFailures(cluster, transfers, plan.length());
  }

  private List<Run> printed(Run run) {
    out.println("  " + Table.line(run));
    return List.of(run);
  }

  private Saturation saturation(Transfers transfers) throws IOException, InterruptedException {
    var known =
        plan.saturating()
            .map(given -> new Saturation(given, given))
            .orElse(saturations.get(transfers));
    if (known != null) {
      return known;
    }
    var cluster = cluster(transfers, true);
    var found =
        Saturation.find(
            nodes,
            connections -> {
              double rate =
                  crowd(cluster, transfers, connections, SEARCH_STEP).run(cluster::client).rate();
              out.printf("  %d connections: %.2f MB/s%n", connections, rate / 1e6);
              return rate;
            });
    out.printf("  %d connections saturate it%n", found.saturating());
    saturations.put(transfers, found);
    return found;
  }

  private Cluster cluster(Transfers transfers, boolean warm)
      throws IOException, InterruptedException {
    var cluster = running;
    if (cluster == null || !warm || !cluster.processes().stream().allMatch(Process::isAlive)) {
      close();
      cluster = Cluster.start(setup, store, nodes);
      running = cluster;
    }
    if (!warmed.contains(transfers)) {
      try (var client = cluster.client(0)) {
        transfers.prepare(client);
      }
      if (warm) {
        crowd(cluster, transfers, WARM_UP_CONNECTIONS, plan.warmUp()).run(cluster::client);
        warmed.add(transfers);
      }
    }
    return cluster;
  }

  private static Crowd crowd(Cluster cluster, Transfers transfers, int connections, Duration time) {
    return new Crowd(transfers, connections, time, cluster::checkSpace);
  }

  private Run run(
      Cluster cluster,
      Transfers transfers,
      String name,
      Run.Kind kind,
      int connections,
      @Nullable Baseline baseline)
      throws IOException, InterruptedException {
    var figures = new EnumMap<Figure, Double>(Figure.class);
    try (var watch = new Watch(cluster)) {
      var before = writtenBytes(cluster);
      var crowd = crowd(cluster, transfers, connections, plan.length());
      var tally = kind == Run.Kind.SDK ? crowd.runSdk(cluster) : crowd.run(cluster::client);
      var after = writtenBytes(cluster);
      figures.put(Figure.CONNECTIONS, (double) connections);
      figures.put(Figure.RATE, tally.rate() / 1e6);
      figures.put(Figure.SLOW_DOWNS, (double) tally.slowDowns());
      figures.put(Figure.OTHER_ERRORS, (double) tally.otherErrors());
      if (kind == Run.Kind.SDK) {
        figures.put(Figure.FAILED_TRANSFERS, (double) tally.failedTransfers());
      }
      if (transfers.isPut() && tally.bytes() > 0 && after.isPresent()) {
        long written = after.getAsLong() - before.orElse(0);
        figures.put(Figure.WRITTEN_PER_BYTE, (double) written / (double) tally.bytes());
      }
      if (baseline != null && baseline.rate > 0) {
        figures.put(Figure.SHARE_OF_BEST, tally.rate() / 1e6 / baseline.rate);
      }
      if (baseline != null && Double.isFinite(baseline.latency)) {
        var latency = new Latency(cluster, transfers);
        figures.put(Figure.RECOVERY_SECONDS, latency.secondsUntil(baseline.latency));
      }
      figures.putAll(watch.finish());
      var notes = new ArrayList<>(tally.notes());
      notes.addAll(watch.notes());
      var run = new Run(store.name(), name, kind, figures, notes);
      out.println("  " + Table.line(run));
      return run;
    }
  }

  /** Returns what the nodes have written to disk; empty if that cannot be read. */
  private static OptionalLong writtenBytes(Cluster cluster) {
    try {
      var ids = cluster.processes().stream().map(Process::pid).toList();
      long bytes = ServerProcesses.of(ids).writtenBytes();
      return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
    } catch (IllegalArgumentException | UncheckedIOException ended) {
      return OptionalLong.empty();
    }
  }

  @Override
  public void close() throws IOException {
    var cluster = running;
    running = null;
    warmed.clear();
    if (cluster != null) {
      try (cluster) {
        if (plan.logs().isPresent()) {
          cluster.copyLogs(plan.logs().get());
        }
      }
    }
  }
}
