package coffer.node.storage.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The options for writing table files. Copying through the kernel's page cache costs a large PUT a
 * seventh of its CPU time, so tables of large blobs are written with O_DIRECT where the file system
 * supports it and the disk is faster by that ({@link coffer.node.storage.file.WriteTrial}). Shared
 * tables of small blobs are not: it was no faster there, and small objects are often read soon.
 */
final class TableFiles {
  private static final Logger LOG = LoggerFactory.getLogger(TableFiles.class);
  private static final int FLUSHED_BYTES = 1 << 20;

  private TableFiles() {}

  /** For files that are read soon. */
  static EnvOptions cached() {
    return new EnvOptions().setBytesPerSync(FLUSHED_BYTES);
  }

  /**
   * For files of large blobs.
   *
   * @param folder must exist and be writable
   */
  static EnvOptions large(Path folder) {
    return supportsDirectWrites(folder) ? new EnvOptions().setUseDirectWrites(true) : cached();
  }

  /**
   * Probes with a file, since some file systems refuse {@code O_DIRECT} on open, others only on
   * write.
   */
  static boolean supportsDirectWrites(Path folder) {
    var probe = folder.resolve("direct-writes.sst");
    try (var direct = new EnvOptions().setUseDirectWrites(true);
        var options = new Options();
        var writer = new SstFileWriter(direct, options)) {
      writer.open(probe.toString());
      writer.put(new byte[1], new byte[1]);
      writer.finish();
      return true;
    } catch (RocksDBException refused) {
      LOG.info("{} does not support direct I/O: {}", folder, refused.getMessage());
      return false;
    } finally {
      remove(probe);
    }
  }

  /** Deletes a file in the folder of pending tables. */
  static void remove(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException ignored) {
      // The folder is emptied at start.
    }
  }
}
