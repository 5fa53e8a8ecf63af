package coffer.rig.fault;

import coffer.lab.cluster.ClusterStatus;
import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.Operator;
import coffer.lab.cluster.SystemCommand;
import coffer.rig.check.Finding;
import coffer.rig.fault.FaultProcedures.Ending;
import coffer.rig.health.Witnesses;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The accidents of whole machines: snapshots, clones, lost data folders and new addresses. Each
 * returns as soon as its nodes serve, and leaves the checks that need repair to its ending.
 */
final class ClusterAccidents {
  private static final Duration STEP_MAX = Duration.ofMinutes(3);
  private static final Duration FENCED_MAX = Duration.ofSeconds(60);

  /** For the system calls that a process has begun before SIGSTOP. */
  private static final Duration STANDSTILL = Duration.ofMillis(300);

  /** A younger file may be of a write that has not ended. */
  private static final Duration COMPLETE = Duration.ofSeconds(5);

  /** The digits of its id that a node inherits with the drives. */
  private static final int LINEAGE_DIGITS = 16;

  private final LocalCluster cluster;
  private final Operator operator;
  private final Consumer<String> log;
  private final Conduct conduct =
      new Conduct("restored, cloned, replaced and moved nodes do as documented");

  ClusterAccidents(LocalCluster cluster, Consumer<String> log) {
    this.cluster = cluster;
    this.operator = new Operator(cluster);
    this.log = log;
  }

  Finding finding() {
    return conduct.finding();
  }

  /** Goes through an accident. A step that fails is an offence. */
  Ending begin(Fault fault) throws IOException, InterruptedException {
    conduct.countAccident();
    try {
      var members = members();
      var ending =
          switch (fault.kind()) {
            case SNAPSHOT -> restore(fault);
            case CLONE -> startClone(fault);
            case DATA_FOLDER_LOST -> replace(fault);
            case NEW_ADDRESSES -> move(fault);
            default -> throw new IllegalArgumentException(fault.toString());
          };
      return () -> {
        try {
          ending.end();
          Poll.until("the members are " + members, STEP_MAX, () -> membersNow().equals(members));
        } catch (IOException failed) {
          offend(fault, failed.toString());
        }
      };
    } catch (IOException failed) {
      offend(fault, failed.toString());
      throw failed;
    }
  }

  private Ending restore(Fault fault) throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    var copies = snapshot(node);
    // What the node applies at first may be in the snapshot's log.
    Thread.sleep(fault.number("ms"));
    var reached = awaitBeyond(node, awaitBeyond(node, Map.of()));
    // The others have heard that it holds these entries before it gets the next.
    awaitBeyond(node, reached);
    stop(fault, node);
    var folders = cluster.drives().folders(node);
    for (int drive = 0; drive < folders.size(); drive++) {
      FolderTree.delete(folders.get(drive));
      Files.move(copies.get(drive), folders.get(drive));
    }
    flush(folders);
    long logged = Files.size(cluster.log(node));
    cluster.launch(node);
    Poll.until(
        node + " is ready",
        STEP_MAX,
        () -> !cluster.alive(node) || MonitoringPage.READY.isOk(endpoint(node)));
    if (!cluster.alive(node)) {
      throw new IOException(node + " has ended: " + logSince(node, logged));
    }
    var whenReady = awaitBeyond(node, Map.of());
    log.accept("%s had applied %s, and is ready with %s".formatted(node, reached, whenReady));
    if (reached.entrySet().stream()
        .anyMatch(group -> whenReady.getOrDefault(group.getKey(), 0L) < group.getValue())) {
      offend(fault, "it is ready with %s, but had applied %s".formatted(whenReady, reached));
    }
    if (!logSince(node, logged).contains("went back in time")) {
      offend(fault, "it is ready, and has not noticed that it went back in time");
    }
    return () -> {};
  }

  /** Waits until the node has applied more than that in each group, and returns how much. */
  private Map<String, Long> awaitBeyond(NodeId node, Map<String, Long> earlier)
      throws IOException, InterruptedException {
    var positions = new TreeMap<String, Long>();
    Poll.until(
        node + " applies entries beyond " + earlier,
        STEP_MAX,
        () -> {
          LogPositions.raise(positions, MonitoringPage.METRICS.read(endpoint(node)));
          return !positions.isEmpty()
              && positions.entrySet().stream()
                  .allMatch(group -> group.getValue() > earlier.getOrDefault(group.getKey(), -1L));
        });
    return positions;
  }

  private Ending startClone(Fault fault) throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    requireRefusal(fault, BootRule.CLONE, snapshot(node), Duration.ZERO);
    return () -> {};
  }

  private Ending replace(Fault fault) throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    long complete = System.currentTimeMillis() - COMPLETE.toMillis();
    stop(fault, node);
    var pieces = piecesBesideDataFolder(node);
    pieces.values().removeIf(written -> written > complete);
    var lost = Files.move(cluster.data(node), cluster.data(node).resolveSibling("lost"));
    long logged = Files.size(cluster.log(node));
    cluster.rejoin(node);
    return () -> {
      try {
        Poll.until(
            node + " has verified the adopted pieces",
            STEP_MAX,
            () -> logSince(node, logged).contains("verified the pieces on the adopted drives"));
        requireKept(fault, pieces, piecesBesideDataFolder(node));
        if (Boolean.parseBoolean(fault.parameter("returns"))) {
          requireRefusal(fault, BootRule.FENCED, List.of(lost), FENCED_MAX);
        }
      } finally {
        FolderTree.delete(lost);
      }
    };
  }

  /** Pieces of deleted objects may be gone, but none may have been fetched again. */
  private void requireKept(Fault fault, Map<Path, Long> before, Map<Path, Long> after) {
    long kept = before.entrySet().stream().filter(after.entrySet()::contains).count();
    long again = before.keySet().stream().filter(after::containsKey).count() - kept;
    var outcome =
        "of %d adopted pieces, %d were kept and %d written again"
            .formatted(before.size(), kept, again);
    log.accept(outcome);
    if (kept == 0 || again > 0) {
      offend(fault, outcome);
    }
  }

  /** Returns their files, with the time at which each was written. */
  private Map<Path, Long> piecesBesideDataFolder(NodeId node) {
    var files = new HashMap<Path, Long>();
    cluster.drives().folders(node).stream()
        .skip(1)
        .flatMap(drive -> Witnesses.pieceFiles(drive).stream().map(drive::resolve))
        .forEach(file -> files.put(file, file.toFile().lastModified()));
    files.values().removeIf(written -> written == 0);
    return files;
  }

  private Ending move(Fault fault) throws IOException, InterruptedException {
    var nodes = new ArrayList<>(fault.targets());
    Collections.shuffle(nodes, new Random(fault.number("seed")));
    for (var node : nodes) {
      stop(fault, node);
    }
    operator.startAtNewAddresses(nodes);
    return () -> {};
  }

  /** Starts folders beside the fault's node, which must go on, and deletes them. */
  private void requireRefusal(Fault fault, BootRule rule, List<Path> folders, Duration serving)
      throws IOException, InterruptedException {
    var node = fault.targets().getFirst();
    var exit = operator.startBeside(node, folders, serving);
    log.accept(
        "the second process" + exit.map(end -> " ends: " + end.complaint()).orElse(" serves"));
    conduct.add(fault.toString(), rule.offences(exit, List.of()));
    for (var folder : folders) {
      FolderTree.delete(folder);
    }
    if (!cluster.alive(node)) {
      throw new IOException(node + " has given way");
    }
  }

  /** Copies all drives of a running node as they are at one moment. */
  private List<Path> snapshot(NodeId node) throws IOException, InterruptedException {
    var copies = new ArrayList<Path>();
    cluster.pause(node);
    try {
      Thread.sleep(STANDSTILL);
      for (var folder : cluster.drives().folders(node)) {
        var copy = folder.resolveSibling("snapshot");
        FolderTree.delete(copy);
        SystemCommand.run("cp", "-a", folder.toString(), copy.toString());
        copies.add(copy);
      }
    } finally {
      cluster.resume(node);
    }
    return copies;
  }

  /** Keeps a later power failure from taking what the rig has copied. */
  private void flush(List<Path> folders) throws IOException {
    if (cluster.disksAreBounded()) {
      for (var folder : folders) {
        SystemCommand.run("sync", "--file-system", folder.toString());
      }
    }
  }

  private List<String> members() throws IOException, InterruptedException {
    var members = new ArrayList<String>();
    Poll.until("the status lists the members", STEP_MAX, () -> members.addAll(membersNow()));
    return members;
  }

  private List<String> membersNow() throws IOException {
    return ClusterStatus.of(cluster.endpoints().getFirst()).nodes().stream()
        .map(node -> node.id().substring(0, LINEAGE_DIGITS) + " at " + node.url())
        .sorted()
        .toList();
  }

  private String logSince(NodeId node, long offset) throws IOException {
    try (var in = Files.newInputStream(cluster.log(node))) {
      in.skipNBytes(offset);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void stop(Fault fault, NodeId node) throws InterruptedException {
    if (Boolean.parseBoolean(fault.parameter("killed"))) {
      cluster.kill(node);
    } else {
      cluster.terminate(node);
    }
  }

  private URI endpoint(NodeId node) {
    return cluster.network().endpoint(node);
  }

  private void offend(Fault fault, String what) {
    conduct.add(fault.toString(), List.of(what));
  }
}
