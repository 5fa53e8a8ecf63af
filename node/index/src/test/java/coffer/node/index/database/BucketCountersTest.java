package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.BucketCount;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.node.runtime.KilledFolder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** Tests of the counts of objects and bytes, which must always agree with a scan of the rows. */
final class BucketCountersTest {
  private static final byte[] KEY =
      "a key, as a root key derives one".getBytes(StandardCharsets.US_ASCII);
  private static final String OTHER_ID = "f".repeat(32);

  @TempDir Path folder;
  private final RowCache cache = new RowCache(1 << 20);
  private long index;

  @AfterEach
  void close() {
    cache.close();
  }

  private IndexRows open(Path directory) {
    return new IndexRows(directory, cache, RowGuard.of(new RowBinding(KEY), false));
  }

  /** Every third entry is not decided here, as on a follower. */
  private void apply(IndexRows rows, RowChanges changes) {
    if (index % 3 != 0) {
      rows.decide(view -> changes.rows().keySet().stream().map(view::get).toList());
    }
    rows.apply(new LogPosition(1, ++index), changes.encode());
  }

  private static byte[] object(long bytes) {
    var row =
        ObjectRow.of(Samples.object("k", "e", Samples.extent(1, 3, bytes, Samples.inline("x"))));
    assertEquals(bytes, row.info().size());
    return row.encode();
  }

  private static byte[] version(long order, long bytes) {
    var row = ObjectRow.decode("k", object(bytes)).withVersion(new ObjectVersion(order, 7, false));
    return VersionRow.of(row).encode();
  }

  private static byte[] marker(long order) {
    return VersionRow.marker(new ObjectVersion(order, 7, false), Instant.EPOCH).encode();
  }

  private static RowChanges buckets() {
    return new RowChanges()
        .put(RowKeys.bucket("one"), BucketCodec.encode(Samples.bucket("one", 1)))
        .put(RowKeys.bucket("two"), BucketCodec.encode(Samples.bucket("two", 2)));
  }

  private static String id(String bucket) {
    return Samples.bucket(bucket, bucket.equals("one") ? 1 : 2).id();
  }

  /** The counts by a scan. */
  private static Map<String, BucketCount> scanned(IndexRows rows) {
    return rows.read(
        view -> {
          var all = new HashMap<String, BucketCount>();
          for (var name : new String[] {"one", "two"}) {
            var count = BucketCount.NONE;
            try (var cursor = view.cursorUpTo(RowKeys.end())) {
              var objects = RowKeys.objects(id(name));
              for (cursor.seek(objects); cursor.on(objects); cursor.next()) {
                count = count.plus(1, ObjectRow.decode("k", cursor.value()).info().size());
              }
              var versions = RowKeys.versions(id(name));
              for (cursor.seek(versions); cursor.on(versions); cursor.next()) {
                var row = VersionRow.decode("k", cursor.value()).object();
                count = count.plus(1, row.map(object -> object.info().size()).orElse(0L));
              }
            }
            all.put(name, count);
          }
          return all;
        });
  }

  private static void assertCounted(IndexRows rows) {
    assertTrue(rows.counters().complete());
    assertEquals(scanned(rows), rows.counters().all());
  }

  /** Random puts and deletes of objects, versions and markers. */
  private void changeMuch(IndexRows rows, Random random, int entries) {
    for (int entry = 0; entry < entries; entry++) {
      var changes = new RowChanges();
      for (int change = random.nextInt(4); change > 0; change--) {
        var bucket = id(random.nextBoolean() ? "one" : "two");
        var name = "key" + random.nextInt(40);
        long order = random.nextInt(3);
        long bytes = random.nextLong(1L << random.nextInt(1, 50));
        switch (random.nextInt(5)) {
          case 0, 1 -> changes.put(RowKeys.object(bucket, name), object(bytes));
          case 2 -> changes.delete(RowKeys.object(bucket, name));
          case 3 ->
              changes.put(
                  RowKeys.version(bucket, name, order),
                  bytes % 3 == 0 ? marker(order) : version(order, bytes));
          default -> changes.delete(RowKeys.version(bucket, name, order));
        }
      }
      apply(rows, changes);
    }
  }

  @Test
  void countsFollowTheRowsAndSurviveRestartAndKill() throws IOException {
    var random = new Random(31);
    var left = folder.resolve("killed");
    try (var rows = open(folder.resolve("rows"))) {
      apply(rows, buckets());
      assertEquals(BucketCount.NONE, rows.counters().all().get("one"));
      changeMuch(rows, random, 300);
      assertCounted(rows);
      rows.persist();
      long flushed = index;
      changeMuch(rows, random, 100);
      KilledFolder.copy(folder.resolve("rows"), left);
      assertTrue(index > flushed);
    }
    try (var rows = open(left)) {
      assertTrue(rows.applied().index() < index);
      assertCounted(rows);
      changeMuch(rows, random, 100);
      assertCounted(rows);
    }
    try (var rows = open(folder.resolve("rows"))) {
      assertEquals(index - 100, rows.applied().index());
      assertCounted(rows);
    }
  }

  @Test
  void deletedBucketsHaveNoCounts() {
    try (var rows = open(folder)) {
      apply(rows, buckets().put(RowKeys.object(id("one"), "a"), object(5)));
      assertEquals(new BucketCount(1, 5), rows.counters().all().get("one"));
      apply(
          rows,
          new RowChanges().delete(RowKeys.object(id("one"), "a")).delete(RowKeys.bucket("one")));
      assertEquals(Map.of("two", BucketCount.NONE), rows.counters().all());
      assertFalse(rows.counters().all().containsKey("one"));
    }
  }

  @Test
  void rowsOfAnotherReplicaAreCountedAsTheyArrive() throws IOException {
    var snapshot = new ByteArrayOutputStream();
    try (var rows = open(folder.resolve("source"))) {
      apply(rows, buckets());
      changeMuch(rows, new Random(1), 200);
      rows.writeSnapshot(snapshot);
    }
    try (var rows = open(folder.resolve("target"))) {
      rows.apply(
          new LogPosition(1, 1),
          new RowChanges()
              .put(RowKeys.bucket("gone"), new byte[1])
              .put(RowKeys.object(OTHER_ID, "a"), object(9))
              .encode());
      rows.installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
      assertCounted(rows);
      changeMuch(rows, new Random(2), 50);
      assertCounted(rows);
      rows.replace(new ByteArrayInputStream(newer(rows)));
      assertCounted(rows);
    }
    try (var rows = open(folder.resolve("target"))) {
      assertCounted(rows);
    }
  }

  private static byte[] newer(IndexRows rows) throws IOException {
    var snapshot = new ByteArrayOutputStream();
    rows.writeSnapshot(snapshot);
    return snapshot.toByteArray();
  }

  /** Removes what an older release does not write. */
  private static void asOfAnOlderRelease(Path directory, boolean all) throws RocksDBException {
    try (var options = new Options();
        var write = new WriteOptions().setDisableWAL(true);
        var flush = new FlushOptions();
        var rocks = RocksDB.open(options, directory.toString())) {
      if (all) {
        rocks.deleteRange(write, BucketCount.prefix(), new byte[] {RowKeys.META, 4});
      } else {
        // As after some of its entries.
        rocks.delete(write, RowKeys.object(id("one"), "key1"));
        var position = rocks.get(RowKeys.meta());
        var binding = new RowBinding(KEY);
        var plain = binding.open(RowKeys.meta(), position);
        plain[plain.length - 2]++;
        rocks.put(write, RowKeys.meta(), binding.bind(RowKeys.meta(), plain));
      }
      rocks.flush(flush);
    }
  }

  @Test
  void rowsOfAnOlderReleaseAreCountedWhileOthersChange() throws RocksDBException {
    var random = new Random(7);
    try (var rows = open(folder)) {
      apply(rows, buckets());
      for (int batch = 0; batch < 4; batch++) {
        var changes = new RowChanges();
        for (int number = 0; number < 500; number++) {
          changes.put(RowKeys.object(id("one"), "many" + batch + "-" + number), object(number));
          changes.put(RowKeys.version(id("two"), "key" + number, batch), version(batch, number));
        }
        apply(rows, changes);
      }
    }
    for (boolean all : new boolean[] {true, false}) {
      asOfAnOlderRelease(folder, all);
      try (var rows = open(folder)) {
        index = rows.applied().index();
        int steps = 0;
        do {
          assertFalse(rows.counters().complete());
          assertEquals(Map.of(), rows.counters().all());
          assertFalse(rows.counters().all().containsKey("one"));
          changeMuch(rows, random, 30);
          steps++;
        } while (rows.countNext());
        assertTrue(steps > 6, () -> "all in one step");
        assertCounted(rows);
        changeMuch(rows, random, 30);
        assertCounted(rows);
      }
      try (var rows = open(folder)) {
        assertCounted(rows);
      }
    }
  }

  @Test
  void countingGoesOnAfterAKillUnlessAnOlderReleaseHasRun(@TempDir Path killed)
      throws IOException, RocksDBException {
    try (var rows = open(folder)) {
      apply(rows, buckets());
      var changes = new RowChanges();
      for (int number = 0; number < 2000; number++) {
        changes.put(RowKeys.object(id("one"), "many" + number), object(number));
      }
      apply(rows, changes);
    }
    asOfAnOlderRelease(folder, true);
    try (var rows = open(folder)) {
      for (int step = 0; step < 3; step++) {
        assertTrue(rows.countNext());
        changeMuch(rows, new Random(step), 20);
      }
      rows.persist();
      KilledFolder.copy(folder, killed.resolve("rows"));
    }
    try (var rows = open(killed.resolve("rows"))) {
      assertEquals(Optional.empty(), rows.counters().hasBuckets());
      changeMuch(rows, new Random(4), 20);
      rows.countNext();
      assertFalse(rows.countNext(), "the steps before the kill are not repeated");
      assertCounted(rows);
      assertEquals(Optional.of(true), rows.counters().hasBuckets());
    }
    asOfAnOlderRelease(folder, false);
    try (var rows = open(folder)) {
      assertFalse(rows.counters().complete());
      while (rows.countNext()) {}
      assertCounted(rows);
      assertFalse(rows.countNext());
    }
  }
}
