package coffer.bench.slow;

import coffer.bench.overload.Cluster;
import coffer.bench.overload.Coffer;
import coffer.bench.turn.ServerProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Measures CPU time and memory until it is closed. Without a cluster, it leaves out the nodes. */
final class ResourceWatch implements AutoCloseable {
  private static final long MEMORY_MILLIS = 200;
  private static final Pattern SOCKET_PAGES = Pattern.compile("TCP:.* mem (\\d+)");

  private final Optional<Cluster> cluster;
  private final Measurement measured;
  private final List<ServerProcesses> nodes;
  private final ServerProcesses client = ServerProcesses.of(List.of(ProcessHandle.current().pid()));
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final long start = System.nanoTime();
  private final long clientMicrosBefore = client.cpuMicros();
  private final long nodeMicrosBefore;
  private final long pageBytes;

  ResourceWatch(Optional<Cluster> cluster, Measurement measured)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.measured = measured;
    this.nodes = pids(cluster).stream().map(pid -> ServerProcesses.of(List.of(pid))).toList();
    this.nodeMicrosBefore = nodeMicros();
    this.pageBytes =
        Long.parseLong(Cluster.output(new ProcessBuilder("getconf", "PAGESIZE")).strip());
    thread.scheduleWithFixedDelay(this::sampleMemory, 0, MEMORY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the ids of the nodes' processes, and fails if one has ended. */
  static List<Long> pids(Optional<Cluster> cluster) throws IOException {
    var processes = cluster.map(Cluster::processes).orElse(List.of());
    for (var process : processes) {
      if (!process.isAlive()) {
        throw new IOException("a node has ended with exit code " + process.exitValue());
      }
    }
    return processes.stream().map(Process::pid).toList();
  }

  private long nodeMicros() {
    return nodes.stream().mapToLong(ServerProcesses::cpuMicros).sum();
  }

  private void sampleMemory() {
    try {
      nodes.forEach(node -> measured.peak(Figure.RESIDENT_MIB, mib(node.residentBytes())));
      var pages = SOCKET_PAGES.matcher(Files.readString(Path.of("/proc/net/sockstat")));
      if (pages.find()) {
        measured.peak(Figure.SOCKET_MIB, mib(Long.parseLong(pages.group(1)) * pageBytes));
      }
    } catch (UncheckedIOException ended) {
      measured.discard(Figure.RESIDENT_MIB, ended);
    } catch (IOException unreadable) {
      measured.discard(Figure.SOCKET_MIB, unreadable);
    }
  }

  private static double mib(long bytes) {
    return (double) bytes / (1 << 20);
  }

  /** Forces a full collection in each node of Coffer, and fails if the store fills the disk. */
  void inspect() throws IOException, InterruptedException {
    if (cluster.isEmpty()) {
      return;
    }
    var started = cluster.get();
    started.checkSpace();
    for (int node = 0; started.store() instanceof Coffer && node < started.size(); node++) {
      try {
        measured.peak(
            Figure.HEAP_MIB, (double) started.heap(node).now(started.processes().get(node)));
      } catch (IOException unanswered) {
        measured.discard(Figure.HEAP_MIB, unanswered);
      }
    }
  }

  @Override
  public void close() {
    thread.close();
    measured.add(Figure.CLIENT_CPU, percent(client.cpuMicros() - clientMicrosBefore));
    try {
      if (!nodes.isEmpty()) {
        measured.add(Figure.NODE_CPU, percent(nodeMicros() - nodeMicrosBefore));
      }
    } catch (UncheckedIOException ended) {
      measured.discard(Figure.NODE_CPU, ended);
    }
  }

  private double percent(long cpuMicros) {
    return 100.0 * (double) cpuMicros * 1e3 / (double) (System.nanoTime() - start);
  }
}
