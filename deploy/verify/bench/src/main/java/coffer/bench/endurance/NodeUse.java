package coffer.bench.endurance;

import coffer.bench.overload.Cluster;
import coffer.bench.store.LiveHeap;
import coffer.bench.turn.ServerProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The resources that a running node holds. */
record NodeUse(Cluster cluster, int node) {
  long of(Resource resource) throws IOException, InterruptedException {
    var process = cluster.processes().get(node);
    return switch (resource) {
      case RESIDENT -> mib(ServerProcesses.of(List.of(process.pid())).residentBytes());
      case HEAP -> {
        if (!LiveHeap.forceCollection(process)) {
          throw new IOException("jcmd could not force a collection in process " + process.pid());
        }
        yield mib(metric("jvm_memory_used_bytes{area=\"heap\"}"));
      }
      case DIRECT -> mib(metric("jvm_buffer_pool_used_bytes{pool=\"direct\"}"));
      case THREADS -> entries(process, "task");
      case FILES -> entries(process, "fd");
      case DISK ->
          mib(cluster.drives(node).stream().mapToLong(drive -> bytes(drive.toFile())).sum());
    };
  }

  private static long mib(long bytes) {
    return Math.ceilDiv(bytes, 1 << 20);
  }

  private long metric(String series) throws IOException {
    return cluster
        .page(node, "/-/metrics")
        .text()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow(() -> new IOException("node " + node + " has no metric " + series));
  }

  private static long entries(Process process, String folder) throws IOException {
    try (var entries = Files.list(Path.of("/proc", Long.toString(process.pid()), folder))) {
      return entries.count();
    }
  }

  /** Without the audit log, which is meant to grow. A file that vanishes counts as empty. */
  private static long bytes(File file) {
    var children = file.listFiles((_, name) -> !name.startsWith("audit"));
    return children == null ? file.length() : Stream.of(children).mapToLong(NodeUse::bytes).sum();
  }
}
