package coffer.bench.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.GroupBlobLists;
import coffer.node.peer.placement.Partitions;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of the growth run, which counts bytes and entries. */
final class StoreGrowthTest {
  private static final int FEW = Boolean.getBoolean("coffer.long") ? 5_000 : 1_000;
  private static final int MANY = 10 * FEW;
  private static final Bucket BUCKET =
      new Bucket(
          "growth",
          BucketKind.GENERAL_PURPOSE,
          "1".repeat(32),
          "000000000000",
          "us-east-1",
          Optional.empty(),
          Optional.empty(),
          Instant.parse("2026-01-01T00:00:00Z"),
          BucketConfiguration.INITIAL,
          1);

  @Test
  void tenTimesTheBlobsAreComparedAndRepairedWithTheSameReads(@TempDir Path folder)
      throws InterruptedException {
    try (var store = new OpenStore(folder.resolve("data"));
        var peer = OpenDisk.in(folder.resolve("peer"))) {
      store.index().index().createBucket(BUCKET).toCompletableFuture().join();
      var probe = new RepairProbe(store, peer.disk());
      TinyObjects.write(store, BUCKET, 0, FEW);
      var idleFew = probe.compare(0);
      var repairFew = probe.compare(RepairProbe.MISSING);

      TinyObjects.write(store, BUCKET, FEW, MANY);
      var idleMany = probe.compare(0);
      var repairMany = probe.compare(RepairProbe.MISSING);

      assertEquals(0, idleMany.entries());
      assertEquals(idleFew.bytes(), idleMany.bytes());
      assertTrue(repairMany.entries() <= 2 * repairFew.entries(), repairFew + ", " + repairMany);
      assertEquals(MANY, probe.scrub());
      assertEquals(MANY, entriesOfWholeList(store), "a reader of all entries would be seen");
    }
  }

  private static long entriesOfWholeList(OpenStore store) {
    var reads = new Reads();
    var list = reads.of(GroupBlobLists.of(store.index()));
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      list.page(partition, Optional.empty(), MANY);
    }
    return reads.entries();
  }

  @Test
  void aFigureThatGrowsOrIsMissingDoesNotHold() {
    var table = new GrowthTable("blobs", Figure.OF_BLOBS);
    table.add(1_000, Map.of(Figure.NODE_HEAP, 50.0, Figure.BACKUP_HEAP, 50.0));
    table.add(100_000, Map.of(Figure.NODE_HEAP, 70.0, Figure.BACKUP_HEAP, 75.0));

    assertTrue(table.holds(Figure.NODE_HEAP));
    assertFalse(table.holds(Figure.BACKUP_HEAP));
    assertFalse(table.holds(Figure.REPAIR_TIME));
    assertTrue(table.text().contains("1.22 (MORE THAN 1.2)"), table.text());
  }

  @Test
  void theLiveHeapIsWhatFullCollectionsLeave() throws IOException {
    var young = "GC(0) Pause Young (Allocation Failure) 120M->90M(245M) 4.1ms\n";
    var full = "GC(1) Pause Full (Diagnostic Command) 100M->31M(245M) 40.2ms\n";

    assertEquals(31, LiveHeap.peak(young + full + full.replace("31M", "29M")));
    assertThrows(IOException.class, () -> LiveHeap.peak(young));
  }
}
