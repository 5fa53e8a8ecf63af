package coffer.rig.health;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Blobs whose copies the rig can count on the disks. Their objects are written before the load and
 * never change, and each is large enough for a file of its own. Of other files the rig cannot tell
 * whether an object still needs them, so that the witnesses give a lower bound of what is missing.
 */
public final class Witnesses {
  static final int BLOB_DIGITS = 32;
  private static final Duration COPIED_MAX = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Path BLOBS = Path.of("chunks", "blobs");

  /**
   * @param zone of its directory bucket; empty for a general purpose bucket
   * @param file its folder within a drive, and the blob's id
   */
  private record Witness(String zone, Path file) {
    /** Under a code, such a blob gives up its files for shards that are packed. */
    boolean isSmall() {
      return file.getFileName().toString().matches("0[45].*");
    }
  }

  private final LocalCluster cluster;
  private final List<Witness> witnesses;

  /** Whether a shard has been seen. */
  private volatile boolean coded;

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

    if (witnesses.isEmpty()) {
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

  /** Returns each blob that has a file, with the folder of that within a drive. */
  private static Set<Path> files(LocalCluster cluster) {
    var blobs = new HashSet<Path>();
    for (var node : cluster.nodesByZone().nodes()) {
      for (var drive : cluster.drives().folders(node)) {
        for (var file : pieceFiles(drive)) {
          blobs.add(file.resolveSibling(file.getFileName().toString().substring(0, BLOB_DIGITS)));
        }
      }
    }
    return blobs;
  }

  /** Returns the files of all copies and shards on a drive, relative to it. */
  public static List<Path> pieceFiles(Path drive) {
    // Not the folder "new", whose files are renamed all the time.
    return names(drive.resolve(BLOBS))
        .filter(name -> name.length() == 2)
        .map(BLOBS::resolve)
        .flatMap(shelf -> names(drive.resolve(shelf)).map(shelf::resolve))
        .toList();
  }

  /** Returns none for a folder that is away. */
  private static Stream<String> names(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of);
  }

  /** Counts the copies and shards on the drives of the running nodes. */
  List<Truth.Copies> copies(Set<NodeId> running, Set<String> lostZones) {
    var suffixes = new HashMap<String, List<String>>();
    var shelves =
        witnesses.stream().map(witness -> witness.file().resolveSibling("")).distinct().toList();
    running.stream()
        .flatMap(node -> cluster.drives().folders(node).stream())
        .flatMap(drive -> shelves.stream().map(drive::resolve))
        .flatMap(Witnesses::names)
        .forEach(
            name ->
                suffixes
                    .computeIfAbsent(name.substring(0, BLOB_DIGITS), blob -> new ArrayList<>())
                    .add(name.substring(BLOB_DIGITS, name.indexOf('.'))));
    if (suffixes.values().stream().flatMap(List::stream).anyMatch(Truth.Copies::isShard)) {
      coded = true;
    }
    var topology = cluster.nodesByZone();
    return witnesses.stream()
        .filter(witness -> !lostZones.contains(witness.zone()) && !(coded && witness.isSmall()))
        .map(
            witness ->
                Truth.Copies.of(
                    topology.copiesAmong(
                        witness.zone().isEmpty()
                            ? topology.nodes().size()
                            : topology.nodesPerZone()),
                    suffixes.getOrDefault(witness.file().getFileName().toString(), List.of())))
        .toList();
  }
}
