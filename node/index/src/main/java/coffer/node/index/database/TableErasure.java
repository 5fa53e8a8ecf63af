package coffer.node.index.database;

import coffer.durable.DurableFile;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.DamagedFile;
import coffer.node.runtime.Folders;
import coffer.node.runtime.Waiter;
import coffer.node.runtime.rocksdb.BlobFile;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * One erasure of deleted and replaced values from the tables and blob files of a database that is
 * in use. Every step fails once the database has been replaced by another. Blocks.
 */
public final class TableErasure {
  private static final String MARK = "erased";
  private static final int MARK_BYTES_MAX = 64;
  private static final Pattern MARK_TEXT = Pattern.compile("(\\d{1,18}) (\\d{1,18})");

  /** RocksDB splits a larger compaction, and frees the input of each part before the next. */
  private static final long COMPACTION_BYTES_MAX = 2L << 30;

  private final SharedDatabase shared;
  private final RowDatabase database;
  private final Path directory;
  private final RowHealth health;
  private final Waiter waiter;

  /** The numbers of the last requests for erasure that were carried out on these files. */
  public record Mark(long keys, long rows) {}

  private interface Step<T> {
    T run() throws IOException, RocksDBException;
  }

  TableErasure(SharedDatabase shared, Path directory, RowHealth health, Waiter waiter) {
    this.shared = shared;
    this.directory = directory;
    this.health = health;
    this.waiter = waiter;
    try (var use = shared.use()) {
      database = use.database();
    }
  }

  /** Zeros if the mark is missing or damaged, so that the erasure is repeated. */
  public Mark mark() throws IOException {
    var file = directory.resolve(MARK);
    var numbers =
        MARK_TEXT.matcher(whileOpen(() -> Files.exists(file) ? text(new DamagedFile(file)) : ""));
    return numbers.matches()
        ? new Mark(Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2)))
        : new Mark(0, 0);
  }

  private static String text(DamagedFile file) throws IOException {
    return new String(
        file.read(0, (int) Math.min(file.size(), MARK_BYTES_MAX)), StandardCharsets.ISO_8859_1);
  }

  /** Records durably that the erasure is complete. */
  public void setMark(Mark mark) throws IOException {
    whileOpen(
        () -> {
          DurableFile.forceFolder(directory);
          DurableFile.replace(
              directory.resolve(MARK),
              (mark.keys + " " + mark.rows).getBytes(StandardCharsets.ISO_8859_1));
          return true;
        });
  }

  /** Erases the earlier values of one kind of rows, and rewrites only the files that have some. */
  public void erase(byte kind) throws IOException {
    var from = RowKeys.kind(kind);
    var to = RowKeys.prefixEnd(from);
    // From here on, no garbage collection can copy such a value into a newer blob file.
    compact(from, to);
    var earlier = new HashMap<Path, List<Long>>();
    for (var file : blobFiles()) {
      try {
        earlier.put(file, whileOpen(() -> BlobFile.earlierValues(file, kind, database.rocks::get)));
      } catch (NoSuchFileException collected) {
        // The garbage collection has deleted it meanwhile.
      }
    }
    earlier.values().removeIf(List::isEmpty);
    if (!earlier.isEmpty()) {
      // Some of these values were replaced only after the first compaction.
      compact(from, to);
    }
    for (var file : earlier.entrySet()) {
      whileOpen(() -> zeroIfLive(file.getKey(), file.getValue()));
    }
    awaitDeletions();
  }

  /** Erases the earlier values of all rows, by rewriting all files. */
  public void eraseAll() throws IOException {
    compact(null, null);
    var old = blobFiles();
    if (old.isEmpty()) {
      return;
    }
    awaitRoom(
        property("rocksdb.live-blob-file-size") - property("rocksdb.live-blob-file-garbage-size"));
    try {
      whileOpen(() -> database.collector.force(true));
      compact(null, null);
    } finally {
      whileOpen(() -> database.collector.force(false));
    }
    if (!Collections.disjoint(old, blobFiles())) {
      throw new IOException("a compaction has left old blob files in " + directory);
    }
  }

  /** Afterwards no table and no reader has a value in this range that was replaced before. */
  private void compact(byte @Nullable [] from, byte @Nullable [] to) throws IOException {
    awaitRoom(0);
    long sequence = whileOpen(database.rocks::getLatestSequenceNumber);
    // The slow download of a deleted object must not delay an erasure.
    whileOpen(
        () -> {
          database.deletedExtents.dropAll();
          return true;
        });
    waiter.until(
        "a long read of the index",
        () ->
            property("rocksdb.num-snapshots") == 0
                || property("rocksdb.oldest-snapshot-sequence") >= sequence);
    whileOpen(
        () -> {
          BlobFile.deleteCopy(directory);
          database.compact(from, to);
          return true;
        });
    awaitDeletions();
  }

  /** A compaction that fills the disk would stop the index. */
  private void awaitRoom(long blobBytes) throws IOException {
    long needed =
        blobBytes + Math.min(property("rocksdb.live-sst-files-size"), COMPACTION_BYTES_MAX);
    waiter.until(
        Math.ceilDiv(needed, 1 << 20) + " MiB of free space for the index",
        () -> Files.getFileStore(directory).getUsableSpace() > needed);
  }

  /**
   * Waits until each file that is not live has been deleted, or has become live because it was
   * being written.
   */
  private void awaitDeletions() throws IOException {
    var unused = new HashSet<>(Folders.list(directory));
    unused.removeIf(file -> !RowFiles.holdsRows(file));
    waiter.until(
        "the deletion of replaced tables",
        () -> {
          whileOpen(this::deleteObsoleteFiles);
          whileOpen(database::tableFiles).forEach(unused::remove);
          unused.removeIf(Files::notExists);
          return unused.isEmpty();
        });
  }

  /**
   * If the last reader of a replaced table was a lookup, RocksDB keeps the file until its next
   * flush or compaction, which an idle index never has. Allowing deletions again makes it look for
   * such files.
   */
  private boolean deleteObsoleteFiles() throws IOException, RocksDBException {
    database.rocks.disableFileDeletions();
    database.rocks.enableFileDeletions();
    database.deleteAbandonedBlobFiles();
    return true;
  }

  private Set<Path> blobFiles() throws IOException {
    return whileOpen(database::tableFiles).stream()
        .filter(BlobFile::is)
        .collect(Collectors.toSet());
  }

  private long property(String name) throws IOException {
    return whileOpen(() -> database.rocks.getLongProperty(name));
  }

  /** RocksDB must not delete the file meanwhile, since the copy would bring it back. */
  private boolean zeroIfLive(Path file, List<Long> records) throws IOException, RocksDBException {
    database.rocks.disableFileDeletions();
    try {
      boolean live = database.tableFiles().contains(file);
      if (live) {
        BlobFile.zeroInCopy(file, records);
      }
      return live;
    } finally {
      database.rocks.enableFileDeletions();
    }
  }

  private <T> T whileOpen(Step<T> step) throws IOException {
    try (var use = shared.use()) {
      if (!use.database().equals(database)) {
        throw new IOException("the rows in " + directory + " were replaced meanwhile");
      }
      return step.run();
    } catch (RocksDBException failed) {
      health.found(failed);
      throw new IOException("cannot erase in " + directory + ": " + Reason.of(failed), failed);
    }
  }
}
