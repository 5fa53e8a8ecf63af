package coffer.node.index.decision;

import coffer.node.index.record.RestorePlacement;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Objects of a backup for a bucket that is in use: the second form of what a call to restore
 * carries, which leaders of earlier releases refuse by its version.
 *
 * <p>Encoded: version (1 byte, {@value #VERSION}), name and id of the bucket (strings), flag
 * overwrite, the time, the rows (bytes).
 *
 * @param overwrite whether objects that the bucket has are replaced
 * @param now dates new versions and garbage
 * @param rows of objects or else of older versions, and of their extents, under the bucket's id
 */
public record RestoredObjects(
    String bucket, String bucketId, boolean overwrite, Instant now, RowChanges rows) {
  static final int VERSION = 2;

  /** An object, or an older version or delete marker, among the rows. */
  sealed interface Item {
    String key();

    record Current(String key, ObjectRow row) implements Item {}

    record Older(String key, VersionRow row) implements Item {}
  }

  /** Encodes the call's content; see the class comment for the format. */
  public byte[] encode() {
    var writer = new RowWriter(VERSION, (int) rows.bytes() + 256);
    writer.string(bucket).string(bucketId).flag(overwrite).instant(now);
    return writer.bytes(rows.encode()).toBytes();
  }

  static RestoredObjects decode(byte[] encoded) {
    var reader = new RowReader(encoded, VERSION);
    var decoded =
        new RestoredObjects(
            reader.string(),
            reader.string(),
            reader.flag(),
            reader.instant(),
            RowChanges.decode(reader.bytes()));
    reader.end();
    return decoded;
  }

  /**
   * What would become of each object and version, in the order of their rows.
   *
   * @param enabled whether the KMS key with an ARN exists and is enabled
   */
  public List<RestorePlacement> plan(IndexView view, Predicate<String> enabled) {
    var placements = new RestorePlacements(view, bucketIn(view), overwrite);
    return items().stream().map(item -> placements.of(item, enabled)).toList();
  }

  /** The bucket as it is now; fails with NoSuchBucket. */
  Bucket bucketIn(IndexView view) {
    return BucketDecisions.find(view, bucket)
        .filter(found -> found.id().equals(bucketId))
        .orElseThrow(() -> new StoreException(Failure.NO_SUCH_BUCKET));
  }

  List<Item> items() {
    return rows.rows().entrySet().stream()
        .filter(row -> row.getKey()[0] != RowKeys.EXTENT)
        .map(row -> item(row.getKey(), row.getValue().orElseThrow()))
        .toList();
  }

  private static Item item(byte[] rowKey, byte[] value) {
    if (rowKey[0] == RowKeys.OBJECT) {
      var key = new String(RowKeys.objectName(rowKey), StandardCharsets.UTF_8);
      return new Item.Current(key, ObjectRow.decode(key, value));
    }
    var key = new String(RowKeys.versionName(rowKey), StandardCharsets.UTF_8);
    return new Item.Older(key, VersionRow.decode(key, value));
  }
}
