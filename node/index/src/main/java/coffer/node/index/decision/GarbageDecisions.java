package coffer.node.index.decision;

import coffer.node.index.record.Garbage;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.RowReader;
import coffer.node.index.row.RowWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * The decisions about garbage, the blobs that nothing refers to any more, and about rows that
 * expire. The entry that drops an extent also adds its garbage row, so that no blob is leaked. Pure
 * functions.
 */
public final class GarbageDecisions {
  /** Least time for which retries of a write are recognized. */
  public static final Duration REMEMBERED = Duration.ofMinutes(15);

  private static final int EXPIRING_VERSION = 1;

  private GarbageDecisions() {}

  /** Deletes an extent's row, and adds a garbage row if the extent is a blob. */
  static void drop(RowChanges changes, byte[] extentKey, byte[] extentRow, Instant now) {
    changes.delete(extentKey);
    ExtentCodec.blobId(extentRow)
        .ifPresent(
            blobId -> {
              changes.put(RowKeys.garbage(now, blobId), new byte[0]);
              changes.put(RowKeys.garbageBlob(blobId), RowKeys.u64(now.toEpochMilli()));
            });
  }

  /** Whether the extent now refers to the blob {@code after}; the other one becomes garbage. */
  static Decision<Boolean> replaceBlob(
      IndexView view, byte[] extentKey, String before, String after, Instant now) {
    var changes = new RowChanges();
    var row = view.get(extentKey);
    var present = row.flatMap(ExtentCodec::blobId).orElse("");
    if (present.equals(before)) {
      drop(changes, extentKey, row.orElseThrow(), now);
      changes.put(extentKey, ExtentCodec.withBlobId(row.orElseThrow(), after));
    }
    return new Decision<>(changes, present.equals(before) || present.equals(after));
  }

  /** Drops all extents of a group. */
  static void dropGroup(
      IndexView view, RowChanges changes, String bucketId, String group, Instant now) {
    view.forEach(RowKeys.extents(bucketId, group), (key, row) -> drop(changes, key, row, now));
  }

  static List<Garbage> oldest(IndexView view, Instant from, int limit) {
    var found = new ArrayList<Garbage>();
    var prefix = RowKeys.kind(RowKeys.GARBAGE);
    try (var cursor = view.cursor(prefix)) {
      cursor.seek(RowKeys.join(prefix, RowKeys.u64(from.toEpochMilli())));
      for (; found.size() < limit && cursor.on(prefix); cursor.next()) {
        var key = cursor.key();
        cursor.verify();
        found.add(
            new Garbage(
                HexFormat.of().formatHex(key, 9, 9 + RowKeys.ID_BYTES),
                Instant.ofEpochMilli(ByteBuffer.wrap(key).getLong(1))));
      }
    }
    return found;
  }

  static Decision<Void> collected(IndexView view, List<String> blobIds) {
    var changes = new RowChanges();
    for (var blobId : blobIds) {
      view.get(RowKeys.garbageBlob(blobId))
          .ifPresent(
              since -> {
                var when = Instant.ofEpochMilli(ByteBuffer.wrap(since).getLong());
                changes.delete(RowKeys.garbage(when, blobId)).delete(RowKeys.garbageBlob(blobId));
              });
    }
    return BucketDecisions.done(changes);
  }

  /**
   * Visits every blob that an extent refers to. Only these need all their replicas: nobody checks
   * those of a blob that became garbage in the entry that added it.
   */
  public static void forEachLiveBlob(IndexView view, Consumer<String> seen) {
    var extents = RowKeys.kind(RowKeys.EXTENT);
    try (var cursor = view.cursor(extents)) {
      for (cursor.seek(extents); cursor.on(extents); cursor.next()) {
        ExtentCodec.blobId(cursor.value()).ifPresent(seen);
      }
    }
  }

  public static boolean isGarbage(IndexView view, String blobId) {
    return view.get(RowKeys.garbageBlob(blobId)).isPresent();
  }

  /** Visits the blobs of extents among the changes. */
  public static void newBlobs(RowChanges changes, Consumer<String> seen) {
    var extents = RowKeys.kind(RowKeys.EXTENT);
    changes
        .rows()
        .subMap(extents, RowKeys.prefixEnd(extents))
        .values()
        .forEach(row -> row.flatMap(ExtentCodec::blobId).ifPresent(seen));
  }

  /** Starts a row that {@link #expired} deletes after {@code when}, its first field. */
  static RowWriter expiring(Instant when) {
    return new RowWriter(EXPIRING_VERSION, 64).instant(when);
  }

  /** A reader positioned after the row's expiry. */
  static RowReader readExpiring(byte[] row) {
    var reader = new RowReader(row, EXPIRING_VERSION);
    reader.instant();
    return reader;
  }

  /** The expiry of a row that {@link #expiring} started. */
  static Instant expiry(byte[] row) {
    return new RowReader(row, EXPIRING_VERSION).instant();
  }

  static void putUntil(RowChanges changes, Instant when, byte[] key, byte[] value) {
    changes.put(key, value).put(RowKeys.expiry(when, key), new byte[0]);
  }

  /** Deletes up to {@code limit} expired rows that expire at {@code from} or later. */
  public static Decision<Void> expired(IndexView view, Instant from, Instant now, int limit) {
    var changes = new RowChanges();
    var prefix = RowKeys.kind(RowKeys.EXPIRY);
    try (var cursor = view.cursor(prefix)) {
      cursor.seek(RowKeys.join(prefix, RowKeys.u64(from.toEpochMilli())));
      for (var left = limit; left > 0 && cursor.on(prefix); left--) {
        var key = cursor.key();
        if (ByteBuffer.wrap(key).getLong(1) > now.toEpochMilli()) {
          break;
        }
        cursor.verify();
        changes.delete(key);
        var target = RowKeys.expiring(key);
        // It may have been written again with a later expiry.
        if (view.get(target).filter(row -> !expiry(row).isAfter(now)).isPresent()) {
          changes.delete(target);
        }
        cursor.next();
      }
    }
    return BucketDecisions.done(changes);
  }
}
