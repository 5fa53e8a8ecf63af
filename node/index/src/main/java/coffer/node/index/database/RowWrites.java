package coffer.node.index.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The turns of those who write a group's rows: log entries, and the steps of background tasks,
 * which must not overwrite newer rows.
 */
final class RowWrites {
  private final SharedDatabase database;
  private final RowHealth health;
  private final Object writing = new Object();

  /** Work that excludes other writes. */
  interface Step {
    boolean run(RocksDB rocks) throws RocksDBException;
  }

  RowWrites(SharedDatabase database, RowHealth health) {
    this.database = database;
    this.health = health;
  }

  boolean alone(Step step) throws RocksDBException {
    try (var use = database.use()) {
      synchronized (writing) {
        return step.run(use.rocks());
      }
    }
  }

  /**
   * As {@link #alone}, and reports damage.
   *
   * @param failure the message of the {@link UncheckedIOException}
   */
  boolean maintain(String failure, Step step) {
    try {
      return alone(step);
    } catch (RocksDBException e) {
      health.found(e);
      throw new UncheckedIOException(failure, new IOException(e));
    }
  }
}
