package coffer.node.runtime.rocksdb;

import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** The check of the files that hold rows: tables, and blob files with their long values. */
public final class RowFiles {
  private RowFiles() {}

  /** Whether a file of a database's folder is a table or a blob file, by its name. */
  public static boolean holdsRows(Path file) {
    return BlobFile.is(file) || file.toString().endsWith(".sst");
  }

  /** Whether such a file can be read, and all its checksums are right. */
  public static boolean isIntact(Path file) {
    try {
      verify(file);
      return true;
    } catch (RocksDBException damaged) {
      return false;
    }
  }

  /** Verifies all checksums of a file, bypassing the database's caches. */
  public static void verify(Path file) throws RocksDBException {
    if (BlobFile.is(file)) {
      verifyBlobs(file);
      return;
    }
    try (var options = new Options();
        var reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
    }
  }

  private static void verifyBlobs(Path file) throws RocksDBException {
    try {
      if (!BlobFile.isWhole(file)) {
        throw damage(file + " has a wrong checksum or length");
      }
    } catch (IOException failed) {
      throw unreadable(file.toString(), failed);
    }
  }

  static RocksDBException unreadable(String file, IOException cause) {
    return cause instanceof NoSuchFileException
        ? damage(file + " is missing")
        : failure(Status.Code.IOError, file + " cannot be read: " + Reason.of(cause));
  }

  /** A failure like RocksDB's own for a wrong checksum. */
  public static RocksDBException damage(String what) {
    return failure(Status.Code.Corruption, what);
  }

  private static RocksDBException failure(Status.Code code, String what) {
    return new RocksDBException(what, new Status(code, Status.SubCode.None, what));
  }
}
