package coffer.rig.health;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/** The watch of some nodes during one fault. Its reports count their time from its start. */
public final class StrainWatch implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Pattern TERM = Pattern.compile("(?m)^term=(\\d+)");
  private static final String RESTART = "restarting the node";

  private final LocalCluster cluster;
  private final List<NodeId> nodes;
  private final long began = System.nanoTime();
  private final long termsBefore;
  private final Map<NodeId, Long> restartsBefore = new HashMap<>();
  private final Queue<HealthReport> reports = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();

  /** Starts to watch. */
  public StrainWatch(LocalCluster cluster, List<NodeId> nodes) throws IOException {
    this.cluster = cluster;
    this.nodes = List.copyOf(nodes);
    this.termsBefore = terms(nodes.stream().map(cluster::data).toList());
    for (var node : nodes) {
      restartsBefore.put(node, restarts(cluster.log(node)));
    }
    nodes.forEach(node -> threads.add(Thread.ofPlatform().daemon().start(() -> ask(node))));
  }

  private void ask(NodeId node) {
    var endpoint = cluster.network().endpoint(node);
    try {
      while (true) {
        HealthReport.ask(node, endpoint, () -> System.nanoTime() - began).ifPresent(reports::add);
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException closed) {
      // The fault is over.
    }
  }

  /** Returns the sum of the highest term of each Raft group, which each election raises. */
  static long terms(List<Path> dataFolders) throws IOException {
    var highest = new HashMap<Path, Long>();
    for (var data : dataFolders) {
      try (var groups = Files.newDirectoryStream(data.resolve("raft"))) {
        for (var group : groups) {
          var vote = group.resolve("current/raft-meta");
          var term = TERM.matcher(Files.exists(vote) ? Files.readString(vote) : "");
          if (term.find()) {
            highest.merge(group.getFileName(), Long.parseLong(term.group(1)), Math::max);
          }
        }
      }
    }
    return highest.values().stream().mapToLong(Long::longValue).sum();
  }

  private static long restarts(Path log) throws IOException {
    try (var lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains(RESTART)).count();
    }
  }

  /** Ends the watch. */
  public Strain finish() throws IOException {
    close();
    var restarted = new ArrayList<NodeId>();
    for (var node : nodes) {
      if (!cluster.alive(node)
          || restarts(cluster.log(node)) > restartsBefore.getOrDefault(node, 0L)) {
        restarted.add(node);
      }
    }
    long elections = terms(nodes.stream().map(cluster::data).toList()) - termsBefore;
    return new Strain(nodes, List.copyOf(reports), restarted, elections);
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
