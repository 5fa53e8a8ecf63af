package coffer.node.index.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Thrown when a read restricted to memory needs a row from disk. */
final class NotInMemoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotInMemoryException() {
    super("not in memory", null, false, false);
  }

  /** Maps the failure of a read to the exception to throw. */
  static RuntimeException or(RocksDBException failed) {
    var status = failed.getStatus();
    return status != null && status.getCode() == Status.Code.Incomplete
        ? new NotInMemoryException()
        : new UncheckedIOException("cannot read the index", new IOException(failed));
  }
}
