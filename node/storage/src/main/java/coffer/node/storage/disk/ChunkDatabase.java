package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.runtime.machine.Machine;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.storage.catalogue.CatalogueRows;
import coffer.node.storage.journal.OpenMode;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksMemEnv;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RocksDB database of a chunk store with its native objects, closed in the order that RocksDB
 * needs. Must not be used after {@link #close}, which {@link ChunkStore} ensures.
 *
 * <p>Column families: {@code default} holds the rows of packed blobs, {@code gathered} their
 * chunks, {@code tables} large blobs. {@code blobs}, which earlier releases left empty, holds the
 * catalogue.
 */
final class ChunkDatabase implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkDatabase.class);
  private static final long MIB = 1L << 20;

  /** What a start replays at most: some 100,000 rows. */
  private static final long LOG_BYTES_MAX = 4 * MIB;

  private static final long SHARED_CACHE_BYTES_MIN = 2 * MIB;
  private static final int SHARED_TABLES_MIN = 32;

  /** The open databases that are one of several. */
  private static final AtomicInteger SHARING = new AtomicInteger();

  private static final String CATALOGUE = "blobs";

  /** The name of its folder in that of the store. */
  static final String FOLDER = "db";

  /** What the database is opened for. */
  private enum Purpose {
    USE,
    /** As {@link OpenMode#RECOVER}. */
    RECOVER,
    /** Writes nothing, and opens in spite of damaged tables. */
    READ,
    /** An empty database in memory, in place of one that cannot be read. */
    STAND_IN
  }

  final RocksDB rocks;
  final ColumnFamilyHandle rows;
  final ColumnFamilyHandle tables;
  final ColumnFamilyHandle gathered;

  /**
   * Used for all reads. Authentication would detect damage too, but RocksDB parses a block before
   * that, and a damaged one may crash the process unless its checksum was verified first.
   */
  final ReadOptions verified = new ReadOptions().setVerifyChecksums(true);

  final WriteOptions unsynced = new WriteOptions();
  final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
  final EnvOptions largeTables;
  final EnvOptions sharedTables = TableFiles.cached();
  final Options tableOptions;

  /** The number of drives that share the memory and the open files of one store. */
  final int drives;

  private final LRUCache cache;

  /**
   * A cache without capacity. RocksDB returns a block owned by a cache without copying it, but
   * copies one that no cache owns: with this, a GET of 1 MiB is a sixth faster.
   */
  private final LRUCache passing = new LRUCache(0);

  private final BloomFilter filter = new BloomFilter(10);
  private final ColumnFamilyDescriptor catalogueSettings;
  private ColumnFamilyHandle catalogueFamily;
  private CatalogueRows catalogue;
  private final DBOptions options;
  private final List<ColumnFamilyOptions> familyOptions = new ArrayList<>();

  private final @Nullable Env memory;

  /** Null unless it is the store's database, and open for writing. */
  private @Nullable LogSync log;

  private boolean hasAllWrites;

  private ChunkDatabase(Path folder, int drives, Purpose purpose) throws RocksDBException {
    boolean writes = purpose == Purpose.USE || purpose == Purpose.RECOVER;
    hasAllWrites = writes;
    this.drives = drives;
    var machine = Machine.here();
    long cacheBytes = Math.clamp(machine.memoryBytes() / 128, 16 * MIB, 1024 * MIB);
    cache = new LRUCache(Math.max(SHARED_CACHE_BYTES_MIN, cacheBytes / drives));
    largeTables = writes ? TableFiles.large(folder.resolveSibling("pending")) : TableFiles.cached();
    options =
        new DBOptions()
            .setCreateIfMissing(purpose != Purpose.READ)
            .setCreateMissingColumnFamilies(true)
            .setParanoidChecks(writes)
            .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
            .setAvoidFlushDuringRecovery(purpose != Purpose.RECOVER)
            .setAvoidFlushDuringShutdown(true)
            .setBytesPerSync(MIB)
            .setWalBytesPerSync(MIB)
            .setMaxTotalWalSize(Math.max(MIB, LOG_BYTES_MAX / drives))
            .setSkipStatsUpdateOnDbOpen(true)
            .setMaxBackgroundJobs(drives == 1 ? machine.backgroundJobs() : 2)
            .setMaxOpenFiles(Math.max(SHARED_TABLES_MIN, machine.openChunkTables() / drives))
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setKeepLogFileNum(4)
            .setMaxLogFileSize(4 * MIB);
    memory = purpose == Purpose.STAND_IN ? new RocksMemEnv(Env.getDefault()) : null;
    if (memory != null) {
      options.setEnv(memory);
    }
    var families =
        List.of(
            family("default", options(cachedInParts())),
            family(CATALOGUE, catalogueOptions()),
            family("tables", ingestedOptions()),
            family("gathered", ingestedOptions()));
    catalogueSettings = family(CATALOGUE, catalogueOptions());
    tableOptions = new Options(options, familyOptions.get(2));
    var handles = new ArrayList<ColumnFamilyHandle>();
    try {
      rocks =
          purpose == Purpose.READ
              ? RocksDB.openReadOnly(options, folder.toString(), families, handles)
              : RocksDB.open(options, folder.toString(), families, handles);
    } catch (RocksDBException failed) {
      closeSettings();
      throw failed;
    }
    if (drives > 1) {
      addBackgroundThreads(machine.backgroundJobs() + SHARING.incrementAndGet());
    }
    rows = handles.get(0);
    catalogueFamily = handles.get(1);
    tables = handles.get(2);
    gathered = handles.get(3);
    try {
      catalogue = new CatalogueRows(rocks, catalogueFamily, unsynced);
      if (writes && catalogue.isDamaged()) {
        discardCatalogue();
      }
    } catch (RocksDBException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /**
   * All databases of a process share RocksDB's threads. A drive runs one flush and one compaction
   * at a time, so with two threads for each, drives that hang take none from the index.
   */
  private static void addBackgroundThreads(int count) {
    for (var pool : List.of(Priority.HIGH, Priority.LOW)) {
      Env.getDefault().incBackgroundThreadsIfNeeded(count, pool);
    }
  }

  /**
   * Opens the database of a store, and creates it if there is none. Damage fails an opening for
   * writes, before RocksDB can make it worse. An opening for reads succeeds with whatever is
   * readable.
   *
   * @param store the folder that contains {@code db} and {@code pending}
   */
  static ChunkDatabase open(Path store, int drives, OpenMode mode)
      throws IOException, RocksDBException {
    RocksDB.loadLibrary();
    var folder = store.resolve(FOLDER);
    var check = LogLengths.check(folder);
    if (mode == OpenMode.READ) {
      return openToRead(folder, drives, check);
    }
    requireWholeLogs(folder, drives, check);
    if (mode == OpenMode.WRITE) {
      syncLogs(folder);
    }
    var db =
        new ChunkDatabase(folder, drives, mode == OpenMode.WRITE ? Purpose.USE : Purpose.RECOVER);
    try {
      db.log = new LogSync(store, db, check);
      db.log.opened();
      return db;
    } catch (IOException | RocksDBException | RuntimeException failed) {
      db.close();
      throw failed;
    }
  }

  /**
   * Creates a database beside that of a store. Its writes are durable only once they are flushed.
   */
  static ChunkDatabase create(Path folder, int drives) throws IOException, RocksDBException {
    DurableFile.createFolders(folder);
    return new ChunkDatabase(folder, drives, Purpose.USE);
  }

  private static void requireWholeLogs(Path folder, int drives, LogLengths.Check check)
      throws RocksDBException {
    if (!check.manifestIsWhole()) {
      throw RowFiles.damage("the manifest of the database is missing or damaged");
    }
    if (check.lastDamagedLog() >= 0) {
      try (var db = new ChunkDatabase(folder, drives, Purpose.READ)) {
        if (check.lastDamagedLog() >= db.firstNeededLog()) {
          throw RowFiles.damage("a write-ahead log of the database is missing or damaged");
        }
      }
    }
  }

  private static ChunkDatabase openToRead(Path folder, int drives, LogLengths.Check check)
      throws RocksDBException {
    if (check.manifestIsWhole()) {
      try {
        var db = new ChunkDatabase(folder, drives, Purpose.READ);
        db.hasAllWrites = check.lastDamagedLog() < db.firstNeededLog();
        return db;
      } catch (RocksDBException failed) {
        LOG.warn("cannot read the database in {}: {}", folder, Reason.of(failed));
      }
    }
    return new ChunkDatabase(folder, drives, Purpose.STAND_IN);
  }

  /** If false, the lack of a row or table proves nothing, and a row may be out of date. */
  boolean hasAllWrites() {
    return hasAllWrites;
  }

  /** The number of the oldest write-ahead log whose content is not yet in tables. */
  long firstNeededLog() throws RocksDBException {
    return rocks.getLongProperty("rocksdb.min-log-number-to-keep");
  }

  /** Makes the rows durable; call before the data that they replace is deleted. */
  void sync() throws IOException, RocksDBException {
    Objects.requireNonNull(log, "the database is not open for writing").sync();
  }

  /** As {@link LogSync#hasSynced}. */
  boolean hasSynced(long sequence) {
    return log != null && log.hasSynced(sequence);
  }

  /** As {@link #sync}, but costs nothing if nothing was written. */
  void syncIfWritten() throws IOException, RocksDBException {
    if (log != null && log.hasUnsyncedWrites()) {
      log.sync();
    }
  }

  CatalogueRows catalogue() {
    return catalogue;
  }

  ColumnFamilyHandle catalogueFamily() {
    return catalogueFamily;
  }

  /** Replaces the catalogue by an empty one. Nothing else may use the database meanwhile. */
  void discardCatalogue() throws RocksDBException {
    rocks.dropColumnFamily(catalogueFamily);
    var dropped = catalogueFamily;
    catalogueFamily = rocks.createColumnFamily(catalogueSettings);
    dropped.close();
    catalogue = new CatalogueRows(rocks, catalogueFamily, unsynced);
  }

  /** Whether a file in the database's folder is a table of this column family. */
  boolean hasTable(ColumnFamilyHandle family, Path table) {
    return filesOf(family).anyMatch(file -> file.fileName().equals("/" + table.getFileName()));
  }

  /** The table files of a column family. Needs memory for each. */
  Stream<SstFileMetaData> filesOf(ColumnFamilyHandle family) {
    return rocks.getColumnFamilyMetaData(family).levels().stream()
        .flatMap(level -> level.files().stream());
  }

  /**
   * Throws the error after which RocksDB refuses all writes, if there is one: a failed write, or
   * damage that a compaction has met. Does not touch the disk.
   */
  void requireRunning() throws RocksDBException {
    try (var nothing = new WriteBatch()) {
      rocks.write(unlogged, nothing);
    }
  }

  /**
   * Syncs the write-ahead logs before RocksDB opens them. RocksDB replays them into memory and
   * starts a new log, but never syncs the old ones: unsynced records would become a gap after the
   * next power cut, and everything after a gap is dropped.
   */
  private static void syncLogs(Path folder) throws IOException {
    try (var logs = Files.newDirectoryStream(folder, "*.log")) {
      for (var log : logs) {
        DurableFile.force(log);
      }
    }
    DurableFile.forceFolder(folder);
  }

  private ColumnFamilyDescriptor family(String name, ColumnFamilyOptions settings) {
    familyOptions.add(settings);
    return new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8), settings);
  }

  private static ColumnFamilyOptions options(BlockBasedTableConfig tables) {
    return new ColumnFamilyOptions()
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setWriteBufferSize(8 * MIB)
        .setTableFormatConfig(tables);
  }

  /** Indexes and filters take no memory beside the cache, and are read a block at a time. */
  private BlockBasedTableConfig cachedInParts() {
    return new BlockBasedTableConfig()
        .setBlockCache(cache)
        .setCacheIndexAndFilterBlocks(true)
        .setIndexType(IndexType.kTwoLevelIndexSearch);
  }

  /** Each flush spans all partitions, and is merged with the whole first level: keep that small. */
  private ColumnFamilyOptions catalogueOptions() {
    return options(cachedInParts().setFilterPolicy(filter).setPartitionFilters(true))
        .setMaxBytesForLevelBase(16 * MIB)
        .setTargetFileSizeBase(16 * MIB);
  }

  /**
   * Files never overlap, so there is nothing to compact. The index of each open file is in memory,
   * with the common beginnings of its keys left out.
   */
  private ColumnFamilyOptions ingestedOptions() {
    return options(
            new BlockBasedTableConfig().setBlockCache(passing).setIndexBlockRestartInterval(16))
        .setDisableAutoCompactions(true);
  }

  /**
   * Ingests sorted table files into a column family; they, their folder and the manifest are
   * synced.
   */
  void ingest(ColumnFamilyHandle family, List<Path> files) throws RocksDBException {
    try (var how = new IngestExternalFileOptions()) {
      how.setMoveFiles(true);
      how.setSnapshotConsistency(false);
      rocks.ingestExternalFile(family, files.stream().map(Path::toString).toList(), how);
    }
  }

  /** Adds a file with one key to the last level, without reading the files beside it. */
  void putInOwnFile(ColumnFamilyHandle family, byte[] key) throws RocksDBException {
    try (var flush = new FlushOptions();
        var how = new CompactionOptions().setCompression(CompressionType.NO_COMPRESSION)) {
      rocks.flush(flush, family);
      rocks.put(family, key, new byte[0]);
      rocks.flush(flush, family);
      var flushed =
          filesOf(family)
              .filter(file -> Arrays.equals(file.smallestKey(), key))
              .map(SstFileMetaData::fileName)
              .toList();
      rocks.compactFiles(how, family, flushed, rocks.numberLevels(family) - 1, 0, null);
    }
  }

  private void closeSettings() {
    verified.close();
    unsynced.close();
    unlogged.close();
    tableOptions.close();
    largeTables.close();
    sharedTables.close();
    familyOptions.forEach(ColumnFamilyOptions::close);
    options.close();
    filter.close();
    cache.close();
    passing.close();
    if (memory != null) {
      memory.close();
    }
  }

  @Override
  public void close() {
    gathered.close();
    tables.close();
    catalogueFamily.close();
    rows.close();
    rocks.close();
    closeSettings();
    if (drives > 1) {
      SHARING.decrementAndGet();
    }
    try {
      if (log != null) {
        log.close();
      }
    } catch (IOException failed) {
      LOG.warn("cannot save the watermark of a chunk store: {}", Reason.of(failed));
    }
  }
}
