package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The current process of each node. None is started after {@link #close}. */
final class NodeProcesses implements AutoCloseable {
  /** Variables of the launcher, which nodes do not inherit. */
  private static final Map<String, String> LAUNCHERS =
      Map.of("MALLOC_ARENA_MAX", "2", "GLIBC_TUNABLES", "glibc.malloc.hugetlb=1", "LANGUAGE", "C");

  /** Nodes that flush nothing within this time are killed anyway. */
  private static final Duration FLUSH_MAX = Duration.ofSeconds(5);

  private final Map<String, String> environment = new HashMap<>(System.getenv());
  private final Map<NodeId, NodeProcess> processes = new ConcurrentHashMap<>();
  private final ProcessList list;
  private final NodeNetwork network;
  private boolean closed;

  /**
   * @param environment variables for all nodes, in addition to those of this process
   * @param list records each process
   * @param network is told when a process is ready, and when it has ended
   */
  NodeProcesses(Map<String, String> environment, ProcessList list, NodeNetwork network) {
    this.network = network;
    this.list = list;
    this.environment.putAll(LAUNCHERS);
    // All nodes share one machine, and a lab has one in each zone unless it is asked for more.
    this.environment.put("COFFER_SINGLE_NODE_ZONES", "true");
    this.environment.put("COFFER_SIMULATED_ZONES", "true");
    this.environment.putAll(environment);
  }

  /** Returns the environment of the nodes. */
  Map<String, String> environment() {
    return Collections.unmodifiableMap(environment);
  }

  synchronized void launch(NodeId node, List<String> words, Path log) throws IOException {
    if (closed) {
      throw new IOException("the cluster is closed");
    }
    var process = NodeProcess.launch(words, environment, log);
    processes.put(node, process);
    list.add(process.pid());
    process.observe(() -> network.started(node), () -> noteEnd(node));
  }

  private void noteEnd(NodeId node) {
    if (!of(node).alive()) {
      network.stopped(node);
    }
  }

  NodeProcess of(NodeId node) {
    var found = processes.get(node);
    if (found == null) {
      throw new IllegalStateException(node + " was never started");
    }
    return found;
  }

  /** Starts a node. */
  interface Launch {
    void run() throws IOException;
  }

  /** Waits until a node is ready that joins the others. */
  void awaitJoined(NodeId node, Duration atMost, Launch again)
      throws IOException, InterruptedException {
    try {
      of(node).awaitReady(atMost);
    } catch (IOException failed) {
      if (!of(node).endedWithoutContact()) {
        throw failed;
      }
      // On a busy machine the first node may need longer to answer than others wait for it.
      System.out.println(node + " could not reach the first node and is being restarted");
      again.run();
      of(node).awaitReady(atMost);
    }
  }

  /**
   * Lets every running node crash in place of a flush, after the given number of further flushes.
   *
   * @param order the file that the agent in the nodes reads
   */
  void crashAtFlush(Path order, long flushes) throws IOException, InterruptedException {
    var aside = order.resolveSibling(order.getFileName() + ".new");
    Files.writeString(aside, flushes + "\n");
    Files.move(aside, order, StandardCopyOption.ATOMIC_MOVE);
    try {
      for (var process : processes.values()) {
        process.awaitEnd(FLUSH_MAX);
      }
    } finally {
      Files.delete(order);
    }
  }

  boolean someEnded() {
    return processes.values().stream().anyMatch(process -> !process.alive());
  }

  /** Sends SIGTERM to all, without waiting. */
  void requestStop() {
    processes.values().forEach(NodeProcess::requestStop);
  }

  /** Kills all processes. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    for (var process : processes.values()) {
      try {
        process.kill();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
