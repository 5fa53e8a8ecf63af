package coffer.node.index;

import coffer.node.index.database.SavedRows;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredValues;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import coffer.store.bucket.Bucket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The objects, versions and uploads in a saved group that consist of lost blobs. Found by scans in
 * key order.
 */
public final class SavedDamage {
  private static final int BUCKET_END = 1 + RowKeys.ID_BYTES;
  private static final byte UPLOAD = RowKeys.uploads("0".repeat(2 * RowKeys.ID_BYTES))[0];

  private final SavedRows rows;
  private final StoredValues values;
  private final Map<String, Bucket> buckets = new HashMap<>();

  /** The {@link #group}s with a lost blob. */
  private final ScratchTable groups;

  /** The keys of the rows that point to a damaged version {@code null}. */
  private final ScratchTable pointers;

  private boolean any;

  SavedDamage(SavedRows rows, StoredValues values, Predicate<String> lost, Scratch scratch)
      throws IOException {
    this.rows = rows;
    this.values = values;
    groups = scratch.table();
    pointers = scratch.table();
    rows.forEach(RowKeys.kind(RowKeys.BUCKET), this::addBucket);
    rows.forEach(
        RowKeys.kind(RowKeys.EXTENT),
        (key, stored) -> {
          if (values.readable(key, stored).flatMap(ExtentCodec::blobId).filter(lost).isPresent()) {
            groups.put(group(key), 0);
            any = true;
          }
        });
  }

  private void addBucket(byte[] key, byte[] stored) {
    var name = RowKeys.nameIn(key);
    values
        .readable(key, stored)
        .map(row -> BucketCodec.decode(name, row))
        .ifPresent(bucket -> buckets.put(bucket.id(), bucket));
  }

  /** The ids of bucket and group at the beginning of an extent's key. */
  private static byte[] group(byte[] extentKey) {
    return Arrays.copyOfRange(extentKey, 1, BUCKET_END + RowKeys.ID_BYTES);
  }

  private boolean isDamaged(byte[] extentKey) {
    return groups.contains(group(extentKey));
  }

  /** Visits the damaged objects, then older versions, then uploads; returns their number. */
  public long forEachName(Consumer<SavedName> visitor) throws IOException {
    var count = new long[1];
    if (any) {
      for (byte kind : new byte[] {RowKeys.OBJECT, RowKeys.VERSION, UPLOAD}) {
        rows.forEach(
            RowKeys.kind(kind),
            (key, stored) ->
                damaged(key, stored)
                    .ifPresent(
                        name -> {
                          count[0]++;
                          visitor.accept(name);
                        }));
      }
    }
    return count[0];
  }

  /** Number of the damaged objects, without older versions. */
  public long objects() throws IOException {
    var count = new long[1];
    if (any) {
      rows.forEach(RowKeys.kind(RowKeys.OBJECT), (key, row) -> count[0] += has(key, row) ? 1 : 0);
    }
    return count[0];
  }

  /** Whether a row belongs to something damaged. To be asked in key order. */
  boolean has(byte[] key, byte[] stored) {
    if (!any) {
      return false;
    }
    return key[0] == RowKeys.EXTENT
        ? isDamaged(key)
        : damaged(key, stored).isPresent() || pointers.contains(key);
  }

  private Optional<SavedName> damaged(byte[] key, byte[] stored) {
    if (key[0] != RowKeys.OBJECT && key[0] != RowKeys.VERSION && key[0] != UPLOAD) {
      return Optional.empty();
    }
    return Optional.ofNullable(buckets.get(HexFormat.of().formatHex(key, 1, BUCKET_END)))
        .flatMap(bucket -> key[0] == UPLOAD ? upload(bucket, key) : version(bucket, key, stored));
  }

  private Optional<SavedName> version(Bucket bucket, byte[] key, byte[] stored) {
    return SavedVersion.of(rows, values, bucket, key, stored)
        .flatMap(found -> version(bucket, found));
  }

  private Optional<SavedName> version(Bucket bucket, SavedVersion version) {
    var damaged =
        version
            .row()
            .object()
            .filter(object -> isDamaged(RowKeys.extents(bucket.id(), object.group())))
            .map(object -> version.name());
    if (damaged.isPresent() && !version.isCurrent() && version.row().version().isNull()) {
      pointers.put(RowKeys.nullVersion(bucket.id(), damaged.get().key()), 0);
    }
    return damaged;
  }

  private Optional<SavedName> upload(Bucket bucket, byte[] rowKey) {
    var upload = RowKeys.uploadName(rowKey);
    var key = new String(upload.key(), StandardCharsets.UTF_8);
    return isDamaged(RowKeys.extents(bucket.id(), RowKeys.uploadGroup(key, upload.uploadId())))
        ? Optional.of(
            new SavedName(bucket.name(), key, Optional.empty(), Optional.of(upload.uploadId())))
        : Optional.empty();
  }

  /**
   * Visits the rows of the damaged objects in buckets with versioning, for {@link
   * IndexBackup#hide}.
   */
  public void forEachHiddenBatch(SavedIndex.Batches visitor) throws IOException {
    var batch = new RowBatch(visitor);
    for (var bucket : buckets.values()) {
      if (any && bucket.versioning().isPresent()) {
        rows.forEach(
            RowKeys.objects(bucket.id()),
            (key, stored) -> {
              if (has(key, stored)) {
                batch.add(key, stored);
              }
            });
      }
    }
    batch.end();
  }
}
