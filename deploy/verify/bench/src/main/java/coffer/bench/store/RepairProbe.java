package coffer.bench.store;

import coffer.bench.turn.Spread;
import coffer.node.config.DataFolder;
import coffer.node.index.GroupBlobLists;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Partitions;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.HealingSettings;
import coffer.node.storage.repair.LocalCopies;
import coffer.node.storage.repair.Scrub;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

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

  enum Task {
    REPAIR,
    /** With one comparison and one repair before it. */
    SCRUB
  }

  /** Does a {@link Task} on a data folder, and prints its figures. */
  public static void main(String[] arguments) throws InterruptedException {
    var data = Path.of(arguments[1]);
    var chunks = data.resolveSibling("peer");
    try (var store = new OpenStore(data);
        var peer = OpenDisk.in(chunks)) {
      var probe = new RepairProbe(store, peer.disk());
      var figures =
          switch (Task.valueOf(arguments[0])) {
            case REPAIR -> probe.repairFigures();
            case SCRUB -> probe.scrubFigures();
          };
      // A small store is done before a collection is forced from outside.
      System.gc();
      figures.forEach((figure, value) -> System.out.println(figure + " " + value));
    }
    DataFolder.delete(chunks);
  }

  private Map<Figure, Double> repairFigures() {
    var rounds =
        Stream.generate(() -> compare(MISSING))
            .limit(WARM_ROUNDS + ROUNDS)
            .toList()
            .subList(WARM_ROUNDS, WARM_ROUNDS + ROUNDS);
    return Map.of(
        Figure.REPAIR_TIME,
        Spread.of(rounds.stream().map(Cost::millis).toList()).median(),
        Figure.REPAIR_ENTRIES,
        rounds.stream().mapToLong(Cost::entries).average().orElseThrow());
  }

  private Map<Figure, Double> scrubFigures() throws InterruptedException {
    double compared = compare(0).bytes();
    compare(MISSING);
    long start = System.nanoTime();
    long blobs = scrub();
    double each = (System.nanoTime() - start) / 1e3 / blobs;
    return Map.of(Figure.COMPARISON_BYTES, compared, Figure.SCRUB_TIME, each);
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
            ClusterView.hashed(other),
            list,
            new LocalCopies(local, Optional.empty(), new Workers()),
            Throttle.NONE,
            _ -> false),
        HealingSettings.usual(),
        clock);
  }

  /** Scrubs all blobs at full speed, and returns their number. */
  long scrub() throws InterruptedException {
    var disk = store.disk();
    try (var copies = new LocalCopies(disk, Optional.empty(), new Workers())) {
      var pacing = new Pacing(PaceLimits.USUAL, () -> 0, Pacing.Peers.NONE);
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
