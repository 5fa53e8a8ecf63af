package coffer.node.index.database;

import coffer.node.runtime.rocksdb.DatabaseState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.Cache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database of a group's rows, shared by all threads. It is closed or replaced only while no
 * thread uses it, since that would crash the JVM.
 */
final class SharedDatabase implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedDatabase.class);

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final Path directory;
  private final Cache cache;

  /** Replaced by that of another replica. */
  private volatile RowDatabase database;

  private boolean closed;

  SharedDatabase(Path directory, Cache cache) throws IOException, RocksDBException {
    this.directory = directory;
    this.cache = cache;
    FolderSwap.finish(directory);
    RowInstallation.dropLeftovers(directory);
    database = RowDatabase.open(directory, cache);
  }

  /** A lease on the database, which stays open until the same thread closes this. */
  final class Use implements AutoCloseable {
    private final Lock held;

    private Use(Lock held) {
      this.held = held;
    }

    RowDatabase database() {
      return database;
    }

    RocksDB rocks() {
      return database.rocks;
    }

    @Override
    public void close() {
      held.unlock();
    }
  }

  /**
   * Shared use.
   *
   * @throws IllegalStateException when the database is closed
   */
  Use use() {
    lock.readLock().lock();
    return opened(lock.readLock());
  }

  /** As {@link #use}, without waiting: empty while another thread has exclusive use. */
  Optional<Use> useNow() {
    return lock.readLock().tryLock() ? Optional.of(opened(lock.readLock())) : Optional.empty();
  }

  /** Exclusive use; waits until all others are done. */
  Use useAlone() {
    lockAlone();
    return opened(lock.writeLock());
  }

  /** The state of the database, without waiting: empty while another thread has exclusive use. */
  Optional<DatabaseState> state() throws RocksDBException {
    var free = useNow();
    if (free.isEmpty()) {
      return Optional.empty();
    }
    try (var use = free.get()) {
      return Optional.of(DatabaseState.of(use.rocks()));
    }
  }

  /** Checks the garbage of the database, unless another thread has exclusive use. */
  void reviewGarbage() throws RocksDBException {
    var free = useNow();
    if (free.isPresent()) {
      try (var use = free.get()) {
        use.database().deletedExtents.dropExpired();
        use.database().collector.check();
      }
    }
  }

  private void lockAlone() {
    var present = database;
    present.cancelCompactions(true);
    lock.writeLock().lock();
    present.cancelCompactions(false);
  }

  private Use opened(Lock held) {
    if (closed) {
      held.unlock();
      throw new IllegalStateException("the index is closed");
    }
    return new Use(held);
  }

  /**
   * Replaces the database by the closed one in a folder; needs exclusive use.
   *
   * @param leftClosed called if that fails half way; the next start completes it
   */
  void replaceBy(Path staged, Runnable leftClosed) throws IOException, RocksDBException {
    FolderSwap.decide(directory, staged);
    reopen(true, leftClosed);
  }

  /** Whether the calling thread has shared use, and so would wait for exclusive use for ever. */
  boolean isUsedByCaller() {
    return lock.getReadHoldCount() > 0;
  }

  /** Needs shared use. */
  DeletedExtents deletedExtents() {
    return database.deletedExtents;
  }

  /** Whether compactions are on. Never blocks. */
  boolean isCompacting() {
    return database.isCompacting();
  }

  /** Closes the database and opens its files again; needs exclusive use. */
  void reopen(boolean compacting, Runnable leftClosed) throws IOException, RocksDBException {
    closed = true;
    try {
      database.close();
      FolderSwap.finish(directory);
      database = RowDatabase.open(directory, cache, compacting);
      closed = false;
    } finally {
      if (closed) {
        leftClosed.run();
      }
    }
  }

  @Override
  public void close() {
    lockAlone();
    try {
      if (closed) {
        return;
      }
      closed = true;
      try {
        database.flush();
      } catch (RocksDBException e) {
        // Nothing is lost: the log is replayed.
        LOG.warn("cannot flush the index on close", e);
      }
      database.close();
    } finally {
      lock.writeLock().unlock();
    }
  }
}
