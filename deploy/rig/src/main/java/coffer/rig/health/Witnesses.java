package coffer.rig.health;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Blobs whose copies the rig can count on the disks. Their objects are written before the load and
 * never change, and each is large enough for a file of its own. Of other files the rig cannot tell
 * whether an object still needs them, so that the witnesses give a lower bound of what is missing.
 */
public final class Witnesses {
  private static final int COPIES = 3;
  private static final Duration COPIED_MAX = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Path BLOBS = Path.of("chunks", "blobs");

  /**
   * @param zone of its directory bucket; empty for a general purpose bucket
   * @param file within a data folder
   */
  private record Witness(String zone, Path file) {}

  private final LocalCluster cluster;
  private final List<Witness> witnesses;

  private Witnesses(LocalCluster cluster, List<Witness> witnesses) {
    this.cluster = cluster;
    this.witnesses = List.copyOf(witnesses);
  }

  /**
   * Has the objects written, and finds their files. Nothing else may write meanwhile.
   *
   * @param write writes those of a zone's directory buckets, or with an empty name those of general
   *     purpose buckets
   */
  public static Witnesses create(LocalCluster cluster, Consumer<String> write)
      throws IOException, InterruptedException {
    var scopes = new ArrayList<>(cluster.zones());
    scopes.add("");
    var witnesses = new ArrayList<Witness>();
    var known = files(cluster);
    for (var zone : scopes) {
      write.accept(zone);
      for (var file : files(cluster)) {
        if (known.add(file)) {
          witnesses.add(new Witness(zone, file));
        }
      }
    }
    // The first release kept such blobs in tables.
    if (witnesses.isEmpty() && cluster.versions().allCurrent(cluster.nodesByZone())) {
      throw new IOException("the objects that were written have no files in " + BLOBS);
    }
    var created = new Witnesses(cluster, witnesses);
    created.awaitCopies();
    return created;
  }

  /** Waits for the copies that follow an acknowledgement. The check finds those that never do. */
  private void awaitCopies() throws InterruptedException {
    var all = Set.copyOf(cluster.nodesByZone().nodes());
    long deadline = System.nanoTime() + COPIED_MAX.toNanos();
    while (copies(all, Set.of()).stream().anyMatch(Truth.Copies::lacking)
        && System.nanoTime() < deadline) {
      Thread.sleep(POLL);
    }
  }

  private static Set<Path> files(LocalCluster cluster) throws IOException {
    var files = new HashSet<Path>();
    for (var node : cluster.nodesByZone().nodes()) {
      var data = cluster.data(node);
      if (!Files.isDirectory(data.resolve(BLOBS))) {
        continue;
      }
      // Not the folder "new", whose files are renamed all the time.
      try (var folders = Files.newDirectoryStream(data.resolve(BLOBS), "??")) {
        for (var folder : folders) {
          try (var blobs = Files.list(folder)) {
            blobs.map(data::relativize).forEach(files::add);
          } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
          }
        }
      }
    }
    return files;
  }

  /** Counts the copies on the disks of the running nodes. */
  List<Truth.Copies> copies(Set<NodeId> running, Set<String> lostZones) {
    var topology = cluster.nodesByZone();
    var copies = new ArrayList<Truth.Copies>();
    for (var witness : witnesses) {
      if (!lostZones.contains(witness.zone())) {
        int homes = witness.zone().isEmpty() ? topology.nodes().size() : topology.nodesPerZone();
        long live =
            running.stream()
                .filter(node -> Files.exists(cluster.data(node).resolve(witness.file())))
                .count();
        copies.add(new Truth.Copies(Math.min(COPIES, homes), (int) live));
      }
    }
    return copies;
  }
}
