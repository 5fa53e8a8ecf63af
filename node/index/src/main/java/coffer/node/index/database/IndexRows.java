package coffer.node.index.database;

import coffer.durable.DurableFile;
import coffer.node.index.conversion.ConversionProgress;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.LoggedEntries;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.PositionCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.runtime.Waiter;
import coffer.node.runtime.rocksdb.DatabaseState;
import coffer.stage.Reason;
import coffer.worker.Worker;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB database of one group's rows, the state machine of its Raft log. RocksDB's
 * write-ahead log is off, since the Raft log serves as one: after a crash the database is at its
 * last flush, with rows and applied position consistent, and the log is replayed from there. All
 * rows are in one column family, so that a flush is atomic.
 */
public final class IndexRows implements LogApplier, AutoCloseable {
  private static final long OWN_CACHE_BYTES = 8 << 20;

  static {
    RocksDB.loadLibrary();
  }

  private final WriteOptions write = new WriteOptions().setDisableWAL(true);

  private final Path directory;
  private final Optional<RowCache> ownCache;
  private final SharedDatabase database;
  private final RowGuard guard;
  private final RowHealth health = new RowHealth();
  private final EntryGuard entryGuard = new EntryGuard();
  private final RowWrites writes;
  private final ConfigurationRows configuration = new ConfigurationRows();
  private final BucketCounters counters;
  private final BlobListWriter list;
  private final GroupBlobs blobs;
  private final EntryWriter entries;
  private final RowReads reads;
  private final RowInstallation streams;
  private final StoppedCompactions compactions;
  private final VitalRows vitalRows;
  private final RowConversion conversion;

  private final List<Consumer<RowChanges>> listeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> reloads = new CopyOnWriteArrayList<>();
  private final List<Runnable> conversions = new CopyOnWriteArrayList<>();
  private volatile LogPosition applied;
  private volatile LogPosition durable;
  private volatile LoggedEntries log = LoggedEntries.NONE;

  /** Opens the rows with a small cache of their own and without authentication. */
  public IndexRows(Path directory) {
    this(directory, new RowCache(OWN_CACHE_BYTES), true, RowGuard.none());
  }

  /**
   * @param directory created if missing
   * @param cache not closed with the rows
   * @param guard of this group's rows alone
   * @throws UncheckedIOException when the database cannot be opened
   * @throws DamagedLogException when it is too damaged to be opened; treated like a damaged log,
   *     since the entries to rebuild it may have been purged
   */
  public IndexRows(Path directory, RowCache cache, RowGuard guard) {
    this(directory, cache, false, guard);
  }

  private IndexRows(Path directory, RowCache cache, boolean ownsCache, RowGuard guard) {
    this.directory = directory;
    this.guard = guard;
    streams = new RowInstallation(guard);
    conversion = new RowConversion(guard, write);
    counters = new BucketCounters(guard, write);
    list = new BlobListWriter(guard, write, health);
    ownCache = ownsCache ? Optional.of(cache) : Optional.empty();
    try {
      DurableFile.createFolders(directory);
      database = new SharedDatabase(directory, cache.blocks);
      durable = opened();
    } catch (RocksDBException | CorruptRowException e) {
      if (RowDamage.in(e)) {
        throw new DamagedLogException("the index in " + directory + " is damaged: " + Reason.of(e));
      }
      throw new UncheckedIOException("cannot open the index in " + directory, new IOException(e));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open the index in " + directory, e);
    }
    applied = durable;
    var hashes = new AppliedHashes(database, guard, health);
    entries = new EntryWriter(write, guard, configuration, counters, list, hashes);
    writes = new RowWrites(database, health);
    blobs = new GroupBlobs(database, writes, list, guard, health, this::persist);
    reads = new RowReads(database, cache.turn, configuration, counters, health, guard);
    compactions = new StoppedCompactions(database, directory, health, new LoggedMemtable());
    vitalRows = new VitalRows(directory, guard, writes, () -> applied.index());
  }

  /** Reads the applied position; closes the database when that fails. */
  private LogPosition opened() throws RocksDBException {
    try (var use = database.use()) {
      RowInstallation.dropHalf(use.rocks(), write);
      conversion.load(use.rocks());
      var position = storedPosition(use.rocks());
      counters.load(use.rocks(), position);
      list.load(use.rocks(), position);
      entryGuard.load(use.rocks(), guard, position.index());
      return position;
    } catch (RocksDBException | CorruptRowException unread) {
      database.close();
      throw unread;
    }
  }

  private LogPosition storedPosition(RocksDB rocks) throws RocksDBException {
    return PositionCodec.decode(guard.value(RowKeys.meta(), rocks.get(RowKeys.meta())));
  }

  @Override
  public void attach(LoggedEntries files) {
    log =
        (after, last, visitor) ->
            files.forEach(after, last, entryGuard.decrypting(after, !guard.binds(), visitor));
  }

  /** The encryption of the group's log entries. */
  public EntryGuard entryGuard() {
    return entryGuard;
  }

  /** The second copy of the rows of keys, identities and buckets. */
  public VitalRows vitalRows() {
    return vitalRows;
  }

  /** The folder of the database. */
  public Path directory() {
    return directory;
  }

  /** The state of damage and repair of these rows. */
  public RowHealth health() {
    return health;
  }

  /** The objects and bytes of each bucket. */
  public BucketCounters counters() {
    return counters;
  }

  public AppliedHashes hashes() {
    return entries.hashes();
  }

  /** The blobs by partition. */
  public GroupBlobs blobs() {
    return blobs;
  }

  /** As {@link #encryptNext}: counts the next objects that an older release wrote. */
  public boolean countNext() {
    return writes.maintain(
        "cannot count the objects of buckets",
        rocks -> counters.uploads().countNext(rocks) || counters.countNext(rocks, applied));
  }

  /**
   * Registers a listener for all changes applied from now on, in order, called once they are
   * readable.
   */
  public void onApply(Consumer<RowChanges> listener) {
    listeners.add(listener);
  }

  /**
   * Registers a callback for the replacement of all rows by a snapshot; call before the log starts.
   */
  public void onReload(Runnable listener) {
    reloads.add(listener);
  }

  @Override
  public LogPosition durable() {
    return durable;
  }

  @Override
  public LogPosition applied() {
    return applied;
  }

  /**
   * Encrypts and links log entries from now on; for a standalone node.
   *
   * @param demanded whether entries already in the log must be linked
   */
  public void chain(EntryCipher keys, boolean demanded) {
    entryGuard.alone(keys, demanded);
    hashes().turnOff();
  }

  /** Marks the end of the replay: later entries do not come from the disk. */
  public void replayed() {
    entryGuard.replayed();
    copyVitalRowsWhile(() -> true);
  }

  /** Starts to keep {@link VitalRows}, once the log is open. The test must not block. */
  public void copyVitalRowsWhile(BooleanSupplier onlyReplica) {
    vitalRows.start(log, onlyReplica);
  }

  /** Encodes the log entry for the changes; for callers that propose one at a time. */
  public byte[] entry(RowChanges changes) {
    return entryGuard.encode(changes, applied.index());
  }

  @Override
  public void apply(LogPosition at, byte[] entry) {
    if (entry.length == 0) {
      return;
    }
    var changes = entryGuard.decode(entry, at.index(), applied.index());
    if (entryGuard.isPlain(entry) && conversion().stage() == ConversionProgress.Stage.DONE) {
      // A new replica in the cluster of an earlier release has such entries in its own log.
      reach(ConversionProgress.Stage.ERASING, conversion());
      conversions.forEach(Runnable::run);
    }
    while (!write(at, changes)) {
      // Wait for the replacement of the rows, which may already include the entry.
      health.awaitWhole();
    }
    listeners.forEach(listener -> listener.accept(changes));
  }

  /** False when the rows are damaged and about to be replaced. */
  private boolean write(LogPosition at, RowChanges changes) {
    try {
      return compactions.despiteDamage(() -> writes.alone(rocks -> write(rocks, at, changes)));
    } catch (RocksDBException e) {
      if (health.found(e)) {
        return false;
      }
      throw failed("cannot write the index", e);
    }
  }

  private boolean write(RocksDB rocks, LogPosition at, RowChanges changes) throws RocksDBException {
    if (health.frozen()) {
      return false;
    }
    if (at.index() > applied.index()) {
      database.deletedExtents().keepBefore(changes);
      entries.write(rocks, applied.index(), at, changes);
      entryGuard.applied(at.index(), changes);
      applied = at;
      vitalRows.applied(changes);
    }
    return true;
  }

  /**
   * Encrypts the next rows of an older release, concurrently with all other use.
   *
   * @return false when all rows are encrypted, durably, and rows without a code are refused
   * @throws UncheckedIOException when they cannot be read or written
   */
  public boolean encryptNext() {
    if (conversion().stage() != ConversionProgress.Stage.ENCRYPTING && !guard.binds()) {
      return false;
    }
    if (writes.maintain("cannot encrypt the rows of an older release", conversion::encryptNext)) {
      return true;
    }
    vitalRows.invalidate();
    persist();
    guard.refuseUnbound();
    conversions.forEach(Runnable::run);
    return false;
  }

  /** How far the rows of older releases are. Never blocks. */
  public ConversionProgress conversion() {
    return conversion.progress();
  }

  /** Registers a callback for when the {@link #conversion} may have new work; it must not block. */
  public void onConversion(Runnable listener) {
    conversions.add(listener);
  }

  /**
   * Records durably that no file of the node has rows of this group in the clear. Blocks.
   *
   * @param before as it was when the erasure began; nothing is recorded if it has changed since
   */
  public void plaintextErased(ConversionProgress before) {
    reach(ConversionProgress.Stage.DONE, before);
    persist();
  }

  @SuppressWarnings("ReferenceEquality") // other rows may have come with an equal progress
  private void reach(ConversionProgress.Stage stage, ConversionProgress before) {
    writes.maintain(
        "cannot write the index",
        rocks -> {
          if (conversion() == before) {
            conversion.set(rocks, stage);
          }
          return true;
        });
  }

  /** Synchronized, so that an earlier flush does not reset the position of a later one. */
  @Override
  public synchronized LogPosition persist() {
    try {
      var flushed = applied;
      despiteDamage(RowDatabase::flush);
      vitalRows.flush();
      durable = flushed;
      return flushed;
    } catch (RocksDBException e) {
      if (health.found(e)) {
        return durable;
      }
      throw failed("cannot flush the index", e);
    }
  }

  /**
   * Fills a new folder with hard links to the tables, as of one log entry; {@link SavedRows} reads
   * it. The caller deletes it.
   */
  public void checkpoint(Path folder) throws IOException {
    try {
      despiteDamage(open -> open.checkpoint(folder));
      RowDatabase.dropUnreadableOptions(folder);
    } catch (RocksDBException e) {
      throw new IOException("cannot save the index in " + folder + ": " + Reason.of(e), e);
    }
  }

  private interface Operation {
    void on(RowDatabase database) throws RocksDBException;
  }

  private void despiteDamage(Operation operation) throws RocksDBException {
    compactions.despiteDamage(
        () -> {
          try (var use = database.use()) {
            operation.on(use.database());
            return true;
          }
        });
  }

  /** Why the rows take no more writes and are not about to be replaced, if so. Blocks briefly. */
  public Optional<Exception> writeFailure() {
    try {
      if (!health.damaged()) {
        compactions.check();
      }
      return Optional.empty();
    } catch (RocksDBException e) {
      return health.damaged() ? Optional.empty() : Optional.of(e);
    }
  }

  /** Whether a file is known to be damaged, even if every row can be read. Never blocks. */
  public boolean hasDamagedFile() {
    return !database.isCompacting() || health.hasDamagedFile();
  }

  /** Reads the list of the database's files, and reports it if it is damaged. Blocks. */
  public void verifyManifest() throws IOException {
    try (var use = database.use()) {
      use.database().verifyManifest();
      health.foundIntact(directory);
    } catch (RocksDBException e) {
      health.foundIn(directory, e);
      throw new IOException(Reason.of(e), e);
    }
  }

  /**
   * Writes a consistent snapshot with its position, for a replica that lags too far behind. Blocks;
   * {@link #apply} continues meanwhile.
   */
  public void writeSnapshot(OutputStream to) throws IOException {
    try (var use = database.use()) {
      RowSnapshot.write(use.rocks(), guard, to);
    } catch (RuntimeException e) {
      health.found(e);
      throw e;
    }
  }

  @Override
  public LogPosition installSnapshot(InputStream from) throws IOException {
    return replace(from);
  }

  /**
   * Replaces damaged rows by those of another replica; entries may be applied meanwhile.
   *
   * @throws IOException when the snapshot is truncated, damaged, or older than the applied position
   *     here; nothing has changed then
   */
  public LogPosition replace(InputStream from) throws IOException {
    return streams.install(from, this);
  }

  /**
   * Replaces all rows by a closed database on the same file system, atomically under a crash.
   *
   * @param at its position; nothing changes if later entries were applied here
   */
  public void adopt(Path staged, LogPosition at) throws IOException {
    try (var use = database.useAlone()) {
      if (at.index() < applied.index()) {
        throw new IOException("the snapshot is older than the applied entries");
      }
      vitalRows.invalidate();
      database.replaceBy(staged, health::leftClosed);
      configuration.changing();
      configuration.changed(use.rocks().getLatestSequenceNumber());
      counters.replace();
      boolean hadPlaintext = conversion().stage() != ConversionProgress.Stage.DONE;
      durable = opened();
      if (hadPlaintext && conversion().stage() == ConversionProgress.Stage.DONE) {
        // The log and the checkpoints of this node have not been replaced.
        conversion.set(use.rocks(), ConversionProgress.Stage.ERASING);
        use.database().flush();
      }
      applied = durable;
      health.whole();
    } catch (RocksDBException e) {
      throw failed("cannot install a snapshot of the index", e);
    }
    reloads.forEach(Runnable::run);
    conversions.forEach(Runnable::run);
  }

  /** The state of the database; empty while all rows are being replaced. */
  public Optional<DatabaseState> state() {
    try {
      return database.state();
    } catch (RocksDBException e) {
      throw failed("cannot ask the index for its state", e);
    }
  }

  /** Turns the collection of garbage in RocksDB's blob files on or off; for a worker. */
  public void reviewGarbage() {
    Worker.survive(database::reviewGarbage);
  }

  /** Does one run of {@link SpaceReclaim}. Blocks. */
  void reclaimSpace() {
    boolean rewritten;
    try (var use = database.use()) {
      rewritten = new SpaceReclaim(use.database(), directory.toFile()::getUsableSpace).run();
    } catch (RocksDBException e) {
      health.found(e);
      throw failed("cannot compact the index", e);
    }
    if (rewritten) {
      // Mirrors take the smaller tables when the durable position advances.
      persist();
    }
  }

  /** Begins an erasure of deleted values from the present files. */
  public TableErasure erasure(Waiter waiter) {
    return new TableErasure(database, directory, health, waiter);
  }

  /** The live SST files. */
  List<Path> tableFiles() {
    try (var use = database.use()) {
      return use.database().tableFiles();
    }
  }

  /** Calls {@code reader} with a snapshot of the rows, valid only until it returns. */
  public <R> R read(Function<IndexView, R> reader) {
    return reads.read(reader, Optional.empty());
  }

  /**
   * As {@link #read(Function)}, with the rows as they were before a paged object was deleted. Empty
   * if they are no longer kept.
   *
   * @param group the key prefix of the object's extents
   */
  public <R> Optional<R> readDeleted(byte[] group, Function<IndexView, R> reader) {
    return reads.readDeleted(group, reader);
  }

  /** As {@link #read(Function)}, for the decision of the next log entry. */
  public <R> R decide(Function<IndexView, R> decision) {
    return counters.deciding(objects -> read(view -> decision.apply(objects.over(view))));
  }

  /**
   * Continues a read for which {@link #readHere} returned empty.
   *
   * @param found the rows that it had found
   */
  public <R> R read(Function<IndexView, R> reader, PartialRead found) {
    return reads.read(reader, Optional.of(found));
  }

  /**
   * As {@link #read}, for threads that should not block on the disk: empty when a row that {@code
   * reader} needs is not in memory, or all rows are being replaced.
   *
   * @param fromDisk whether this thread may read from disk if no other such thread does
   */
  public <R> Optional<R> readHere(
      Function<IndexView, R> reader, PartialRead found, boolean fromDisk) {
    return reads.readHere(reader, found, fromDisk);
  }

  @Override
  public void close() {
    database.close();
    ownCache.ifPresent(RowCache::close);
    write.close();
  }

  private final class LoggedMemtable implements StoppedCompactions.Memtable {
    @Override
    public void requireLogged() throws IOException {
      log.forEach(durable.index(), applied.index(), (_, _) -> {});
    }

    @Override
    public void refill(RocksDB rocks) throws IOException, RocksDBException {
      var flushed = flushedPosition(rocks);
      conversion.load(rocks);
      conversions.forEach(Runnable::run);
      counters.load(rocks, flushed);
      list.load(rocks, flushed);
      entries.replay(rocks, log, flushed.index(), applied.index());
      configuration.changing();
      configuration.changed(rocks.getLatestSequenceNumber());
      list.resumeBuild();
    }

    /** RocksDB may have flushed more by itself, but applying an entry twice does no harm. */
    private LogPosition flushedPosition(RocksDB rocks) {
      try {
        return storedPosition(rocks);
      } catch (RocksDBException damaged) {
        return durable;
      }
    }
  }

  private static UncheckedIOException failed(String message, RocksDBException cause) {
    return new UncheckedIOException(message, new IOException(cause));
  }
}
