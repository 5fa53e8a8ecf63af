package coffer.node.cluster.local;

import coffer.leniency.Strictness;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A cluster on this machine, with one process per node on loopback. Its folder contains a data
 * folder for each node, {@code <zone>/node<n>/}, with {@code node<n>.log} and, while the node runs,
 * {@code node<n>.pid} beside it, like its further drives {@code node<n>-drive<d>/}; the file {@code
 * layout} holds the numbers of zones, nodes and drives and the first port.
 */
public final class LocalCluster {
  /** What a strict node prints when it is ready. */
  public static final String STRICT_LINE = "coffer: strict mode: refusing what AWS refuses";

  private static final String HOST = "127.0.0.1";

  /** Offset of the ports between nodes from those for clients. */
  private static final int CLUSTER_PORTS_ABOVE = 1000;

  private static final Duration READY_MAX = Duration.ofMinutes(3);
  private static final Duration STOPPED_MAX = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Path folder;
  private final LocalLayout layout;

  private LocalCluster(Path folder, LocalLayout layout) {
    this.folder = folder;
    this.layout = layout;
  }

  /**
   * Opens the cluster of a folder, or creates one.
   *
   * @throws StartException if the folder has a larger cluster, or one with another port
   */
  public static LocalCluster in(Path folder, LocalLayout requested) {
    var existing = LocalLayout.read(folder);
    if (existing.isPresent() && !requested.includes(existing.get())) {
      throw new StartException(
          "the cluster in "
              + folder
              + " has "
              + existing.get()
              + "; it can grow, but not shrink or change its port");
    }
    if (existing.isPresent()
        && existing.get().drives() < requested.drives()
        && in(folder).nodes().stream().anyMatch(node -> running(node).isPresent())) {
      throw new StartException("run coffer cluster down before you give the nodes more drives");
    }
    return new LocalCluster(folder, requested);
  }

  /**
   * Opens the cluster of a folder.
   *
   * @throws StartException if there is none
   */
  public static LocalCluster in(Path folder) {
    var existing = LocalLayout.read(folder);
    return new LocalCluster(
        folder, existing.orElseThrow(() -> new StartException("there is no cluster in " + folder)));
  }

  /** The files and ports of a node. */
  record LocalNode(int zone, int number, int port, int clusterPort, Path data) {
    String zoneName() {
      return "zone" + zone + "-az1";
    }

    Path log() {
      return data.resolveSibling("node" + number + ".log");
    }

    Path pid() {
      return data.resolveSibling("node" + number + ".pid");
    }

    /** The drives beside the data folder, which is the first of {@code count}. */
    List<Path> drives(int count) {
      return IntStream.rangeClosed(2, count)
          .mapToObj(drive -> data.resolveSibling("node" + number + "-drive" + drive))
          .toList();
    }

    boolean exists() {
      return Files.exists(data.resolve("cluster"));
    }
  }

  private List<LocalNode> nodes() {
    var nodes = new ArrayList<LocalNode>();
    for (int zone = 1; zone <= layout.zones(); zone++) {
      for (int number = 1; number <= layout.nodes(); number++) {
        int index = (zone - 1) * layout.nodes() + number - 1;
        nodes.add(
            new LocalNode(
                zone,
                number,
                layout.port() + index,
                layout.port() + CLUSTER_PORTS_ABOVE + 3 * index,
                folder.resolve("zone" + zone + "-az1").resolve("node" + number)));
      }
    }
    return nodes;
  }

  /**
   * Starts all nodes that are not running, and waits until they are ready.
   *
   * @param commands creates the first node's folder and join tokens
   * @param progress receives a line when nodes are started, and for each that has become ready
   * @throws StartException if a node is running in the other mode
   */
  public void up(Commands commands, Strictness strictness, Consumer<String> progress) {
    var nodes = nodes();
    var options = strictness == Strictness.STRICT ? List.of("--strict") : List.<String>of();
    try {
      requireRunningIn(strictness);
      nodes.forEach(node -> DataFolder.requireOwner(node.data()));
      for (var node : nodes) {
        Files.createDirectories(node.data());
        for (var drive : node.drives(layout.drives())) {
          Files.createDirectories(drive);
        }
      }
      layout.write(folder);
      if (nodes.stream().noneMatch(LocalNode::exists)) {
        var first = nodes.getFirst();
        commands.init(first.data(), first.zoneName(), HOST, first.clusterPort());
      }
      // The nodes of an existing cluster need a quorum to become ready, so that they start
      // together. New nodes, and nodes whose folder was emptied, join afterwards.
      var members = nodes.stream().filter(LocalNode::exists).toList();
      awaitReady(start(members, options, Optional.empty()), progress);
      var joining = nodes.stream().filter(node -> !members.contains(node)).toList();
      if (!joining.isEmpty()) {
        var seed = members.getFirst();
        var token = commands.token(seed.data());
        awaitReady(start(joining, options, Optional.of(new Joining(seed, token))), progress);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot start the cluster in " + folder, failed);
    }
  }

  /** The log of a node begins anew at each start. */
  private void requireRunningIn(Strictness wanted) throws IOException {
    for (var node : nodes()) {
      if (running(node).isPresent()
          && Files.exists(node.log())
          && Strictness.of(Files.readString(node.log()).contains(STRICT_LINE)) != wanted) {
        throw new StartException("run coffer cluster down before you add or drop --strict");
      }
    }
  }

  /** The node to contact and the token to join with. */
  private record Joining(LocalNode seed, Commands.ClusterToken token) {}

  /** The commands that work on a data folder while its node is stopped. */
  public interface Commands {
    /** A cluster id and a join token. */
    record ClusterToken(String clusterId, String token) {
      @Override
      public String toString() {
        return "ClusterToken[" + clusterId + "]";
      }
    }

    void init(Path data, String zone, String clusterHost, int clusterPort);

    ClusterToken token(Path data);
  }

  private Map<LocalNode, Process> start(
      List<LocalNode> nodes, List<String> options, Optional<Joining> joining) throws IOException {
    var started = new java.util.LinkedHashMap<LocalNode, Process>();
    for (var node : nodes) {
      if (running(node).isEmpty()) {
        started.put(node, start(node, options, joining));
      }
    }
    return started;
  }

  private Process start(LocalNode node, List<String> options, Optional<Joining> joining)
      throws IOException {
    var words =
        new ArrayList<>(
            List.of(
                "serve",
                "--data",
                node.data().toString(),
                "--zone",
                node.zoneName(),
                "--port",
                Integer.toString(node.port()),
                "--cluster-host",
                HOST,
                "--cluster-port",
                Integer.toString(node.clusterPort())));
    words.addAll(options);
    node.drives(layout.drives())
        .forEach(drive -> words.addAll(List.of("--drive", drive.toString())));
    joining.ifPresent(
        join -> {
          words.addAll(List.of("--join", HOST + ":" + join.seed().clusterPort()));
          words.addAll(List.of("--cluster-id", join.token().clusterId()));
        });
    var builder = new ProcessBuilder(LocalJvm.command(words, layout.zones() * layout.nodes()));
    // All nodes share one machine, so a second one in a zone would protect nothing.
    builder.environment().putIfAbsent("COFFER_SINGLE_NODE_ZONES", "true");
    builder.environment().putIfAbsent("COFFER_SIMULATED_ZONES", "true");
    joining.ifPresent(join -> builder.environment().put("COFFER_JOIN_TOKEN", join.token().token()));
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(node.log().toFile()));
    Files.deleteIfExists(node.log());
    var process = builder.start();
    Files.writeString(node.pid(), Long.toString(process.pid()));
    return process;
  }

  private void awaitReady(Map<LocalNode, Process> started, Consumer<String> progress)
      throws IOException {
    if (!started.isEmpty()) {
      progress.accept("starting " + Count.of(started.size(), "node"));
    }
    long deadline = System.nanoTime() + READY_MAX.toNanos();
    for (var entry : started.entrySet()) {
      var node = entry.getKey();
      while (!Files.readString(node.log(), StandardCharsets.UTF_8).contains("coffer ready ")) {
        if (!entry.getValue().isAlive() || System.nanoTime() > deadline) {
          throw new StartException("a node did not start: see " + node.log());
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
      progress.accept(folder.relativize(node.data()) + " is ready");
    }
  }

  /**
   * Finds the running process of a node; empty if its process id now belongs to a program other
   * than Java.
   */
  private static Optional<ProcessHandle> running(LocalNode node) {
    try {
      return Files.exists(node.pid())
          ? ProcessHandle.of(Long.parseLong(Files.readString(node.pid()).strip()))
              .filter(ProcessHandle::isAlive)
              .filter(process -> process.info().command().orElse("").contains("java"))
          : Optional.empty();
    } catch (IOException | NumberFormatException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Stops all nodes in parallel and keeps their data.
   *
   * @return the logs of the nodes that did not stop in time, and were killed
   */
  public List<Path> down() {
    return down(STOPPED_MAX);
  }

  List<Path> down(Duration patience) {
    var killed = signal(ProcessHandle::destroy, patience);
    var left = signal(ProcessHandle::destroyForcibly, STOPPED_MAX);
    if (!left.isEmpty()) {
      throw new StartException("a node cannot be killed: see " + left.getFirst().log());
    }
    for (var node : nodes()) {
      try {
        Files.deleteIfExists(node.pid());
      } catch (IOException kept) {
        throw new UncheckedIOException("cannot remove " + node.pid(), kept);
      }
    }
    return killed.stream().map(LocalNode::log).toList();
  }

  /** Signals all running nodes, and returns those that have not ended in time. */
  private List<LocalNode> signal(Consumer<ProcessHandle> signal, Duration patience) {
    var processes = nodes().stream().flatMap(node -> running(node).stream()).toList();
    processes.forEach(signal);
    long deadline = System.nanoTime() + patience.toNanos();
    while (processes.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return nodes().stream().filter(node -> running(node).isPresent()).toList();
  }

  /** The S3 endpoints of all nodes, ordered by zone. */
  public List<String> urls() {
    return nodes().stream().map(node -> "http://" + HOST + ":" + node.port()).toList();
  }

  /** The file with the root credentials of the first node that has one; a removed node has none. */
  public Path rootCredentials() {
    var files = nodes().stream().map(node -> node.data().resolve("root-credentials")).toList();
    return files.stream().filter(Files::exists).findFirst().orElse(files.getFirst());
  }
}
