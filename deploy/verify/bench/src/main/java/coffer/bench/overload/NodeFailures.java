package coffer.bench.overload;

import coffer.bench.wire.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The runs in which one node of a cluster fails, while each of the others has one connection.
 *
 * @param length of each measured period
 */
record NodeFailures(Cluster cluster, Transfers transfers, Duration length) {
  private static final Duration BEFORE_KILL = Duration.ofSeconds(3);

  /** The time for the others to notice a frozen node, which the p99 leaves out. */
  private static final Duration NOTICED = Duration.ofSeconds(5);

  private static final Duration AFTER_ERROR = Duration.ofMillis(20);

  /** Compares the p99 while a node that is not the leader is frozen with that before. */
  Run freeze() throws IOException, InterruptedException {
    int victim = (cluster.store().leader(cluster) + 1) % cluster.size();
    var load = new Load(victim);
    long began = System.nanoTime();
    long frozen;
    Timings timings;
    try {
      Thread.sleep(length);
      frozen = System.nanoTime();
      signal("-STOP", victim);
      Thread.sleep(NOTICED.plus(length));
    } finally {
      timings = load.stop();
      signal("-CONT", victim);
    }
    var normal = timings.p99Millis(began, frozen);
    var during = timings.p99Millis(frozen + NOTICED.toNanos(), System.nanoTime());
    var figures = new EnumMap<Figure, Double>(Figure.class);
    figures.put(Figure.SLOW_DOWNS, (double) load.tally.slowDowns());
    figures.put(Figure.OTHER_ERRORS, (double) load.tally.otherErrors());
    normal.ifPresent(p99 -> figures.put(Figure.NORMAL_P99_MILLIS, p99));
    during.ifPresent(p99 -> figures.put(Figure.FROZEN_P99_MILLIS, p99));
    if (normal.isPresent() && during.isPresent()) {
      figures.put(Figure.P99_RATIO, during.getAsDouble() / normal.getAsDouble());
    }
    cluster.store().awaitHealthy(cluster);
    return new Run(cluster.store().name(), "frozen", Run.Kind.FROZEN, figures, load.tally.notes());
  }

  /** Measures the longest pause of writes after the leader is killed. It stays dead. */
  Run killLeader() throws IOException, InterruptedException {
    int victim = cluster.store().leader(cluster);
    var load = new Load(victim);
    long killed;
    long ended;
    Timings timings;
    try {
      Thread.sleep(BEFORE_KILL);
      cluster.processes().get(victim).destroyForcibly().waitFor();
      killed = System.nanoTime();
      Thread.sleep(length);
      ended = System.nanoTime();
    } finally {
      timings = load.stop();
    }
    var figures = new EnumMap<Figure, Double>(Figure.class);
    figures.put(Figure.WRITE_PAUSE_SECONDS, timings.longestPause(killed, ended));
    return new Run(cluster.store().name(), "killed", Run.Kind.KILLED, figures, load.tally.notes());
  }

  private void signal(String name, int node) throws IOException, InterruptedException {
    Cluster.output(new ProcessBuilder("kill", name, cluster.processes().get(node).pid() + ""));
  }

  /** One connection to each node but the victim. */
  private final class Load {
    private final Tally tally = new Tally();
    private final Queue<Timings.Request> requests = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    Load(int victim) {
      for (int node = 0; node < cluster.size(); node++) {
        if (node != victim) {
          var client = cluster.client(node);
          threads.add(Thread.ofPlatform().daemon().start(() -> repeat(client)));
        }
      }
    }

    private void repeat(Client client) {
      try (client) {
        while (!stopped) {
          long sent = System.nanoTime();
          try {
            transfers.send(client);
            requests.add(new Timings.Request(sent, System.nanoTime()));
          } catch (IOException failed) {
            tally.failed(failed);
            Thread.sleep(AFTER_ERROR);
          }
        }
      } catch (InterruptedException abandoned) {
        Thread.currentThread().interrupt();
      }
    }

    Timings stop() throws InterruptedException {
      stopped = true;
      Crowd.awaitAnswers(threads, tally);
      return new Timings(List.copyOf(requests));
    }
  }
}
