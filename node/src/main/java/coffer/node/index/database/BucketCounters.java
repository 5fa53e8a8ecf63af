package coffer.node.index.database;

import coffer.node.index.row.BucketCount;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.CountedObject;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.log.LogPosition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The number of objects and bytes in each bucket of a group. Each replica derives them from the
 * rows that an entry changes, and stores them in the same atomic write; they are not replicated.
 * Rows that an earlier release wrote are counted once, a few at a time: meanwhile a change counts
 * only if its row's key is not after the last one that was counted. Any thread may read the counts;
 * all else needs exclusive write access to the rows.
 */
public final class BucketCounters {
  private static final Logger LOG = LoggerFactory.getLogger(BucketCounters.class);
  private static final int ROWS = 512;
  private static final byte[] BEFORE_ALL = {};

  private final RowGuard guard;
  private final WriteOptions write;
  private final Map<BucketId, BucketCount> counts = new ConcurrentHashMap<>();
  private final Map<String, BucketId> names = new ConcurrentHashMap<>();
  private final byte[] value = new byte[CountedObject.PREFIX_BYTES];

  /** Key of the last row that was counted; null when all are. */
  private volatile byte @Nullable [] last = BEFORE_ALL;

  private boolean unreadable;

  /** Number of entries written since the start. */
  private final AtomicLong entries = new AtomicLong();

  private volatile DecidedObjects decided = new DecidedObjects(-1);

  BucketCounters(RowGuard guard, WriteOptions write) {
    this.guard = guard;
    this.write = write;
  }

  /** Whether all rows are counted. Until then there are no counts. */
  public boolean complete() {
    return last == null;
  }

  /** The counts by the names of the buckets; empty while not {@link #complete}. */
  public Map<String, BucketCount> all() {
    var all = new HashMap<String, BucketCount>();
    if (complete()) {
      names.forEach((name, id) -> all.put(name, counts.getOrDefault(id, BucketCount.NONE)));
    }
    return all;
  }

  /** The count of one bucket; empty while not {@link #complete}, and for an unknown bucket. */
  public Optional<BucketCount> of(String bucket) {
    return complete()
        ? Optional.ofNullable(names.get(bucket))
            .map(id -> counts.getOrDefault(id, BucketCount.NONE))
        : Optional.empty();
  }

  /**
   * Reads the stored counts. They are valid if the last applied entry has changed them: an earlier
   * release leaves them as they are.
   */
  void load(RocksDB rocks, LogPosition applied) {
    replace();
    try (var reading = new ReadOptions().setFillCache(false);
        var cursor = rocks.newIterator(reading)) {
      long newest = -1;
      for (cursor.seek(BucketCount.prefix()); cursor.isValid(); cursor.next()) {
        var key = cursor.key();
        if (!RowKeys.startsWith(key, BucketCount.prefix())) {
          break;
        }
        var stored = BucketCount.decode(guard.reading().value(key, cursor.value()));
        newest = Math.max(newest, stored.index());
        if (BucketCount.hasBucket(key)) {
          counts.put(BucketCount.bucket(key), stored.count());
        }
      }
      var buckets = RowKeys.kind(RowKeys.BUCKET);
      for (cursor.seek(buckets); cursor.isValid(); cursor.next()) {
        var key = cursor.key();
        if (key[0] != RowKeys.BUCKET) {
          break;
        }
        names.put(name(key), BucketId.ofBucket(cursor.value()));
      }
      cursor.status();
      boolean empty = applied.equals(LogPosition.NONE);
      boolean valid = !empty && newest == applied.index();
      if (!valid) {
        counts.clear();
        rocks.deleteRange(write, BucketCount.prefix(), RowKeys.prefixEnd(BucketCount.prefix()));
      }
      last = valid || empty ? null : BEFORE_ALL;
    } catch (RocksDBException | CorruptRowException unread) {
      LOG.warn("the objects of buckets are counted again: {}", unread.getMessage());
      counts.clear();
    }
  }

  private static String name(byte[] bucketKey) {
    return new String(bucketKey, 1, bucketKey.length - 1, StandardCharsets.UTF_8);
  }

  /**
   * Makes the decision of the next entry.
   *
   * @param decision takes its snapshot of the rows when it is called
   */
  <R> R deciding(Function<DecidedObjects, R> decision) {
    var objects = new DecidedObjects(entries.get());
    var made = decision.apply(objects);
    decided = objects;
    return made;
  }

  /**
   * Adds the new counts to the batch of an entry.
   *
   * @return those that the entry changes, for {@link #written}
   */
  Map<BucketId, BucketCount> change(
      RocksDB rocks, WriteBatch batch, RowChanges changes, LogPosition at) throws RocksDBException {
    var changed = new HashMap<BucketId, BucketCount>(4);
    if (unreadable) {
      return changed;
    }
    try {
      for (var change : changes.rows().entrySet()) {
        if (CountedObject.isOne(change.getKey()) && counted(change.getKey())) {
          count(rocks, change.getKey(), change.getValue(), changed);
        }
      }
    } catch (RocksDBException damaged) {
      // The write itself may succeed. A replacement of the rows, or the next start, counts again.
      LOG.warn("the objects of buckets cannot be counted: {}", damaged.getMessage());
      unreadable = true;
      last = BEFORE_ALL;
      return Map.of();
    }
    if (complete()) {
      store(batch, changed, at);
    }
    return changed;
  }

  private boolean counted(byte[] key) {
    var until = last;
    return until == null || Arrays.compareUnsigned(key, until) <= 0;
  }

  /** Compares a row with the one that it replaces. */
  private void count(
      RocksDB rocks, byte[] key, Optional<byte[]> row, Map<BucketId, BucketCount> changed)
      throws RocksDBException {
    long objects = 0;
    long bytes = 0;
    long before = before(rocks, key);
    if (before != DecidedObjects.ABSENT) {
      objects--;
      bytes -= before;
    }
    if (row.isPresent()) {
      objects++;
      bytes += CountedObject.bytes(key[0], row.get(), row.get().length);
    }
    if (objects != 0 || bytes != 0) {
      add(changed, BucketId.in(key), objects, bytes);
    }
  }

  private long before(RocksDB rocks, byte[] key) throws RocksDBException {
    var known = decided;
    var size = known.entries() == entries.get() ? known.size(key) : null;
    if (size != null) {
      return size;
    }
    int length = rocks.get(key, value);
    return length == RocksDB.NOT_FOUND
        ? DecidedObjects.ABSENT
        : CountedObject.bytes(key[0], value, Math.min(length, value.length));
  }

  private void add(Map<BucketId, BucketCount> to, BucketId bucket, long objects, long bytes) {
    var now = to.getOrDefault(bucket, counts.getOrDefault(bucket, BucketCount.NONE));
    to.put(bucket, now.plus(objects, bytes));
  }

  /** Stores the counts, at least one of them with the index of the entry. */
  private void store(WriteBatch batch, Map<BucketId, BucketCount> changed, LogPosition at)
      throws RocksDBException {
    boolean withIndex = false;
    for (var one : changed.entrySet()) {
      var key = BucketCount.key(one.getKey());
      if (one.getValue().equals(BucketCount.NONE)) {
        batch.delete(key);
      } else {
        batch.put(key, guard.toDisk(key, one.getValue().encode(at.index())));
        withIndex = true;
      }
    }
    if (!withIndex) {
      var key = BucketCount.prefix();
      batch.put(key, guard.toDisk(key, BucketCount.NONE.encode(at.index())));
    }
  }

  /** Call after the batch of an entry was written. */
  void written(Map<BucketId, BucketCount> changed, RowChanges changes) {
    entries.incrementAndGet();
    keep(changed);
    if (changes.touches(RowKeys.BUCKET)) {
      changes
          .rows()
          .subMap(RowKeys.kind(RowKeys.BUCKET), RowKeys.kind(RowKeys.OBJECT))
          .forEach(
              (key, row) ->
                  row.ifPresentOrElse(
                      bucket -> names.put(name(key), BucketId.ofBucket(bucket)),
                      () -> names.remove(name(key))));
    }
  }

  private void keep(Map<BucketId, BucketCount> changed) {
    changed.forEach(
        (bucket, count) -> {
          if (count.equals(BucketCount.NONE)) {
            counts.remove(bucket);
          } else {
            counts.put(bucket, count);
          }
        });
  }

  /**
   * Counts the next rows that an earlier release wrote.
   *
   * @return false when none is left
   */
  boolean countNext(RocksDB rocks, LogPosition applied) throws RocksDBException {
    var from = last;
    if (from == null || unreadable) {
      return false;
    }
    var found = new HashMap<BucketId, BucketCount>();
    var until = from;
    try (var reading = new ReadOptions().setFillCache(false);
        var cursor = rocks.newIterator(reading)) {
      cursor.seek(CountedObject.next(from));
      int left = ROWS;
      boolean more = true;
      while (more && left-- > 0 && cursor.isValid()) {
        var key = cursor.key();
        var next = CountedObject.next(key);
        more = next.length > 0;
        if (next != key) {
          cursor.seek(next);
          continue;
        }
        if (CountedObject.isOne(key) && !Arrays.equals(key, from)) {
          int length = Math.min(cursor.value(value), value.length);
          add(found, BucketId.in(key), 1, CountedObject.bytes(key[0], value, length));
        }
        until = key;
        cursor.next();
      }
      more &= cursor.isValid();
      cursor.status();
      keep(found);
      if (more) {
        last = until;
      } else {
        storeAll(rocks, applied);
      }
      return more;
    }
  }

  private void storeAll(RocksDB rocks, LogPosition applied) throws RocksDBException {
    try (var batch = new WriteBatch()) {
      storeAll(batch, applied);
      rocks.write(write, batch);
    }
    last = null;
  }

  private void storeAll(WriteBatch batch, LogPosition at) throws RocksDBException {
    batch.deleteRange(BucketCount.prefix(), RowKeys.prefixEnd(BucketCount.prefix()));
    store(batch, counts, at);
  }

  /** Begins to count rows that replace all others. */
  void replace() {
    counts.clear();
    names.clear();
    entries.incrementAndGet();
    unreadable = false;
    last = BEFORE_ALL;
  }

  /** Counts one of them. */
  void replaced(byte[] key, byte[] row) {
    if (key[0] == RowKeys.BUCKET) {
      names.put(name(key), BucketId.ofBucket(row));
    } else if (CountedObject.isOne(key)) {
      add(counts, BucketId.in(key), 1, CountedObject.bytes(key[0], row, row.length));
    }
  }

  /** Adds the counts of these rows to the last batch of the replacement. */
  void replaced(WriteBatch batch, LogPosition at) throws RocksDBException {
    storeAll(batch, at);
  }

  /** Call after that batch was written. */
  void endReplacement() {
    last = null;
  }
}
