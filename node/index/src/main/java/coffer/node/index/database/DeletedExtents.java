package coffer.node.index.database;

import coffer.node.index.record.PagedObject;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/**
 * The extents of paged objects that have just been deleted, for the reads that had begun before.
 * They are kept in a snapshot of the database, which is only in this node's memory. Thread-safe;
 * the caller keeps the database open.
 */
final class DeletedExtents {
  /** A snapshot ends when nobody has read from it for this long. */
  static final Duration IDLE_MAX = Duration.ofMinutes(1);

  /** As long as a read may hold the blobs of a deleted object. */
  static final Duration AGE_MAX = Duration.ofHours(24);

  /** Each snapshot keeps the rows that are replaced after it on the disk. */
  static final int SNAPSHOTS_MAX = 256;

  private final RocksDB rocks;
  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private final List<Kept> kept = new ArrayList<>();

  /** The rows before one log entry, and the key prefixes of the groups that it deleted. */
  private static final class Kept {
    final Snapshot snapshot;
    final Set<ByteBuffer> groups;
    final long takenAt;
    long readAt;
    boolean wanted;

    /** The reads in progress, and one for as long as it is listed. */
    int users = 1;

    Kept(Snapshot snapshot, Set<ByteBuffer> groups, long now) {
      this.snapshot = snapshot;
      this.groups = groups;
      takenAt = now;
      readAt = now;
    }
  }

  DeletedExtents(RocksDB rocks, LongSupplier nanoTime) {
    this.rocks = rocks;
    this.nanoTime = nanoTime;
  }

  /** Call before the changes are written. */
  void keepBefore(RowChanges changes) {
    var extents = changes.ofKind(RowKeys.EXTENT);
    if (extents.size() <= PagedObject.UNPAGED_MAX) {
      return;
    }
    var deletions = new HashMap<ByteBuffer, Integer>();
    extents.forEach(
        (key, value) -> {
          if (value.isEmpty()) {
            deletions.merge(ByteBuffer.wrap(RowKeys.extentsOf(key)), 1, Integer::sum);
          }
        });
    deletions.values().removeIf(count -> count <= PagedObject.UNPAGED_MAX);
    if (!deletions.isEmpty()) {
      keep(Set.copyOf(deletions.keySet()));
    }
  }

  private synchronized void keep(Set<ByteBuffer> groups) {
    if (kept.size() == SNAPSHOTS_MAX) {
      var spare = kept.stream().filter(each -> !each.wanted).findFirst().orElse(kept.getFirst());
      drop(spare::equals);
    }
    kept.add(new Kept(rocks.getSnapshot(), groups, nanoTime.getAsLong()));
  }

  /** Reads the snapshot that has the extents with this key prefix; empty if there is none. */
  <R> Optional<R> read(byte[] group, Function<Snapshot, R> reader) {
    return use(ByteBuffer.wrap(group))
        .map(
            found -> {
              try {
                return reader.apply(found.snapshot);
              } finally {
                release(found);
              }
            });
  }

  private synchronized Optional<Kept> use(ByteBuffer group) {
    var found = kept.reversed().stream().filter(each -> each.groups.contains(group)).findFirst();
    found.ifPresent(
        each -> {
          each.users++;
          each.wanted = true;
          each.readAt = nanoTime.getAsLong();
        });
    return found;
  }

  private synchronized void release(Kept used) {
    if (--used.users == 0) {
      rocks.releaseSnapshot(used.snapshot);
    }
  }

  void dropExpired() {
    long now = nanoTime.getAsLong();
    drop(
        each -> now - each.readAt >= IDLE_MAX.toNanos() || now - each.takenAt >= AGE_MAX.toNanos());
  }

  void dropAll() {
    drop(_ -> true);
  }

  private synchronized void drop(Predicate<Kept> which) {
    var dropped = kept.stream().filter(which).toList();
    kept.removeAll(dropped);
    dropped.forEach(this::release);
  }
}
