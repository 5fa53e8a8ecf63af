package coffer.node.storage;

import coffer.kms.stage.Reason;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/** Tells the errors of a disk apart. Both Java and RocksDB report the cause only as text. */
public final class DiskErrors {
  private static final String IO_ERROR = "Input/output error";

  /** RocksDB names the failed call, as in "While open a file for random read". */
  private static final Pattern ROCKSDB_READ = Pattern.compile("While [a-z ]*read|while stat");

  private DiskErrors() {}

  /** Whether the device has failed the call (EIO). For a read, that is damage. */
  public static boolean isIoError(Throwable failure) {
    return mentions(failure, IO_ERROR);
  }

  /** Whether the file system takes no writes. */
  public static boolean isReadOnly(Throwable failure) {
    return mentions(failure, "Read-only file system", "Operation not permitted");
  }

  /** Whether space or file handles have run out, which says nothing against the disk. */
  public static boolean isShortage(Throwable failure) {
    return mentions(failure, "No space left", "quota exceeded", "Too many open files");
  }

  /** Whether RocksDB has tried to read a file that is missing or has an unreadable sector. */
  static boolean isFailedRead(RocksDBException failure) {
    return mentions(failure, IO_ERROR, "No such file")
        && ROCKSDB_READ.matcher(Reason.of(failure)).find();
  }

  private static boolean mentions(Throwable failure, String... causes) {
    return Stream.of(causes).anyMatch(Reason.of(failure)::contains);
  }
}
