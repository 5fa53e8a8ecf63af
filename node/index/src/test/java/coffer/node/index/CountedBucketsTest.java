package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.database.IndexRows;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketUsage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CountedBucketsTest {
  private static IndexRows withBucket(Path folder, String name) {
    var rows = new IndexRows(folder.resolve(name));
    var row = BucketCodec.encode(TwoGroups.bucket(name, 1));
    rows.apply(new LogPosition(1, 1), new RowChanges().put(RowKeys.bucket(name), row).encode());
    return rows;
  }

  @Test
  void generalPurposeBucketsAreReportedAllOrNotAtAll(@TempDir Path folder) {
    try (var region = withBucket(folder, "old");
        var objects = withBucket(folder, "new")) {
      var holder = new CountedBuckets(Map.of("region", region, "objects", objects), () -> true);
      assertEquals(
          Set.of(
              new BucketUsage("old", BucketKind.GENERAL_PURPOSE, 0, 0),
              new BucketUsage("new", BucketKind.GENERAL_PURPOSE, 0, 0)),
          Set.copyOf(holder.all()));

      var other = new CountedBuckets(Map.of("region", region), () -> false);
      assertEquals(List.of(), other.all());
      assertFalse(other.includes(BucketKind.GENERAL_PURPOSE));
      assertTrue(other.includes(BucketKind.DIRECTORY));
    }
  }
}
