package coffer.node.index.database;

import coffer.node.index.row.CorruptRowException;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps damaged rows writable when no other replica can replace them.
 *
 * <p>Once a compaction has met a bad block, RocksDB refuses all writes and flushes until it is
 * opened again. So the database is reopened without compactions, and the entries that it had not
 * flushed are applied again from the log. Reads slow down as tables pile up. Since the disk may
 * have recovered, compactions are tried again every hour.
 */
final class StoppedCompactions {
  private static final Logger LOG = LoggerFactory.getLogger(StoppedCompactions.class);
  private static final Duration RETRY = Duration.ofHours(1);

  private final SharedDatabase database;
  private final Path directory;
  private final RowHealth health;
  private final Memtable memtable;
  private volatile long stoppedNanos;

  /** The entries that were applied since the last flush. */
  interface Memtable {
    /** Throws unless the log has them all. */
    void requireLogged() throws IOException;

    /** Applies them to the reopened database, of which the caller has exclusive use. */
    void refill(RocksDB rocks) throws IOException, RocksDBException;
  }

  /** An action that can be repeated after it has failed. */
  interface Write<T> {
    T run() throws RocksDBException;
  }

  StoppedCompactions(SharedDatabase database, Path directory, RowHealth health, Memtable memtable) {
    this.database = database;
    this.directory = directory;
    this.health = health;
    this.memtable = memtable;
  }

  /** Runs a write, and repeats it without compactions if damage has made it fail. */
  <T> T despiteDamage(Write<T> write) throws RocksDBException {
    try {
      return write.run();
    } catch (RocksDBException failed) {
      if (!RowDamage.in(failed) || health.found(failed) || database.isUsedByCaller()) {
        throw failed;
      }
      reopenIfStopped(failed);
      return write.run();
    }
  }

  /** Notices a failure in RocksDB's background threads, also while nobody writes. */
  void check() throws RocksDBException {
    despiteDamage(
        () -> {
          try (var use = database.use()) {
            if (use.rocks().getLongProperty("rocksdb.background-errors") > 0) {
              use.database().requireWritable();
            }
            if (!database.isCompacting() && System.nanoTime() - stoppedNanos > RETRY.toNanos()) {
              use.database().setCompacting(true);
            }
            return true;
          }
        });
  }

  private void reopenIfStopped(RocksDBException damage) throws RocksDBException {
    try (var use = database.useAlone()) {
      if (isWritable(use.database())) {
        return;
      }
      // A database that serves only reads is better than one that does not open again.
      use.database().verifyManifest();
      use.database().requireFiles();
      new SavedRows(directory).close();
      memtable.requireLogged();

      LOG.error(
          "the index in {} is damaged, and goes on without compactions: {}",
          directory,
          Reason.of(damage));
      stoppedNanos = System.nanoTime();
      database.reopen(false, health::leftClosed);
      refill(use.rocks());
    } catch (IOException | CorruptRowException failed) {
      damage.addSuppressed(failed);
      throw damage;
    }
  }

  private void refill(RocksDB rocks) throws IOException, RocksDBException {
    try {
      memtable.refill(rocks);
    } catch (IOException | RocksDBException | RuntimeException failed) {
      // Nobody may read rows that lack acknowledged writes.
      database.close();
      health.leftClosed();
      throw failed;
    }
  }

  private static boolean isWritable(RowDatabase database) {
    try {
      database.requireWritable();
      return true;
    } catch (RocksDBException stopped) {
      return false;
    }
  }
}
