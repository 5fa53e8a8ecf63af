package coffer.node.index.database;

import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.CountedUpload;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.bucket.QuotaUse;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The number of uploads in progress in each bucket of a group, and the bytes of their parts. Each
 * replica counts them again when it opens its rows, a few at a time, and follows the entries. An
 * upload is in the sums exactly if it has a row of {@link CountedUpload}; memory holds only the
 * sums. Any thread may read them; all else needs exclusive write access to the rows.
 */
final class UploadCounters {
  private static final Logger LOG = LoggerFactory.getLogger(UploadCounters.class);
  private static final int ROWS = 4096;
  private static final byte[] UPLOADS = RowKeys.kind(RowKeys.UPLOAD);
  private static final Runnable NOTHING = () -> {};

  private final RowGuard guard;
  private final WriteOptions write;
  private final Map<BucketId, QuotaUse> sums = new ConcurrentHashMap<>();

  /** The key at which the count goes on; null when all uploads are counted. */
  private volatile byte @Nullable [] next = UPLOADS;

  private boolean unreadable;

  UploadCounters(RowGuard guard, WriteOptions write) {
    this.guard = guard;
    this.write = write;
  }

  boolean complete() {
    return next == null;
  }

  QuotaUse of(BucketId bucket) {
    return sums.getOrDefault(bucket, QuotaUse.NONE);
  }

  /** Begins to count; most stores have so few parts that this counts them all. */
  void load(RocksDB rocks) {
    next = UPLOADS;
    unreadable = false;
    sums.clear();
    var prefix = CountedUpload.prefix();
    try (var end = new Slice(RowKeys.prefixEnd(prefix));
        var reading = new ReadOptions().setIterateUpperBound(end);
        var cursor = rocks.newIterator(reading)) {
      cursor.seek(prefix);
      cursor.status();
      if (cursor.isValid()) {
        rocks.deleteRange(write, prefix, RowKeys.prefixEnd(prefix));
      }
      countNext(rocks);
    } catch (RocksDBException | CorruptRowException damaged) {
      giveUp(damaged);
    }
  }

  /** A replacement of the rows, or the next start, counts again. */
  private void giveUp(Exception damaged) {
    LOG.warn("unfinished uploads cannot be counted: {}", damaged.getMessage());
    unreadable = true;
    next = UPLOADS;
  }

  /** Counts the next uploads; false when none is left. */
  boolean countNext(RocksDB rocks) throws RocksDBException {
    var from = next;
    if (from == null || unreadable) {
      return false;
    }
    var step = new Step(rocks);
    try (var end = new Slice(RowKeys.prefixEnd(UPLOADS));
        var reading = new ReadOptions().setFillCache(false).setIterateUpperBound(end);
        var cursor = rocks.newIterator(reading);
        var batch = new WriteBatch()) {
      for (cursor.seek(from); cursor.isValid() && step.read < ROWS; cursor.next()) {
        step.begin(cursor.key());
      }
      cursor.status();
      step.addTo(batch);
      rocks.write(write, batch);
      step.written();
      next = cursor.isValid() ? cursor.key() : null;
      return cursor.isValid();
    }
  }

  /**
   * Adds what an entry changes to its batch.
   *
   * @return to be run after the batch was written
   */
  Runnable change(RocksDB rocks, WriteBatch batch, RowChanges changes) {
    if (unreadable || (sums.isEmpty() && !changes.touches(RowKeys.UPLOAD))) {
      return NOTHING;
    }
    var step = new Step(rocks);
    try {
      for (var upload : changes.ofKind(RowKeys.UPLOAD).entrySet()) {
        if (upload.getValue().isPresent()) {
          step.begin(upload.getKey());
        } else {
          step.end(upload.getKey());
        }
      }
      for (var extent : changes.ofKind(RowKeys.EXTENT).entrySet()) {
        step.extent(extent.getKey(), extent.getValue());
      }
      step.addTo(batch);
      return step::written;
    } catch (RocksDBException | CorruptRowException damaged) {
      giveUp(damaged);
      return NOTHING;
    }
  }

  /** The changes of one write, over the rows as they are before it. */
  private final class Step {
    private final RocksDB rocks;
    private final Map<byte[], Optional<Long>> sizes = new TreeMap<>(Arrays::compareUnsigned);
    private final Map<BucketId, QuotaUse> added = new HashMap<>();
    private int read;

    Step(RocksDB rocks) {
      this.rocks = rocks;
    }

    /** A restore may have written parts before their upload. */
    void begin(byte[] upload) throws RocksDBException {
      var parts = CountedUpload.parts(upload);
      read++;
      if (size(parts).isEmpty()) {
        long[] bytes = {0};
        StoredCounts.forEach(
            rocks,
            parts,
            (key, part) -> {
              bytes[0] += CountedUpload.partBytes(guard.forCounting(key, part));
              read++;
            });
        set(parts, Optional.of(bytes[0]), new QuotaUse(bytes[0], 1));
      }
    }

    void end(byte[] upload) throws RocksDBException {
      var parts = CountedUpload.parts(upload);
      size(parts).ifPresent(bytes -> set(parts, Optional.empty(), new QuotaUse(-bytes, -1)));
    }

    void extent(byte[] key, Optional<byte[]> row) throws RocksDBException {
      var bucket = BucketId.in(key);
      var size =
          sums.containsKey(bucket) || added.containsKey(bucket)
              ? size(key)
              : Optional.<Long>empty();
      if (size.isPresent()) {
        var before = Optional.ofNullable(rocks.get(key)).map(part -> guard.forCounting(key, part));
        long more = bytes(row) - bytes(before);
        set(key, Optional.of(size.get() + more), new QuotaUse(more, 0));
      }
    }

    private static long bytes(Optional<byte[]> part) {
      return part.map(CountedUpload::partBytes).orElse(0L);
    }

    /** Empty unless the extent's group is that of an upload in the sums. */
    private Optional<Long> size(byte[] extent) throws RocksDBException {
      var key = CountedUpload.key(extent);
      var changed = sizes.get(key);
      return changed != null
          ? changed
          : guard.value(key, rocks.get(key)).map(CountedUpload::decode);
    }

    private void set(byte[] extent, Optional<Long> size, QuotaUse more) {
      sizes.put(CountedUpload.key(extent), size);
      added.merge(BucketId.in(extent), more, QuotaUse::plus);
    }

    void addTo(WriteBatch batch) throws RocksDBException {
      for (var size : sizes.entrySet()) {
        var key = size.getKey();
        if (size.getValue().isPresent()) {
          batch.put(key, guard.toDisk(key, CountedUpload.encode(size.getValue().get())));
        } else {
          batch.delete(key);
        }
      }
    }

    void written() {
      added.forEach(
          (bucket, more) -> {
            var sum = of(bucket).plus(more);
            if (sum.equals(QuotaUse.NONE)) {
              sums.remove(bucket);
            } else {
              sums.put(bucket, sum);
            }
          });
    }
  }
}
