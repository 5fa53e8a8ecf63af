package coffer.bench.store;

import coffer.bench.turn.Spread;
import coffer.node.blob.disk.LocalBlobs;
import coffer.node.blob.replica.ChunkCalls;
import coffer.node.config.DataFolder;
import coffer.node.index.GroupBlobLists;
import coffer.node.pace.PaceLimits;
import coffer.node.pace.Pacing;
import coffer.node.pace.Throttle;
import coffer.node.partition.HeldBlob;
import coffer.node.partition.Partitions;
import coffer.node.quarantine.Quarantine;
import coffer.node.repair.Healing;
import coffer.node.repair.HealingSettings;
import coffer.node.repair.LocalCopies;
import coffer.node.repair.Scrub;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Comparison, repair and scrub of a stopped store, by the classes of a cluster's node. Each
 * comparison is the first of a new {@link Healing}, as after a start.
 */
final class RepairProbe {
  static final int MISSING = 100;
  private static final int WARM_ROUNDS = 20;
  private static final int ROUNDS = 15;

  private final OpenStore store;
  private final LocalBlobs peer;
  private final SplittableRandom random = new SplittableRandom(1);

  /** What a comparison with its repairs has cost. */
  record Cost(long bytes, long entries, double millis) {}

  /**
   * @param peer is given the blobs that are deleted from the store
   */
  RepairProbe(OpenStore store, LocalBlobs peer) {
    this.store = store;
    this.peer = peer;
  }

  /** Prints the figures of the data folder that is named; a JVM of its own shows their heap. */
  public static void main(String[] arguments) throws InterruptedException {
    var data = Path.of(arguments[0]);
    var chunks = data.resolveSibling("peer");
    try (var store = new OpenStore(data);
        var peer = OpenDisk.in(chunks)) {
      var figures = new RepairProbe(store, peer.disk()).figures();
      // A small store is done before a collection is forced from outside.
      System.gc();
      figures.forEach((figure, value) -> System.out.println(figure + " " + value));
    } finally {
      DataFolder.delete(chunks);
    }
  }

  private Map<Figure, Double> figures() throws InterruptedException {
    var figures = new EnumMap<Figure, Double>(Figure.class);
    figures.put(Figure.COMPARISON_BYTES, (double) compare(0).bytes());
    var rounds = new ArrayList<Cost>();
    for (int round = 0; round < WARM_ROUNDS + ROUNDS; round++) {
      rounds.add(compare(MISSING));
    }
    var measured = rounds.subList(WARM_ROUNDS, rounds.size());
    figures.put(
        Figure.REPAIR_TIME, Spread.of(measured.stream().map(Cost::millis).toList()).median());
    figures.put(
        Figure.REPAIR_ENTRIES, measured.stream().mapToLong(Cost::entries).average().orElseThrow());
    long start = System.nanoTime();
    long blobs = scrub();
    figures.put(Figure.SCRUB_TIME, (System.nanoTime() - start) / 1e3 / blobs);
    return figures;
  }

  /** Deletes so many blobs, then compares, and checks that they are back. */
  Cost compare(int missing) {
    var blobs = pick(missing);
    blobs.forEach(blob -> TinyObjects.writeBlob(peer, blob).toCompletableFuture().join());
    store.disk().delete(blobs).toCompletableFuture().join();
    var reads = new Reads();
    try (var healing = healing(reads)) {
      long start = System.nanoTime();
      healing.compareAndRepair();
      double millis = (System.nanoTime() - start) / 1e6;
      var progress = healing.progress();
      if (progress.lastFullComparison().isEmpty()
          || progress.healed() != missing
          || !blobs.stream().allMatch(blob -> store.disk().catalogue().find(blob).isPresent())) {
        throw new IllegalStateException(missing + " blobs were missing: " + progress);
      }
      peer.delete(blobs).toCompletableFuture().join();
      return new Cost(reads.bytes(), reads.entries(), millis);
    }
  }

  /** Blobs of random partitions, which may have several of them. */
  private List<String> pick(int count) {
    var picked = new LinkedHashSet<String>();
    while (picked.size() < count) {
      store.disk().catalogue().page(random.nextInt(Partitions.COUNT), Optional.empty(), 8).stream()
          .map(HeldBlob::blobId)
          .filter(blob -> !picked.contains(blob))
          .findFirst()
          .ifPresent(picked::add);
    }
    return List.copyOf(picked);
  }

  private Healing healing(Reads reads) {
    var clock = Clock.systemUTC();
    var other = new InProcessPeer(peer);
    var local = reads.of(store.disk());
    var list = reads.of(GroupBlobLists.of(store.index()));
    return new Healing(
        new Healing.Parts(
            local,
            ChunkCalls.over(other),
            other,
            list,
            new Quarantine(local, list, clock),
            new LocalCopies(local, Optional.empty()),
            Throttle.NONE),
        HealingSettings.usual(Duration.ofHours(1)),
        clock);
  }

  /** Scrubs all blobs at full speed, and returns their number. */
  long scrub() throws InterruptedException {
    var disk = store.disk();
    try (var copies = new LocalCopies(disk, Optional.empty())) {
      var pacing = new Pacing(PaceLimits.USUAL);
      long blobs =
          new Scrub(disk, disk::catalogue, copies, pacing, Optional.empty(), Clock.systemUTC())
              .pass();
      if (copies.found() > 0 || blobs != disk.catalogue().totals().blobs()) {
        throw new IllegalStateException(blobs + " blobs scrubbed, " + copies.found() + " damaged");
      }
      return blobs;
    }
  }
}
