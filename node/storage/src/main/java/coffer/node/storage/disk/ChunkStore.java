package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.DiskErrors;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Violations;
import coffer.node.storage.file.BlobFiles;
import coffer.node.storage.file.NewBlobFile;
import coffer.node.storage.file.WriteMode;
import coffer.node.storage.file.WriteTrial;
import coffer.node.storage.journal.OpenMode;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.EnvOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunk store of one disk. Blocks; {@link StorageActor} schedules its calls. Safe for use by
 * several threads, with one at a time for each blob that is being written. Calls after {@link
 * #close} fail with {@link Kind#CLOSED} and never access native memory.
 *
 * <p>The folder: {@code blobs/} holds {@link BlobFiles}, {@code db/} is RocksDB, {@code pending/}
 * holds files that are being written and is emptied at start, {@code journal/} is the journal of
 * {@link PackedBlobs}, {@code watermark} is that of {@link LogSync}. {@link StoreRecovery} says
 * what happens after a fault.
 */
final class ChunkStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkStore.class);

  /** The folder of {@link BlobFiles}. */
  static final String BLOBS = "blobs";

  private final Path folder;
  private final Path pending;
  private final Clock clock;
  private final DiskAccess access;
  private final Violations violations;
  private final SecureRandom random = new SecureRandom();
  private final AtomicLong fileNumber = new AtomicLong();
  private final FreeSpace freeSpace;
  private final StoreContents.Setup setup;
  private final ReentrantReadWriteLock lease = new ReentrantReadWriteLock();
  private final BlobFiles files;
  private final SetAsideFiles setAside;
  private final StoreRecovery recovery;
  private final ShelvedBlobs shelved;
  private final StoredCatalogue catalogue;
  private final JournalMover mover;
  private final ChunkReads reads = new ChunkReads(this);
  private volatile StoreContents contents;

  /** Whether the contents are closed, also after a failed recovery. Guarded by the lease. */
  private boolean closed;

  private volatile boolean closing;

  /** Through the page cache until the disk is known. */
  private volatile WriteMode writeMode = WriteMode.CACHED;

  private ChunkStore(
      Path folder,
      int drives,
      Clock clock,
      DiskAccess access,
      boolean raisesFormat,
      Violations violations)
      throws IOException, RocksDBException {
    this.folder = folder;
    this.pending = folder.resolve("pending");
    this.clock = clock;
    this.violations = violations;
    this.access = access;
    this.freeSpace = FreeSpace.of(folder, access);
    this.setup =
        new StoreContents.Setup(folder, drives, raisesFormat, access, this::moveSoon, violations);
    this.setAside = new SetAsideFiles(folder, System::nanoTime);
    this.recovery = new StoreRecovery(this, folder);
    this.contents = openContents(setup, recovery);
    try {
      this.files = BlobFiles.open(folder.resolve(BLOBS), violations);
    } catch (IOException | RuntimeException failed) {
      contents.close();
      throw failed;
    }
    this.shelved = new ShelvedBlobs(files);
    this.catalogue = new StoredCatalogue(this, contents.database().catalogue(), clock);
    this.mover = new JournalMover(this, pending, setAside, new SharedFileChecks(violations));
    if (access.allowsDirectWrites()) {
      Thread.ofPlatform().name("coffer-write-trial").daemon().start(this::learnWriteMode);
    }
    if (isWritable()) {
      moveSoon();
      catalogue.maintain();
    }
  }

  private static StoreContents openContents(StoreContents.Setup setup, StoreRecovery recovery)
      throws IOException, RocksDBException {
    try {
      return StoreContents.open(setup, OpenMode.WRITE);
    } catch (IOException | RocksDBException failed) {
      if (!StoreRecovery.isFault(failed)) {
        throw failed;
      }
      recovery.stopWrites(Reason.of(failed));
      return StoreContents.open(setup, OpenMode.READ);
    }
  }

  /**
   * Opens the store in {@code folder}, and creates it if there is none. A store that is damaged or
   * cannot be written opens for reading, until {@link #maintain} has recovered it.
   */
  static ChunkStore open(Path folder, Clock clock) {
    return openAmong(1, folder, clock, DiskAccess.DIRECT, new Violations());
  }

  /** As {@link #open}, with the share of memory that one of so many drives has. */
  static ChunkStore openAmong(
      int drives, Path folder, Clock clock, DiskAccess access, Violations violations) {
    return open(drives, folder, clock, access, true, violations);
  }

  /** As {@link #open}, but the release that wrote the store can still open it afterwards. */
  static ChunkStore openToRead(Path folder, Clock clock) {
    return open(1, folder, clock, DiskAccess.DIRECT, false, new Violations());
  }

  private static ChunkStore open(
      int drives,
      Path folder,
      Clock clock,
      DiskAccess access,
      boolean raisesFormat,
      Violations violations) {
    try {
      StoreFormat.requireKnown(folder);
      DurableFile.createFolders(folder);
      return new ChunkStore(folder, drives, clock, access, raisesFormat, violations);
    } catch (RocksDBException failed) {
      throw new ChunkStoreException(
          ChunkStoreException.of(failed).kind(),
          "the chunk store in " + folder + " cannot be opened: " + Reason.of(failed));
    } catch (IOException failed) {
      throw new ChunkStoreException(
          Kind.FAILED, "the chunk store in " + folder + ": " + Reason.of(failed));
    }
  }

  /** Creates an id; see {@link BlobId#laneFor}. */
  BlobId newBlobId(OptionalLong storedBytes) {
    return BlobId.create(BlobId.laneFor(storedBytes), clock, random);
  }

  /**
   * Starts a blob.
   *
   * @param storedBytes its whole length; required for packed copies
   * @param replaces whether an incomplete or damaged replica may be present
   */
  OpenBlob begin(BlobId id, OptionalLong storedBytes, boolean replaces) {
    return new CheckedBlob(
        this,
        check ->
            switch (id.lane()) {
              case LARGE -> new LargeBlob(this, id, replaces, check);
              case FILE -> new FileBlob(this, id, storedBytes, replaces, check);
              case PACKED ->
                  id.isShard()
                      ? new PackedShard(new PackedBlob(this, id, 1, check))
                      : new PackedBlob(
                          this, id, ChunkLayout.chunksFor(storedBytes.orElseThrow()), check);
            });
  }

  Violations violations() {
    return violations;
  }

  /** Reads one chunk; fails with {@link Kind#MISSING} if it does not exist. */
  byte[] read(BlobId blob, int chunk) {
    return reads.read(blob, chunk, ChunkReading.UNVERIFIED);
  }

  /** As {@link #read}; fails with {@link Kind#DAMAGED} if its checksum on disk is wrong. */
  byte[] readVerified(BlobId blob, int chunk) {
    return reads.read(blob, chunk, ChunkReading.VERIFIED);
  }

  /** The other ways to read. */
  ChunkReads reads() {
    return reads;
  }

  /**
   * Deletes blobs, finished or not; ignores unknown ones. A fault does not prevent the attempt,
   * since a full disk can be its cause.
   */
  void delete(List<BlobId> blobs) {
    use(
        db -> {
          var small = new ArrayList<BlobId>();
          for (var blob : blobs) {
            switch (blob.lane()) {
              case PACKED -> small.add(blob);
              case LARGE -> {
                requireOpenForWriting();
                shelved.change(db, blob, () -> BlobTables.delete(db, blob));
              }
              case FILE -> shelved.change(db, blob, () -> files.delete(blob));
            }
          }
          if (!small.isEmpty()) {
            requireOpenForWriting();
            packed().delete(db, small);
          }
          return blobs;
        });
  }

  /** Number of the blob's chunks if it is complete here, else 0. */
  int held(BlobId blob) {
    return reads.held(blob);
  }

  /** As {@link Disk#eraseDeleted}. */
  boolean eraseDeleted() {
    return mover.eraseDeleted();
  }

  StoredCatalogue catalogue() {
    return catalogue;
  }

  PackedBlobs packed() {
    return contents.packed();
  }

  /** As {@link ChunkDatabase#hasAllWrites}. */
  boolean hasAllWrites() {
    return contents.database().hasAllWrites();
  }

  StoreRecovery recovery() {
    return recovery;
  }

  boolean isWritable() {
    return recovery.fault().isEmpty();
  }

  ShelvedBlobs shelved() {
    return shelved;
  }

  /** Throws {@link Kind#FULL} when {@code bytes} more would use the reserve. */
  void requireRoom(long bytes) {
    freeSpace.require(bytes);
  }

  FreeSpace freeSpace() {
    return freeSpace;
  }

  boolean isRoomScarce() {
    return freeSpace.isScarce();
  }

  /** Periodic maintenance, to be called every few seconds by one thread at a time. */
  void maintain() {
    if (isWritable()) {
      use(
          db -> {
            recovery.examine(db);
            return db;
          });
    }
    recovery.recover();
    if (isWritable()) {
      if (use(db -> db.catalogue().isDamaged())) {
        discardCatalogue();
      }
      moveSoon();
      catalogue.maintain();
      try {
        write(
            db -> {
              packed().leaveDeletedFile();
              // On a disk that is full to the last block, a failed sync would only hinder
              // deletions.
              if (freeSpace.forChanges()) {
                db.syncIfWritten();
              }
              return db;
            });
        setAside.retry(this);
      } catch (ChunkStoreException failed) {
        // The drive's state shows a full disk and a fault.
        LOG.debug("cannot maintain {} now: {}", folder, Reason.of(failed));
      }
    }
  }

  private void discardCatalogue() {
    lease.writeLock().lock();
    try {
      LOG.error("the catalogue in {} is damaged; building it again", folder);
      catalogue.reopened(
          use(
              db -> {
                db.discardCatalogue();
                return db.catalogue();
              }));
    } finally {
      lease.writeLock().unlock();
    }
  }

  /** Opens the database and the journal again. If that fails, they are opened for reading. */
  void reopen(OpenMode mode) throws IOException, RocksDBException {
    lease.writeLock().lock();
    try {
      requireNotClosing();
      closeContents();
      try {
        serve(StoreContents.open(setup, mode));
      } finally {
        if (closed) {
          serve(StoreContents.open(setup, OpenMode.READ));
        }
      }
    } finally {
      lease.writeLock().unlock();
    }
  }

  private void serve(StoreContents opened) {
    contents = opened;
    catalogue.reopened(opened.database().catalogue());
    closed = false;
  }

  /** Builds the database that the next {@link #reopen} installs. Reads go on meanwhile. */
  void salvage() {
    use(
        db -> {
          DatabaseSalvage.run(folder, db, setAside, violations, this::requireNotClosing);
          return db;
        });
  }

  /** Moves the whole journal to tables, which shows that both can be written and flushed. */
  void rewriteJournal() {
    mover.moveAll();
  }

  private void requireNotClosing() {
    if (closing) {
      throw new ChunkStoreException(Kind.CLOSED, "the chunk store is closed");
    }
  }

  private void requireOpenForWriting() {
    if (contents.mode() == OpenMode.READ) {
      requireWritable();
    }
  }

  private void requireWritable() {
    var fault = recovery.fault();
    if (fault.isPresent()) {
      throw new ChunkStoreException(Kind.CLOSED, "the drive takes no writes: " + fault.get());
    }
  }

  /** The options for writing tables of large blobs. */
  EnvOptions largeTables(ChunkDatabase db) {
    return writeMode == WriteMode.DIRECT ? db.largeTables : db.sharedTables;
  }

  /** The way in which large blobs are written. */
  WriteMode writeMode() {
    return writeMode;
  }

  private void learnWriteMode() {
    try {
      writeMode = use(db -> WriteTrial.of(folder));
    } catch (ChunkStoreException closed) {
      LOG.debug("closed before the disk was measured", closed);
    }
  }

  /** The blobs that have a file each. */
  BlobFiles files() {
    return files;
  }

  /** Starts the file of a blob. */
  NewBlobFile createFile(BlobId blob) throws IOException {
    return files.create(blob, writeMode);
  }

  Path nextPendingFile() {
    return pending.resolve(fileNumber.incrementAndGet() + ".sst");
  }

  private void moveSoon() {
    mover.wake();
  }

  /** An operation on the open database. */
  interface Use<T extends @Nullable Object> {
    T with(ChunkDatabase database) throws IOException, RocksDBException;
  }

  /** As {@link #use}, for a change. It is refused during a fault, and its failure begins one. */
  <T extends @Nullable Object> T write(Use<T> change) {
    try {
      return use(
          db -> {
            requireWritable();
            return change.with(db);
          });
    } catch (ChunkStoreException failed) {
      if (failed.kind() == Kind.FAILED && !DiskErrors.isShortage(failed)) {
        recovery.stopWrites("a write has failed: " + Reason.of(failed));
      }
      throw failed;
    }
  }

  /** Runs {@code use} while preventing the database from being closed. */
  <T extends @Nullable Object> T use(Use<T> use) {
    access.beforeUse(folder);
    lease.readLock().lock();
    try {
      if (closed) {
        throw new ChunkStoreException(Kind.CLOSED, "the chunk store is closed");
      }
      return use.with(contents.database());
    } catch (RocksDBException failed) {
      recovery.suspect(failed);
      throw ChunkStoreException.of(failed);
    } catch (IOException failed) {
      throw ChunkStoreException.of(failed);
    } finally {
      lease.readLock().unlock();
    }
  }

  /** Waits for calls in progress, then closes the store. */
  @Override
  public void close() {
    closing = true;
    lease.writeLock().lock();
    try {
      mover.close();
      closeContents();
    } finally {
      lease.writeLock().unlock();
    }
  }

  private void closeContents() {
    if (closed) {
      return;
    }
    closed = true;
    try (var open = contents) {
      if (isWritable()) {
        open.database().syncIfWritten();
      }
    } catch (IOException | RocksDBException failed) {
      LOG.warn("the chunk store in {} did not close cleanly: {}", folder, Reason.of(failed));
    }
  }
}
