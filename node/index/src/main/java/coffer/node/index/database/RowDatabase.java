package coffer.node.index.database;

import coffer.node.runtime.Folders;
import coffer.node.runtime.machine.Machine;
import coffer.node.runtime.rocksdb.BlobCollector;
import coffer.node.runtime.rocksdb.BlobFile;
import coffer.node.runtime.rocksdb.ManifestFile;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.rocksdb.RowOptions;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open RocksDB with the native objects that it needs. Using it after {@link #close} would crash
 * the JVM.
 */
final class RowDatabase implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RowDatabase.class);
  private static final Pattern BLOB_NAME = Pattern.compile("(\\d{1,18})\\.blob");

  final RocksDB rocks;
  private final Path directory;
  private final RowOptions options;
  final BlobCollector collector;
  final DeletedExtents deletedExtents;
  private volatile boolean compacting;
  private final CompactRangeOptions compaction =
      new CompactRangeOptions()
          .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)
          .setExclusiveManualCompaction(false)
          .setCanceled(false);

  static {
    RocksDB.loadLibrary();
  }

  private RowDatabase(RocksDB rocks, Path directory, RowOptions options, boolean compacting) {
    this.compacting = compacting;
    this.rocks = rocks;
    this.directory = directory;
    this.options = options;
    collector = new BlobCollector(rocks, directory, RowOptions.BLOB_FILE_BYTES);
    deletedExtents = new DeletedExtents(rocks, System::nanoTime);
  }

  /** Opens the database in the folder, and creates it if there is none. */
  static RowDatabase open(Path directory, Cache cache) throws RocksDBException {
    return open(directory, cache, true);
  }

  static RowDatabase open(Path directory, Cache cache, boolean compacting) throws RocksDBException {
    if (exists(directory)) {
      ManifestFile.verify(directory, 0);
    }
    var options = new RowOptions(cache, Machine.here());
    options.options().setDisableAutoCompactions(!compacting || hasLinkedTables(directory));
    RowDatabase database;
    try {
      database =
          new RowDatabase(
              RocksDB.open(options.options(), directory.toString()),
              directory,
              options,
              compacting);
    } catch (RocksDBException failed) {
      options.close();
      throw failed;
    }
    try {
      database.requireFiles();
      database.deleteAbandonedBlobFiles();
    } catch (IOException failed) {
      // The rows can be served without it, and an erasure tries again.
      LOG.warn("cannot delete an unfinished file in {}: {}", directory, Reason.of(failed));
    } catch (RocksDBException damaged) {
      database.close();
      throw damaged;
    }
    return database;
  }

  /** RocksDB would take a folder that has lost its file CURRENT for a new one. */
  static boolean exists(Path directory) {
    var names = directory.toFile().list();
    return names != null
        && Stream.of(names)
            .anyMatch(name -> name.equals("CURRENT") || RowFiles.holdsRows(Path.of(name)));
  }

  /** Throws the error of a flush or compaction after which RocksDB refuses all writes, if any. */
  void requireWritable() throws RocksDBException {
    try (var write = new WriteOptions().setDisableWAL(true);
        var nothing = new WriteBatch()) {
      rocks.write(write, nothing);
    }
  }

  boolean isCompacting() {
    return compacting;
  }

  /** This also makes RocksDB write a new file OPTIONS. */
  void setCompacting(boolean on) throws RocksDBException {
    rocks.setOptions(
        MutableColumnFamilyOptions.builder()
            .setDisableAutoCompactions(!on || hasLinkedTables(directory))
            .build());
    compacting = on;
  }

  /** RocksDB reads its manifest only when it opens, and copies it into checkpoints unchecked. */
  void verifyManifest() throws RocksDBException {
    var live = rocks.getLiveFiles(false);
    try {
      ManifestFile.verify(directory, live.manifestFileSize);
    } catch (RocksDBException damagedOrReplaced) {
      ManifestFile.verify(directory, rocks.getLiveFiles(false).manifestFileSize);
    }
  }

  private static boolean hasLinkedTables(Path directory) {
    return Files.exists(directory.resolve(RowOptions.NO_COMPACTIONS_FILE));
  }

  /** RocksDB refuses to open without one of its tables, but not without a blob file. */
  void requireFiles() throws RocksDBException {
    for (var file : liveFiles()) {
      // A compaction may have dropped it meanwhile.
      if (Files.notExists(file) && liveFiles().contains(file)) {
        throw RowFiles.damage(file + " is missing");
      }
    }
  }

  /** The live tables and blob files. */
  List<Path> tableFiles() {
    try {
      return liveFiles();
    } catch (RocksDBException failed) {
      throw new UncheckedIOException("cannot list the index's files", new IOException(failed));
    }
  }

  private List<Path> liveFiles() throws RocksDBException {
    return rocks.getLiveFiles(false).files.stream()
        .map(name -> Path.of(directory.toString(), name))
        .filter(RowFiles::holdsRows)
        .toList();
  }

  /**
   * Deletes the blob files that compactions have left unfinished when they failed or were stopped.
   * RocksDB keeps every blob file without a footer for good, with the old values in it.
   */
  void deleteAbandonedBlobFiles() throws IOException, RocksDBException {
    var files = Folders.list(directory);
    // In this order, a file that was being written is either still pending, or finished.
    long firstPending = rocks.getLongProperty("rocksdb.min-obsolete-sst-number-to-keep");
    var live = Set.copyOf(liveFiles());
    for (var file : files) {
      var name = BLOB_NAME.matcher(file.getFileName().toString());
      try {
        if (name.matches()
            && Long.compareUnsigned(Long.parseLong(name.group(1)), firstPending) < 0
            && !live.contains(file)
            && !BlobFile.hasFooter(file)) {
          Files.delete(file);
        }
      } catch (NoSuchFileException replaced) {
        // RocksDB has deleted it meanwhile.
      }
    }
  }

  /** Reads all tables and blob files, and compares them with their checksums. */
  void verify() throws RocksDBException {
    rocks.pauseBackgroundWork();
    try {
      for (var file : liveFiles()) {
        RowFiles.verify(file);
      }
    } finally {
      rocks.continueBackgroundWork();
    }
  }

  /**
   * Erases the earlier values of a kind of rows from the blob files, where they outlast the
   * compaction of that kind, which must come first. Rewriting the files would need as much room
   * again as the index has.
   */
  void eraseEarlierValues(byte kind) throws IOException, RocksDBException {
    rocks.pauseBackgroundWork();
    try {
      deleteAbandonedBlobFiles();
      for (var file : liveFiles()) {
        if (BlobFile.is(file)) {
          BlobFile.erase(file, kind, rocks::get);
        }
      }
    } finally {
      rocks.continueBackgroundWork();
    }
  }

  /** Rewrites the tables of a range without their deleted and replaced rows; null is no bound. */
  void compact(byte @Nullable [] from, byte @Nullable [] to) throws RocksDBException {
    if (!compacting) {
      throw RowFiles.damage("a compaction in " + directory + " has met damage");
    }
    flush();
    rocks.compactRange(rocks.getDefaultColumnFamily(), from, to, compaction);
  }

  /**
   * While this is set, {@link #compact} fails soon, which can otherwise take hours. Safe after the
   * close.
   */
  synchronized void cancelCompactions(boolean cancelled) {
    if (compaction.isOwningHandle()) {
      compaction.setCanceled(cancelled);
    }
  }

  /** Flushes the memtable, so that everything written is durable. */
  void flush() throws RocksDBException {
    try (var flush = new FlushOptions().setWaitForFlush(true)) {
      rocks.flush(flush);
    }
  }

  /** Fills a new folder with hard links to the tables and blob files. */
  void checkpoint(Path folder) throws RocksDBException {
    flush();
    try (var checkpoint = Checkpoint.create(rocks)) {
      try {
        checkpoint.createCheckpoint(folder.toString());
      } catch (RocksDBException failed) {
        if (!String.valueOf(failed.getMessage()).contains("OPTIONS-")) {
          throw failed;
        }
        // Only checkpoints read this file, and it can be written again from memory.
        setCompacting(compacting);
        checkpoint.createCheckpoint(folder.toString());
      }
    }
  }

  /** A checkpoint opens without its file OPTIONS, which must not keep it from being copied. */
  static void dropUnreadableOptions(Path checkpoint) throws IOException {
    try (var files = Files.newDirectoryStream(checkpoint, "OPTIONS-*")) {
      for (var file : files) {
        try {
          Files.readAllBytes(file);
        } catch (IOException unreadable) {
          Files.delete(file);
        }
      }
    }
  }

  @Override
  public synchronized void close() {
    deletedExtents.dropAll();
    rocks.close();
    compaction.close();
    options.close();
  }
}
