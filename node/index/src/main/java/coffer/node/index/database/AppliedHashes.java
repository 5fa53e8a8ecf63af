package coffer.node.index.database;

import coffer.node.index.log.LogPosition;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.HashedSpan;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The {@link HashedSpan}s of a replica, which are written with its entries. */
public final class AppliedHashes {
  private static final byte[] END = RowKeys.prefixEnd(HashedSpan.prefix());

  private final SharedDatabase database;
  private final RowGuard guard;
  private final RowHealth health;
  private Optional<HashedSpan> latest = Optional.empty();
  private volatile boolean off;

  AppliedHashes(SharedDatabase database, RowGuard guard, RowHealth health) {
    this.database = database;
    this.guard = guard;
    this.health = health;
  }

  /** For a standalone node, which has no replica to compare with. */
  void turnOff() {
    off = true;
  }

  /**
   * Adds an entry's hash to its batch. Needs exclusive write access.
   *
   * @param before index of the last applied entry, which an earlier release may not have hashed
   */
  void change(RocksDB rocks, WriteBatch batch, RowChanges changes, long before, LogPosition at)
      throws RocksDBException {
    if (off) {
      return;
    }
    Predicate<HashedSpan> adjoins = span -> span.last().index() == before;
    var next =
        latest
            .filter(adjoins)
            .or(() -> stored(rocks, before).filter(adjoins))
            .map(span -> span.next(at, changes))
            .orElseGet(() -> HashedSpan.of(before, at, changes));
    var key = HashedSpan.key(next.after());
    batch.put(key, guard.toDisk(key, next.encode()));
    latest = Optional.of(next);
  }

  private Optional<HashedSpan> stored(RocksDB rocks, long index) {
    try {
      return read(rocks, index, 1).stream().findFirst();
    } catch (UncheckedIOException | CorruptRowException unread) {
      // The entry begins a new span, and the next comparison reports the damage.
      return Optional.empty();
    }
  }

  /** The span that has or follows an entry, and those before it, the latest first. Blocks. */
  public List<HashedSpan> upTo(long index, int limit) {
    try (var use = database.use()) {
      return read(use.rocks(), index, limit);
    } catch (RuntimeException failed) {
      health.found(failed);
      throw failed;
    }
  }

  private List<HashedSpan> read(RocksDB rocks, long index, int limit) {
    return RocksView.uncached(
        rocks,
        guard,
        view -> {
          var spans = new ArrayList<HashedSpan>();
          try (var cursor = view.cursorUpTo(END)) {
            for (cursor.seek(HashedSpan.key(index));
                spans.size() < limit && cursor.valid();
                cursor.next()) {
              spans.add(HashedSpan.decode(cursor.value()));
            }
          }
          return spans;
        });
  }
}
