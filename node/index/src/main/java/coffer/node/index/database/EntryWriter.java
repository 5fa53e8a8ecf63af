package coffer.node.index.database;

import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LoggedEntries;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The atomic write of one log entry: its rows, its position and what this replica derives from
 * them. Needs exclusive write access.
 */
final class EntryWriter {
  private final WriteOptions write;
  private final RowGuard guard;
  private final ConfigurationRows configuration;
  private final BucketCounters counters;
  private final BlobListWriter list;
  private final AppliedHashes hashes;

  EntryWriter(
      WriteOptions write,
      RowGuard guard,
      ConfigurationRows configuration,
      BucketCounters counters,
      BlobListWriter list,
      AppliedHashes hashes) {
    this.write = write;
    this.guard = guard;
    this.configuration = configuration;
    this.counters = counters;
    this.list = list;
    this.hashes = hashes;
  }

  AppliedHashes hashes() {
    return hashes;
  }

  /** Writes the entries that follow one index again, up to and including another. */
  void replay(RocksDB rocks, LoggedEntries log, long after, long last) throws IOException {
    var before = new AtomicLong(after);
    log.forEach(
        after,
        last,
        (at, entry) -> {
          try {
            if (entry.length > 0) {
              write(rocks, before.getAndSet(at.index()), at, RowChanges.decode(entry));
            }
          } catch (RocksDBException failed) {
            throw new IOException("cannot write the index", failed);
          }
        });
  }

  void write(RocksDB rocks, long before, LogPosition at, RowChanges changes)
      throws RocksDBException {
    try (var batch = new WriteBatch()) {
      for (var change : changes.rows().entrySet()) {
        if (change.getValue().isPresent()) {
          batch.put(change.getKey(), guard.toDisk(change.getKey(), change.getValue().get()));
        } else {
          batch.delete(change.getKey());
        }
      }
      batch.put(RowKeys.meta(), guard.toDisk(RowKeys.meta(), PositionCodec.encode(at)));
      hashes.change(rocks, batch, changes, before, at);
      var counts = counters.change(rocks, batch, changes, at);
      var uploads = counters.uploads().change(rocks, batch, changes);
      var listed = list.change(rocks, batch, changes, at);
      boolean cached = ConfigurationRows.areIn(changes);
      if (cached) {
        configuration.changing();
      }
      rocks.write(write, batch);
      if (cached) {
        configuration.changed(rocks.getLatestSequenceNumber());
      }
      counters.written(counts, changes);
      uploads.run();
      listed.run();
    }
  }
}
