package coffer.node.importer.report;

import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.store.text.Csv;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The CSV file of old and new version ids. It gets its name only when it is complete. Keys and old
 * ids are URL-encoded, as in S3's inventories, so that no spreadsheet takes one for a formula.
 */
public final class VersionTable implements AutoCloseable {
  private final Optional<Path> file;
  private final Writer rows;

  private VersionTable(Optional<Path> file, Writer rows) {
    this.file = file;
    this.rows = rows;
  }

  /**
   * @param file empty for a table that nobody asked for
   * @throws StartException if it cannot be written
   */
  public static VersionTable open(Optional<Path> file) {
    if (file.filter(Files::isDirectory).isPresent()) {
      throw new StartException("--version-table needs a file, and " + file.get() + " is a folder");
    }
    try {
      var rows = file.isEmpty() ? Writer.nullWriter() : Files.newBufferedWriter(draft(file.get()));
      rows.write("bucket,key,old_version_id,new_version_id\n");
      return new VersionTable(file, rows);
    } catch (IOException failed) {
      throw unwritable(failed);
    }
  }

  private static Path draft(Path file) {
    return file.resolveSibling(file.getFileName() + ".partial");
  }

  public void add(String bucket, String key, String oldId, String newId) {
    if (file.isPresent() && !oldId.equals(newId)) {
      try {
        rows.write(String.join(",", bucket, Csv.name(key), Csv.name(oldId), newId) + "\n");
      } catch (IOException failed) {
        throw unwritable(failed);
      }
    }
  }

  /** Replaces the table of an earlier run. */
  public void commit() {
    try {
      rows.close();
      if (file.isPresent()) {
        Files.move(draft(file.get()), file.get(), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException failed) {
      throw unwritable(failed);
    }
  }

  @Override
  public void close() {
    try (rows) {
      if (file.isPresent()) {
        Files.deleteIfExists(draft(file.get()));
      }
    } catch (IOException failed) {
      throw unwritable(failed);
    }
  }

  private static StartException unwritable(IOException failed) {
    return new StartException("the table of versions cannot be written: " + Reason.of(failed));
  }
}
