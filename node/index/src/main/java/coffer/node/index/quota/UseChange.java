package coffer.node.index.quota;

import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.CountedObject;
import coffer.node.index.row.CountedUpload;
import coffer.node.index.row.ForgedRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.bucket.QuotaUse;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What one call changes of a bucket's use, read from its rows, so that no kind of call can forget
 * to count. Pure.
 *
 * @param markers how many of the added objects are delete markers
 */
record UseChange(QuotaUse total, long markers) {
  private static final UseChange NONE = new UseChange(QuotaUse.NONE, 0);

  /** The bucket whose content a call changes; no call but the restore of a store changes two. */
  static Optional<BucketId> bucketOf(RowChanges changes) {
    var content = changes.rows().subMap(kind(RowKeys.OBJECT), kind(RowKeys.GARBAGE));
    var rows = content.isEmpty() ? changes.ofKind(RowKeys.VERSION) : content;
    return rows.isEmpty() ? Optional.empty() : Optional.of(BucketId.in(rows.firstKey()));
  }

  private static byte[] kind(byte kind) {
    return RowKeys.kind(kind);
  }

  /**
   * @param before the rows without the changes
   */
  static UseChange of(IndexView before, RowChanges changes) {
    var objects = changes.ofKind(RowKeys.OBJECT);
    var versions = changes.ofKind(RowKeys.VERSION);
    var uploads = changes.ofKind(RowKeys.UPLOAD);
    var sum = objects(before, objects).plus(objects(before, versions));
    for (var upload : uploads.entrySet()) {
      sum = sum.plus(upload(before, upload));
    }
    // Extents that change together with an object or an upload are counted with that.
    return objects.isEmpty() && versions.isEmpty() && uploads.isEmpty()
        ? parts(before, changes.ofKind(RowKeys.EXTENT))
        : sum;
  }

  /** What a quota may refuse: a delete marker counts as an object, but is always allowed. */
  QuotaUse limited() {
    return new QuotaUse(total.bytes(), Math.min(total.objects(), total.objects() - markers));
  }

  private UseChange plus(UseChange more) {
    return new UseChange(total.plus(more.total), markers + more.markers);
  }

  private static UseChange objects(IndexView before, SortedMap<byte[], Optional<byte[]>> rows) {
    var sum = NONE;
    for (var row : rows.entrySet()) {
      var key = row.getKey();
      sum = sum.plus(object(key, row.getValue(), 1)).plus(object(key, present(before, key), -1));
    }
    return sum;
  }

  private static UseChange object(byte[] key, Optional<byte[]> row, int sign) {
    return row.map(
            value ->
                new UseChange(
                    new QuotaUse(sign * CountedObject.bytes(key[0], value), sign),
                    CountedObject.isMarker(key[0], value) ? sign : 0))
        .orElse(NONE);
  }

  private static UseChange upload(IndexView before, Map.Entry<byte[], Optional<byte[]>> row) {
    boolean existed = present(before, row.getKey()).isPresent();
    if (existed == row.getValue().isPresent()) {
      return NONE;
    }
    if (!existed) {
      return new UseChange(new QuotaUse(0, 1), 0);
    }
    long bytes = 0;
    var parts = CountedUpload.parts(row.getKey());
    try (var cursor = before.cursor(parts)) {
      for (cursor.seek(parts); cursor.on(parts); cursor.next()) {
        bytes += CountedUpload.partBytes(cursor.value());
      }
    }
    return new UseChange(new QuotaUse(-bytes, -1), 0);
  }

  private static UseChange parts(IndexView before, SortedMap<byte[], Optional<byte[]>> rows) {
    long bytes = 0;
    for (var row : rows.entrySet()) {
      bytes += row.getValue().map(CountedUpload::partBytes).orElse(0L);
      bytes -= present(before, row.getKey()).map(CountedUpload::partBytes).orElse(0L);
    }
    return new UseChange(new QuotaUse(bytes, 0), 0);
  }

  /** A standalone node lets a call remove a forged row, which then frees nothing in its batch. */
  private static Optional<byte[]> present(IndexView view, byte[] key) {
    try {
      return view.get(key);
    } catch (ForgedRowException forged) {
      return Optional.empty();
    }
  }
}
