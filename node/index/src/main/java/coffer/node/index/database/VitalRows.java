package coffer.node.index.database;

import coffer.durable.DurableFile;
import coffer.node.index.log.LoggedEntries;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While a group has no other replica, keeps a second copy of its rows of keys, identities, buckets,
 * members and layouts, in a {@link VitalRowFile} beside the tables. Without it, one bad block could
 * take a key with all its objects, or bring back a deleted access key. Only a salvage reads the
 * copy.
 *
 * <p>A change is appended before it is acknowledged, and flushed before the log drops its entry. A
 * failure here fails no write: the copy falls behind, which its index shows, and the next flush
 * writes it anew. All methods block, and take turns with the writes of the rows.
 */
public final class VitalRows {
  private static final Logger LOG = LoggerFactory.getLogger(VitalRows.class);
  private static final List<Byte> KINDS =
      List.of(RowKeys.BUCKET, RowKeys.KEY_RING, RowKeys.MEMBER, RowKeys.FOUNDER);
  private static final int PAGE_BYTES = 1 << 20;

  private final VitalRowFile file;
  private final RowGuard guard;
  private final RowWrites writes;
  private final LongSupplier applied;
  private volatile boolean started;
  private volatile BooleanSupplier onlyReplica = () -> false;

  /** Whether the file has every change that was applied. */
  private volatile boolean current;

  private long bytes;
  private long snapshotBytes;
  private long flushedIndex = VitalRowFile.INCOMPLETE;

  private interface Step {
    void run(RocksDB rocks) throws IOException, RocksDBException;
  }

  VitalRows(Path directory, RowGuard guard, RowWrites writes, LongSupplier applied) {
    file = new VitalRowFile(directory);
    this.guard = guard;
    this.writes = writes;
    this.applied = applied;
  }

  /** Whether the rows of a kind have a second copy. */
  public static boolean includes(byte kind) {
    return KINDS.contains(kind);
  }

  /** If the tables are damaged or the disk is full, the copy of the last run is continued. */
  void start(LoggedEntries log, BooleanSupplier onlyReplica) {
    this.onlyReplica = onlyReplica;
    started = true;
    if (!attempt(this::rewrite)) {
      attempt(_ -> catchUp(log));
    }
  }

  private void catchUp(LoggedEntries log) throws IOException {
    var end = file.read(_ -> {});
    if (end.index() == VitalRowFile.INCOMPLETE || end.index() > applied.getAsLong()) {
      file.delete();
      return;
    }
    bytes = end.bytes();
    log.forEach(
        end.index(),
        applied.getAsLong(),
        (at, entry) -> {
          if (entry.length > 0) {
            appendVital(at.index(), RowChanges.decode(entry));
          }
        });
    current = true;
  }

  /** Adds the entry that was just applied. The caller has the turn of the writers. */
  void applied(RowChanges changes) {
    try {
      if (current) {
        appendVital(applied.getAsLong(), changes);
      }
    } catch (IOException failed) {
      warn(failed);
    }
  }

  private void appendVital(long index, RowChanges changes) throws IOException {
    var stored = new RowChanges();
    for (var change : changes.rows().entrySet()) {
      var key = change.getKey();
      if (includes(key[0])) {
        change
            .getValue()
            .ifPresentOrElse(
                value -> stored.put(key, guard.toDisk(key, value)), () -> stored.delete(key));
      }
    }
    if (!stored.isEmpty()) {
      append(index, stored, false);
    }
  }

  /** Opens the file each time, which notices that it was deleted or cut short. */
  private void append(long index, RowChanges stored, boolean flushes) throws IOException {
    try (var channel = FileChannel.open(file.path(), StandardOpenOption.WRITE)) {
      if (channel.size() < bytes) {
        throw new IOException("it was cut short");
      }
      VitalRowFile.write(channel.truncate(bytes).position(bytes), index, stored);
      if (flushes) {
        channel.force(false);
        flushedIndex = index;
      }
      bytes = channel.position();
    } catch (IOException failed) {
      current = false;
      throw failed;
    }
  }

  /** Records durably that the copy has every entry so far. */
  void flush() {
    if (started && !onlyReplica.getAsBoolean()) {
      try {
        delete();
      } catch (IOException failed) {
        warn(failed);
      }
      return;
    }
    attempt(
        _ -> {
          if (current && flushedIndex != applied.getAsLong()) {
            append(applied.getAsLong(), new RowChanges(), true);
          }
        });
    attempt(
        rocks -> {
          if (!current || bytes > 2 * snapshotBytes + PAGE_BYTES) {
            rewrite(rocks);
          }
        });
  }

  /** Lets the next flush write the copy anew, since rows have changed without a log entry. */
  void invalidate() {
    current = false;
  }

  /** Reads the copy, and writes it anew if it is damaged. */
  void scrub() {
    attempt(
        rocks -> {
          if (!current || file.read(_ -> {}).bytes() != bytes) {
            current = false;
            rewrite(rocks);
          }
        });
  }

  /** Leaves no deleted or replaced value in the copy. A node that keeps none deletes an old one. */
  public void erase() throws IOException {
    if (!onlyReplica.getAsBoolean()) {
      delete();
    } else if (!attempt(this::rewrite)) {
      throw new IOException("cannot write " + file.path());
    }
  }

  /** Waits for the turn of the writers, since one of them may be about to append to the file. */
  private void delete() throws IOException {
    try {
      inTurn(
          _ -> {
            current = false;
            file.delete();
          });
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  private void rewrite(RocksDB rocks) throws IOException, RocksDBException {
    try (var channel =
        FileChannel.open(
            file.temporary(),
            Set.of(
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      for (byte kind : KINDS) {
        copy(rocks, kind, channel);
      }
      VitalRowFile.write(channel, applied.getAsLong(), new RowChanges());
      channel.force(false);
      current = false;
      Files.move(file.temporary(), file.path(), StandardCopyOption.ATOMIC_MOVE);
      DurableFile.forceFolder(file.directory());
      bytes = channel.position();
      snapshotBytes = bytes;
      flushedIndex = applied.getAsLong();
      current = true;
    } finally {
      Files.deleteIfExists(file.temporary());
    }
  }

  /** Gives a checkpoint a second copy, unless its vital rows are damaged already. */
  public static void addTo(Path checkpoint) throws IOException {
    var file = new VitalRowFile(checkpoint);
    try (var rows = new SavedRows(checkpoint);
        var channel =
            FileChannel.open(
                file.path(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (byte kind : KINDS) {
        copy(rows.rocks, kind, channel);
      }
      // A checkpoint has no log, so any index marks the copy as complete.
      VitalRowFile.write(channel, 0, new RowChanges());
    } catch (IOException | RocksDBException failed) {
      LOG.warn("the backup gets no second copy of keys and buckets: {}", Reason.of(failed));
      file.delete();
    }
  }

  private static void copy(RocksDB rocks, byte kind, FileChannel to)
      throws IOException, RocksDBException {
    try (var end = new Slice(RowKeys.prefixEnd(RowKeys.kind(kind)));
        var reading = new ReadOptions().setFillCache(false).setIterateUpperBound(end);
        var cursor = rocks.newIterator(reading)) {
      for (cursor.seek(RowKeys.kind(kind)); cursor.isValid(); ) {
        var page = new RowChanges();
        for (; cursor.isValid() && page.bytes() < PAGE_BYTES; cursor.next()) {
          page.put(cursor.key(), cursor.value());
        }
        VitalRowFile.write(to, VitalRowFile.INCOMPLETE, page);
      }
      cursor.status();
    }
  }

  private boolean attempt(Step step) {
    try {
      return onlyReplica.getAsBoolean() && inTurn(step);
    } catch (UncheckedIOException | CorruptRowException failed) {
      warn(failed);
      return false;
    }
  }

  private boolean inTurn(Step step) {
    return writes.maintain(
        "cannot read the index",
        rocks -> {
          try {
            step.run(rocks);
            return true;
          } catch (IOException failed) {
            throw new UncheckedIOException(failed);
          }
        });
  }

  private void warn(Exception failure) {
    LOG.warn(
        "cannot update the second copy of keys and buckets in {}: {}",
        file.path(),
        Reason.of(failure));
  }
}
