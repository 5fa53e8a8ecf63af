package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.runtime.Count;
import coffer.node.runtime.Folders;
import coffer.node.runtime.mark.Watermark;
import coffer.node.storage.Violations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a new database from the files of a damaged one. Only the tables of chunks are original
 * data. The new database takes them over as hard links, so only a damaged table is copied. {@link
 * RowSalvage} restores the rows, and the store's next audit builds the catalogue.
 *
 * <p>The old database stays unchanged, and can be read, until {@code db.partial} is complete and
 * renamed to {@code db.salvaged}. After a crash before that the salvage starts over, and after a
 * later one {@link #install} is repeated.
 */
final class DatabaseSalvage {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseSalvage.class);

  static final String SALVAGED = "db.salvaged";
  private static final String PARTIAL = "db.partial";
  private static final String REPLACED = "db.replaced";
  private static final int TABLES_PER_INGEST = 512;

  private final Path store;
  private final ChunkDatabase target;
  private final SetAsideFiles setAside;
  private final Runnable checkCancelled;

  /** The numbers of the packed tables, and the first keys of the others, that were taken over. */
  private final Set<ByteBuffer> adopted = new HashSet<>();

  /** The numbers of the packed tables that may have lost chunks. */
  private final Set<Long> rewritten = new HashSet<>();

  private DatabaseSalvage(
      Path store, ChunkDatabase target, SetAsideFiles setAside, Runnable checkCancelled) {
    this.store = store;
    this.target = target;
    this.setAside = setAside;
    this.checkCancelled = checkCancelled;
  }

  /**
   * Builds the new database. Blocks.
   *
   * @param damaged the store's database, opened for reading
   * @param checkCancelled is called between steps, and throws to end the work
   */
  static void run(
      Path store,
      ChunkDatabase damaged,
      SetAsideFiles setAside,
      Violations violations,
      Runnable checkCancelled)
      throws IOException, RocksDBException {
    boolean rowsAreCurrent;
    try (var watermark = Watermark.open(store.resolve(LogSync.WATERMARK))) {
      rowsAreCurrent =
          damaged.hasAllWrites() && damaged.rocks.getLatestSequenceNumber() >= watermark.sequence();
    }
    Folders.delete(store.resolve(PARTIAL));
    try (var target = ChunkDatabase.create(store.resolve(PARTIAL), damaged.drives)) {
      var salvage = new DatabaseSalvage(store, target, setAside, checkCancelled);
      salvage.adoptTables();
      var oldRows = Optional.of(damaged).filter(_ -> rowsAreCurrent);
      new RowSalvage(target, salvage.rewritten, setAside, checkCancelled).restore(oldRows);
      var check = new SalvageCheck(target, setAside, violations, checkCancelled);
      check.requireTables(store.resolve(ChunkDatabase.FOLDER));
      check.requireRows(oldRows);
    }
    rename(store, PARTIAL, SALVAGED);
  }

  /** Puts a finished salvage in place, and deletes an unfinished one. No database may be open. */
  static void install(Path store) throws IOException {
    if (Files.exists(store.resolve(SALVAGED))) {
      // The new database counts its writes from zero.
      Files.deleteIfExists(store.resolve(LogSync.WATERMARK));
      if (Files.exists(store.resolve(ChunkDatabase.FOLDER))) {
        Folders.delete(store.resolve(REPLACED));
        rename(store, ChunkDatabase.FOLDER, REPLACED);
      }
      rename(store, SALVAGED, ChunkDatabase.FOLDER);
    }
    Folders.delete(store.resolve(REPLACED));
    Folders.delete(store.resolve(PARTIAL));
  }

  private static void rename(Path store, String from, String to) throws IOException {
    Files.move(store.resolve(from), store.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    DurableFile.forceFolder(store);
  }

  /** A crash can leave a table beside the one that has replaced it, so the newest come first. */
  private void adoptTables() throws IOException, RocksDBException {
    List<Path> tables;
    // A folder that cannot be listed must fail the salvage, and not pass for an empty one.
    try (var files = Files.list(store.resolve(ChunkDatabase.FOLDER))) {
      tables =
          files
              .filter(file -> file.toString().endsWith(".sst"))
              .sorted(
                  Comparator.<Path>comparingInt(file -> file.toString().length())
                      .thenComparing(Comparator.naturalOrder())
                      .reversed())
              .toList();
    }
    for (var batch : tables.stream().gather(Gatherers.windowFixed(TABLES_PER_INGEST)).toList()) {
      adopt(batch);
    }
  }

  private void adopt(List<Path> tables) throws IOException, RocksDBException {
    var byFamily = new HashMap<ColumnFamilyHandle, List<Path>>();
    for (var table : tables) {
      checkCancelled.run();
      var staged = store.resolve(PARTIAL).resolve("staged-" + table.getFileName());
      var intactKey = ChunkTable.firstKey(table);
      var key = intactKey.isPresent() ? intactKey.get() : copyRemains(table, staged);
      var content = ChunkTable.Content.of(key);
      boolean packed = content == ChunkTable.Content.PACKED_CHUNKS;
      if (content == ChunkTable.Content.NO_CHUNKS
          || !adopted.add(ByteBuffer.wrap(key, 0, packed ? Long.BYTES : key.length))) {
        Files.deleteIfExists(staged);
        continue;
      }
      if (intactKey.isPresent()) {
        Folders.link(staged, table);
      } else if (packed) {
        rewritten.add(ChunkLayout.tableOf(key));
      }
      byFamily
          .computeIfAbsent(packed ? target.gathered : target.tables, _ -> new ArrayList<>())
          .add(staged);
    }
    for (var family : byFamily.entrySet()) {
      target.ingest(family.getKey(), family.getValue());
    }
  }

  /**
   * Writes the intact chunks to a new table. Returns its first key, or no bytes if there are none.
   */
  private byte[] copyRemains(Path table, Path copy) throws IOException, RocksDBException {
    setAside.add(table);
    var keys = new ArrayList<byte[]>();
    try (var writer = new SstFileWriter(target.sharedTables, target.tableOptions)) {
      writer.open(copy.toString());
      ChunkTable.visitRemains(
          table,
          (key, value) -> {
            writer.put(key, value);
            keys.add(key);
          });
      LOG.warn(
          "{} is damaged and was set aside, after saving {}",
          table,
          Count.of(keys.size(), "chunk"));
      if (keys.isEmpty()) {
        return new byte[0];
      }
      writer.finish();
      return keys.getFirst();
    }
  }
}
