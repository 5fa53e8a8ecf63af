package coffer.bench.overload;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import coffer.bench.turn.ServerProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** An operator's view of all nodes during a run: their health checks, memory and records. */
final class Watch implements AutoCloseable {
  private static final long PAGE_MILLIS = 500;
  private static final long MEMORY_MILLIS = 200;
  private static final long LAST_ANSWER_MILLIS = 90_000;

  private final Cluster cluster;
  private final Store.Records records;
  private final ScheduledExecutorService threads;
  private final Map<Figure, Double> highest = new ConcurrentHashMap<>();
  private final Set<String> conditions = new ConcurrentSkipListSet<>();
  private final Set<String> failures = new ConcurrentSkipListSet<>();
  private volatile boolean hasConditions;

  Watch(Cluster cluster) throws IOException {
    this.cluster = cluster;
    this.records = cluster.store().records(cluster);
    // Platform threads, which do not queue behind the virtual ones of the load.
    this.threads = Executors.newScheduledThreadPool(2 * cluster.size() + 1);
    threads.scheduleWithFixedDelay(this::readMemory, 0, MEMORY_MILLIS, MILLISECONDS);
    for (int number = 0; number < cluster.size(); number++) {
      int node = number;
      for (var page : List.of(Figure.READY_SECONDS, Figure.STATUS_SECONDS)) {
        threads.scheduleWithFixedDelay(() -> ask(node, page), 0, PAGE_MILLIS, MILLISECONDS);
      }
    }
  }

  private void ask(int node, Figure figure) {
    var store = cluster.store();
    var path = figure == Figure.READY_SECONDS ? store.readyPath() : store.statusPath();
    long start = System.nanoTime();
    try {
      var page = cluster.page(node, path);
      highest.merge(figure, (double) (System.nanoTime() - start) / 1e9, Math::max);
      if (page.status() != 200) {
        conditions.add(page.status() + " from " + path);
      } else if (figure == Figure.STATUS_SECONDS) {
        store.conditions(page.text()).ifPresent(this::reported);
      }
    } catch (IOException | RuntimeException unanswered) {
      highest.put(figure, Double.POSITIVE_INFINITY);
      failures.add(path + ": " + unanswered);
    }
  }

  private void reported(Set<String> names) {
    hasConditions = true;
    conditions.addAll(names);
  }

  private void readMemory() {
    for (var process : cluster.processes()) {
      try {
        long bytes = ServerProcesses.of(List.of(process.pid())).residentBytes();
        highest.merge(Figure.RESIDENT_MIB, (double) bytes / (1 << 20), Math::max);
      } catch (IllegalArgumentException | UncheckedIOException ended) {
        // It counts as a restart.
      }
    }
  }

  /** Ends the watch, and returns what it has seen. */
  Map<Figure, Double> finish() throws IOException, InterruptedException {
    threads.shutdown();
    if (!threads.awaitTermination(LAST_ANSWER_MILLIS, MILLISECONDS)) {
      throw new IOException("a health check does not end");
    }
    var figures = new EnumMap<Figure, Double>(Figure.class);
    figures.putAll(highest);
    figures.putAll(records.read());
    long ended = cluster.processes().stream().filter(process -> !process.isAlive()).count();
    figures.merge(Figure.RESTARTS, (double) ended, Double::sum);
    if (hasConditions || !conditions.isEmpty()) {
      long wrong = conditions.stream().filter(Verdict::isFalse).count();
      figures.put(Figure.FALSE_CONDITIONS, (double) wrong);
    }
    return figures;
  }

  List<String> notes() {
    var notes = new ArrayList<>(failures);
    if (!conditions.isEmpty()) {
      notes.add("conditions " + conditions);
    }
    for (var process : cluster.processes()) {
      if (!process.isAlive()) {
        notes.add("a node has ended with exit code " + process.exitValue());
      }
    }
    return notes;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
