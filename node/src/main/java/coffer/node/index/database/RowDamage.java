package coffer.node.index.database;

import coffer.node.index.log.DiskFault;
import coffer.node.index.row.CorruptRowException;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The distinction between damaged rows and other failures. */
public final class RowDamage {
  /** RocksDB has one code for failed reads and writes, and names the operation only in its text. */
  private static final Pattern READ =
      Pattern.compile(
          "(?i)while (pread|reading|prefetching|stat |open[a-z ]* read)|cannot be read");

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
            && (status.getCode() == Status.Code.Corruption || isUnreadable(rocks));
      }
    }
    return false;
  }

  private static boolean isUnreadable(RocksDBException failure) {
    var text = String.valueOf(failure.getMessage());
    return READ.matcher(text).find()
        && (DiskFault.isIoError(failure) || text.contains("No such file or directory"));
  }
}
