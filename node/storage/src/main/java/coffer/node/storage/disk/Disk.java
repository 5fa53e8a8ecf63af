package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.DatabaseState;
import coffer.node.storage.BlobId;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ReadTarget;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.Violations;
import coffer.node.storage.disk.DiskTask.Priority;
import coffer.node.storage.file.WriteMode;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blobs of one local disk, accessed through its {@link StorageActor}. Deletions are never
 * refused.
 */
public final class Disk implements LocalBlobs, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Disk.class);

  /** The order of {@link Catalogue#inDiskOrder}, which is the same on every disk. */
  public static final Comparator<BlobId> ORDER = StoredCatalogue::compareOnDisk;

  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(5);

  /** How long an opening waits for a recovery. A longer one goes on while the node serves. */
  private static final Duration RECOVERY_WAIT = Duration.ofSeconds(10);

  private final ChunkStore store;
  private final StorageClient storage;
  private final DiskTimes times = new DiskTimes();

  private final NavigableSet<BlobId> open = new ConcurrentSkipListSet<>(BlobId.BY_NAME);

  /** The times in the ids that were written since the store was opened. */
  private final LongAccumulator earliest = new LongAccumulator(Math::min, Long.MAX_VALUE);

  private final LongAccumulator latest = new LongAccumulator(Math::max, Long.MIN_VALUE);
  private final Worker maintenance;

  private Disk(ChunkStore store, StorageClient storage, Path folder, Workers workers) {
    this.store = store;
    this.storage = storage;
    maintenance = workers.every(MAINTENANCE_INTERVAL, "maintenance of " + folder, this::maintain);
    store.recovery().onChange(maintenance::wake);
    if (!store.isWritable()) {
      storage
          .ask(new DiskTask.Maintain())
          .toCompletableFuture()
          .handle((_, _) -> true)
          .completeOnTimeout(false, RECOVERY_WAIT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
  }

  private void maintain() {
    storage.ask(new DiskTask.Maintain()).toCompletableFuture().join();
  }

  /**
   * Opens the store in a folder and starts its actor. Blocks while RocksDB recovers.
   *
   * @throws ChunkStoreException when the store cannot even be opened for reading
   */
  public static Disk open(Path folder, Clock clock, ActorSystem<?> system, Workers workers) {
    return openAmong(1, folder, clock, DiskAccess.DIRECT, system, workers, new Violations());
  }

  /**
   * As {@link #open}, with the share of memory and threads that one of so many drives has.
   *
   * @param violations the node's record, which its status shows
   */
  public static Disk openAmong(
      int drives,
      Path folder,
      Clock clock,
      DiskAccess access,
      ActorSystem<?> system,
      Workers workers,
      Violations violations) {
    var store = ChunkStore.openAmong(drives, folder, clock, access, violations);
    try {
      return new Disk(store, new StorageClient(store, drives, system), folder, workers);
    } catch (IllegalStateException terminating) {
      store.close();
      throw new ChunkStoreException(Kind.CLOSED, "the node is stopping");
    }
  }

  /**
   * The name of a folder that a store lacks. A store recovers from the loss of single files, but a
   * whole folder is more likely unmounted or left out of a copy, and can still be put back.
   */
  public static Optional<String> missingFolder(Path store) {
    // The first is tried again because a salvage may be renaming its folder just now.
    if (Stream.of("db/CURRENT", "db/IDENTITY", DatabaseSalvage.SALVAGED, "db/CURRENT")
        .map(store::resolve)
        .noneMatch(Files::exists)) {
      return Optional.of(ChunkDatabase.FOLDER);
    }
    return Optional.of("journal").filter(name -> !Files.exists(store.resolve(name)));
  }

  /** Unpacks and loads the native library ahead of {@link #open}. */
  public static void loadLibrary() {
    RocksDB.loadLibrary();
  }

  /**
   * Renames a store that is too damaged to open to {@code <name>.damaged-<ms since 1970>}, for a
   * node whose data is replicated to others.
   *
   * @param failed why it did not open; thrown if it is anything else
   */
  public static void setAside(Path folder, Clock clock, ChunkStoreException failed) {
    if (failed.kind() != Kind.DAMAGED) {
      throw failed;
    }
    var aside = folder.resolveSibling(folder.getFileName() + ".damaged-" + clock.millis());
    LOG.error("{}; moved the folder to {}", Reason.of(failed), aside);
    try {
      Files.move(folder, aside);
      DurableFile.forceFolder(aside.toAbsolutePath().resolveSibling(""));
    } catch (IOException unmoved) {
      failed.addSuppressed(unmoved);
      throw failed;
    }
  }

  @Override
  public BlobWriter begin(String blobId, OptionalLong storedBytes) {
    return writer(store.begin(BlobId.parse(blobId), storedBytes, false));
  }

  @Override
  public BlobWriter receive(String blobId, OptionalLong storedBytes) {
    return writer(new IncomingBlob(store, store.begin(BlobId.parse(blobId), storedBytes, false)));
  }

  @Override
  public BlobWriter replace(String blobId, OptionalLong storedBytes) {
    var blob = store.begin(BlobId.parse(blobId), storedBytes, true);
    return new DiskWriter(new WriteStream(blob, Priority.BACKGROUND, open), storage, times.writes);
  }

  private BlobWriter writer(OpenBlob blob) {
    earliest.accumulate(blob.id().millis());
    latest.accumulate(blob.id().millis());
    return new DiskWriter(new WriteStream(blob, Priority.CLIENT, open), storage, times.writes);
  }

  @Override
  public String newBlobId(OptionalLong storedBytes) {
    return store.newBlobId(storedBytes).hex();
  }

  @Override
  public void requireRoom(long bytes) {
    store.requireRoom(bytes);
  }

  @Override
  public boolean isRoomScarce() {
    return store.isRoomScarce();
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk) {
    return timedRead(blobId, chunk, ChunkReading.UNVERIFIED);
  }

  @Override
  public CompletionStage<byte[]> read(String blobId, int chunk, ReadTarget into) {
    return timedRead(blobId, chunk, ChunkReading.into(into.array()));
  }

  private CompletionStage<byte[]> timedRead(String blobId, int chunk, ChunkReading how) {
    var read = new DiskTask.Read(BlobId.parse(blobId), chunk, how);
    return times.reads.timed(times.reads.begin(), System.nanoTime(), storage.ask(read));
  }

  @Override
  public CompletionStage<byte[]> readRange(String blobId, StoredRange range) {
    var read = new DiskTask.ReadRange(BlobId.parse(blobId), range);
    return times.reads.timed(times.reads.begin(), System.nanoTime(), storage.ask(read));
  }

  @Override
  public boolean readCached(String blobId, long from, byte[] into, int length) {
    var blob = BlobId.parse(blobId);
    return blob.lane() == BlobId.Lane.FILE && store.files().readCached(blob, from, into, length);
  }

  @Override
  public CompletionStage<byte[]> readVerified(String blobId, int chunk) {
    return timedRead(blobId, chunk, ChunkReading.VERIFIED);
  }

  @Override
  public CompletionStage<int[]> held(List<String> blobIds) {
    return storage.ask(new DiskTask.Held(parse(blobIds)));
  }

  @Override
  public CompletionStage<Void> delete(List<String> blobIds) {
    return storage.ask(new DiskTask.Delete(parse(blobIds), false)).thenAccept(_ -> {});
  }

  @Override
  public CompletionStage<Void> deleteAll(List<String> blobIds) {
    return storage.ask(new DiskTask.Delete(parse(blobIds), true)).thenAccept(_ -> {});
  }

  @Override
  public CompletionStage<List<HeldBlob>> pieces(List<String> blobIds) {
    var lookup = new DiskTask.Pieces(parse(blobIds));
    return times.lookups.begin().watch(storage.ask(lookup));
  }

  @Override
  public CompletionStage<ShardSums> sums(String shardId) {
    return storage.ask(new DiskTask.Sums(BlobId.parse(shardId)));
  }

  private static List<BlobId> parse(List<String> ids) {
    return ids.stream().map(BlobId::parse).toList();
  }

  @Override
  public Catalogue catalogue() {
    return store.catalogue();
  }

  @Override
  public boolean mayBeNew(String blobId) {
    long millis = LocalBlobs.millisOf(blobId);
    return millis >= earliest.get() && millis <= latest.get();
  }

  @Override
  public boolean isOpen(String blobId) {
    var id = BlobId.parse(blobId);
    var first = open.ceiling(id);
    return first != null && (first.equals(id) || first.blob().equals(id));
  }

  /**
   * Rewrites the journal and the tables that small blobs share, so that no file keeps the bytes of
   * a blob that was deleted before this call. Blocks.
   *
   * @return false if a table is damaged or in use, or the catalogue is still being built
   */
  public boolean eraseDeleted() {
    return store.eraseDeleted();
  }

  /** The damaged files that it keeps for a while. They may hold deleted blobs. Blocks. */
  public static List<Path> setAsideFiles(Path store) throws IOException {
    return Folders.list(store.resolve(SetAsideFiles.FOLDER));
  }

  /** Why it serves only reads, if so. It recovers by itself. Never blocks. */
  public Optional<String> fault() {
    return store.recovery().fault();
  }

  /** How often damage or a recovery may have changed which pieces it holds. Never blocks. */
  public long changes() {
    return store.recovery().changes();
  }

  /** Adds a listener for {@link #fault} and {@link #changes}. It must not block. */
  public void onChange(Runnable listener) {
    store.recovery().onChange(listener);
  }

  public DiskTimes times() {
    return times;
  }

  /** Whether any piece is being written. */
  public boolean isWriting() {
    return !open.isEmpty();
  }

  /** Whether new objects are refused for lack of room. */
  public boolean isFull() {
    return store.freeSpace().isFull();
  }

  /** Whether it {@link #isFull} for lack of inodes. */
  public boolean isOutOfInodes() {
    return store.freeSpace().isOutOfInodes();
  }

  /** The state of the database; fails when it is closed. */
  public DatabaseState state() {
    return store.use(database -> DatabaseState.of(database.rocks));
  }

  /** The way in which large blobs are written to this disk. */
  public WriteMode writeMode() {
    return store.writeMode();
  }

  /** Waits for work in progress, then closes the store; later calls fail with CLOSED. Blocks. */
  @Override
  public void close() {
    maintenance.stop();
    storage.stop();
    store.close();
  }
}
