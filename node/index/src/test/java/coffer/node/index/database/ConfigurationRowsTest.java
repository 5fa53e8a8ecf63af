package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.event.Target;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests of the cache of the rows of buckets and targets. */
final class ConfigurationRowsTest {
  private static final byte[] KEY = RowKeys.bucket("photos");

  private final CountedRows before = new CountedRows().put(KEY, "before");
  private final CountedRows after = new CountedRows().put(KEY, "after");
  private final ConfigurationRows configuration = new ConfigurationRows();

  private String read(long sequence, CountedRows rows) {
    return new String(configuration.over(sequence, rows).get(KEY).orElseThrow());
  }

  @Test
  void bucketRowIsCachedDespiteOtherWrites() {
    assertEquals("before", read(5, before));
    assertEquals("before", read(6, before));
    assertEquals("before", read(4, before));

    assertEquals(1, before.asked());
  }

  @Test
  void targetRowIsCachedAndOtherRowsOfTheKeyRingAreNot() {
    var target = RowKeys.keyRing(Target.ROWS + "webhook/in");
    var key = RowKeys.keyRing("key/1");
    var rows = new CountedRows().put(target, "target").put(key, "key");
    for (var name : List.of(target, target, key, key)) {
      configuration.over(5, rows).get(name);
    }

    assertEquals(3, rows.asked());
  }

  @Test
  void onlyWritesToCachedKindsEmptyIt() {
    var others =
        new RowChanges().delete(RowKeys.keyRing("key/1")).delete(RowKeys.keyRing("user/1"));
    assertFalse(ConfigurationRows.areIn(others));
    assertTrue(ConfigurationRows.areIn(others.delete(RowKeys.keyRing(Target.ROWS + "site/far"))));
    assertTrue(ConfigurationRows.areIn(new RowChanges().delete(KEY)));
  }

  @Test
  void missingBucketRowIsNotCached() {
    before.clear();

    assertTrue(configuration.over(5, before).get(KEY).isEmpty());
    assertTrue(configuration.over(5, before).get(KEY).isEmpty());

    assertEquals(2, before.asked());
  }

  @Test
  void readsSeeTheirSnapshotDuringWrite() {
    read(5, before);
    configuration.changing();
    assertEquals("before", read(5, before));
    assertEquals("after", read(6, after));
    configuration.changed(6);

    assertEquals("before", read(5, before), "an old snapshot");
    assertEquals("after", read(6, after));
    assertEquals("after", read(7, new CountedRows()), "kept");
  }

  @Test
  void earlierReadDoesNotSeeLaterRow() {
    var old = configuration.over(5, before);
    configuration.changing();
    configuration.changed(6);
    read(6, after);

    assertArrayEquals("before".getBytes(), old.get(KEY).orElseThrow());
    assertEquals("after", read(6, after), "and leaves nothing old");
  }

  @Test
  void stampStaysWhenItsRowDoesNotFitAndEndsWithAChange() {
    var bucket = Samples.bucket("photos", 1);
    var row = BucketCodec.encode(bucket);
    var asked = new AtomicInteger();
    var tooLong = Arrays.copyOf(row, (int) (Runtime.getRuntime().maxMemory() / 100));
    var rows =
        before.lookingUpBy(
            _ -> {
              asked.incrementAndGet();
              return Optional.of(tooLong);
            });
    for (int request = 0; request < 3; request++) {
      var view = new PartialRead().over(this, 5, configuration.over(5, rows));
      assertEquals(bucket.id(), view.stamp("photos").orElseThrow().id());
    }
    assertEquals(1, asked.get());

    configuration.changing();
    configuration.changed(6);
    assertEquals(Optional.empty(), configuration.over(6, new CountedRows()).stamp("photos"));
  }

  @Test
  void otherRowsAreNotCached() {
    var key = RowKeys.meta();
    var rows = new CountedRows().put(key, "position");
    configuration.over(5, rows).get(key);
    configuration.over(5, rows).get(key);

    assertEquals(2, rows.asked());
  }

  @Test
  void longRowsAreCachedWithinABoundOfBytes() {
    var rows = new CountedRows().put(KEY, "x".repeat(1 << 20));
    read(5, rows);
    read(5, rows);
    assertEquals(1, rows.asked());

    var row = Optional.of(new byte[(int) (Runtime.getRuntime().maxMemory() / 1000)]);
    var asked = new AtomicInteger();
    var view =
        configuration.over(
            5,
            rows.lookingUpBy(
                _ -> {
                  asked.incrementAndGet();
                  return row;
                }));
    for (int i = 0; i < 200; i++) {
      view.get(RowKeys.bucket("b" + i % 100));
    }
    assertTrue(asked.get() >= 200 - 1000 / 64, asked + " rows were read");
  }
}
