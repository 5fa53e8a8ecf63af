package coffer.node.index.database;

import coffer.node.index.row.CorruptRowException;
import coffer.node.runtime.DiskErrors;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The distinction between damaged rows and other failures. */
public final class RowDamage {

  private RowDamage() {}

  /** Whether the failure is a wrong checksum, an unreadable or missing file, or an invalid row. */
  public static boolean in(Throwable failure) {
    for (var cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CorruptRowException) {
        return true;
      }
      if (cause instanceof RocksDBException rocks) {
        var status = rocks.getStatus();
        return status != null
            && (status.getCode() == Status.Code.Corruption || DiskErrors.isFailedRead(rocks));
      }
    }
    return false;
  }
}
