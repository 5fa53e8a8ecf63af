package coffer.node.index.database;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.BucketCount;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.BucketOutlines;
import coffer.node.index.row.CountedObject;
import coffer.node.index.row.RowBinding;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.QuotaUse;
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
 * Rows that an earlier release wrote are counted once, a few at a time and across restarts:
 * meanwhile a change counts only if its row's key is not after the last one that was counted. Any
 * thread may read the counts; all else needs exclusive write access to the rows.
 */
public final class BucketCounters {
  private static final Logger LOG = LoggerFactory.getLogger(BucketCounters.class);
  private static final int ROWS = 512;
  private static final byte[] BEFORE_ALL = {};

  private final RowGuard guard;
  private final StoredCounts stored;
  private final UploadCounters uploads;
  private final BucketOwners owners = new BucketOwners();
  private final WriteOptions write;
  private final Map<BucketId, BucketCount> counts = new ConcurrentHashMap<>();
  private final Map<String, BucketId> names = new ConcurrentHashMap<>();

  /** Empty while the rows are being replaced, and if those of the buckets cannot be read. */
  private volatile Optional<BucketOutlines> outlines = Optional.empty();

  /** Key of the last row that was counted; null when all are. */
  private volatile byte @Nullable [] last = BEFORE_ALL;

  private boolean unreadable;

  /** Number of entries written since the start. */
  private final AtomicLong entries = new AtomicLong();

  private volatile DecidedObjects decided = new DecidedObjects(-1);

  BucketCounters(RowGuard guard, WriteOptions write) {
    stored = new StoredCounts(guard, write);
    uploads = new UploadCounters(guard, write);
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

  /** Whether the group has a bucket; empty while not {@link #complete}. */
  public Optional<Boolean> hasBuckets() {
    return complete() ? Optional.of(!names.isEmpty()) : Optional.empty();
  }

  /** Whether objects and unfinished uploads are counted, so that {@link #use} is right. */
  public boolean knowsUse() {
    return complete() && uploads.complete();
  }

  /** What counts against the quota of a bucket. */
  public QuotaUse use(BucketId bucket) {
    var count = counts.getOrDefault(bucket, BucketCount.NONE);
    return new QuotaUse(count.bytes(), count.objects()).plus(uploads.of(bucket));
  }

  /** The accounts and quotas of the buckets. */
  public BucketOwners owners() {
    return owners;
  }

  /** Empty until they are loaded. */
  public Optional<BucketOutlines> outlines() {
    return outlines;
  }

  UploadCounters uploads() {
    return uploads;
  }

  /** Reads the names of the buckets, and the counts as far as they are valid. */
  void load(RocksDB rocks, LogPosition applied) {
    replace();
    uploads.load(rocks);
    try {
      var loaded = new BucketOutlines();
      StoredCounts.forEach(
          rocks,
          RowKeys.kind(RowKeys.BUCKET),
          (key, row) -> {
            var bucket = bucketStored(key, guard.forCounting(key, row));
            // Opening an encrypted row has authenticated it.
            loaded.put(RowKeys.nameIn(key), bucket.filter(_ -> RowBinding.isEncrypted(row)));
          });
      outlines = Optional.of(loaded);
      last = stored.load(rocks, applied, counts).orElse(null);
    } catch (RocksDBException damaged) {
      LOG.warn("the objects of buckets cannot be counted: {}", damaged.getMessage());
      unreadable = true;
    }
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
    stored.put(batch, changed, at, Optional.ofNullable(last));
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
      bytes += CountedObject.bytes(key[0], row.get());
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
    var row = rocks.get(key);
    return row == null ? DecidedObjects.ABSENT : bytes(key, row);
  }

  private long bytes(byte[] key, byte[] onDisk) {
    return CountedObject.bytes(key[0], guard.forCounting(key, onDisk));
  }

  private void add(Map<BucketId, BucketCount> to, BucketId bucket, long objects, long bytes) {
    var now = to.getOrDefault(bucket, counts.getOrDefault(bucket, BucketCount.NONE));
    to.put(bucket, now.plus(objects, bytes));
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
                      value -> {
                        var bucket = bucketStored(key, value);
                        outlines.ifPresent(known -> known.put(RowKeys.nameIn(key), bucket));
                      },
                      () -> bucketDeleted(key)));
    }
  }

  /**
   * One entry may have deleted a bucket and created another of its name. Returns the bucket unless
   * its row is damaged.
   */
  private Optional<Bucket> bucketStored(byte[] key, byte[] row) {
    var id = BucketId.ofBucket(row);
    var before = names.put(RowKeys.nameIn(key), id);
    if (before != null && !before.equals(id)) {
      owners.remove(before);
    }
    return owners.put(RowKeys.nameIn(key), row);
  }

  private void bucketDeleted(byte[] key) {
    outlines.ifPresent(known -> known.remove(RowKeys.nameIn(key)));
    Optional.ofNullable(names.remove(RowKeys.nameIn(key))).ifPresent(owners::remove);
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
          add(found, BucketId.in(key), 1, bytes(key, cursor.value()));
        }
        until = key;
        cursor.next();
      }
      more &= cursor.isValid();
      cursor.status();
      try (var batch = new WriteBatch()) {
        if (more) {
          stored.put(batch, found, applied, Optional.of(until));
        } else {
          var all = new HashMap<>(counts);
          all.putAll(found);
          stored.putAll(batch, all, applied);
        }
        rocks.write(write, batch);
      }
      keep(found);
      last = more ? until : null;
      return more;
    }
  }

  /** Begins to count rows that replace all others. */
  void replace() {
    outlines = Optional.empty();
    counts.clear();
    names.clear();
    owners.clear();
    entries.incrementAndGet();
    unreadable = false;
    last = BEFORE_ALL;
  }

  /** Counts one of them. */
  void replaced(byte[] key, byte[] row) {
    if (key[0] == RowKeys.BUCKET) {
      names.put(RowKeys.nameIn(key), BucketId.ofBucket(row));
    } else if (CountedObject.isOne(key)) {
      add(counts, BucketId.in(key), 1, CountedObject.bytes(key[0], row));
    }
  }

  /** Adds the counts of these rows to the last batch of the replacement. */
  void replaced(WriteBatch batch, LogPosition at) throws RocksDBException {
    stored.putAll(batch, counts, at);
  }
}
