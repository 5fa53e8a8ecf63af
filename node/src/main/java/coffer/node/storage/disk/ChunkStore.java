package coffer.node.storage.disk;

import coffer.kms.durable.DurableFile;
import coffer.kms.stage.Reason;
import coffer.node.runtime.Folders;
import coffer.node.runtime.mark.Watermark;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import coffer.node.storage.file.BlobFiles;
import coffer.node.storage.file.NewBlobFile;
import coffer.node.storage.file.WriteMode;
import coffer.node.storage.file.WriteTrial;
import coffer.node.storage.journal.DamagedJournalException;
import java.io.IOException;
import java.nio.file.Files;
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
 * {@link PackedBlobs}, {@code watermark} is RocksDB's {@link Watermark}.
 */
final class ChunkStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkStore.class);

  /** The folder of {@link BlobFiles}. */
  static final String BLOBS = "blobs";

  private static final long REOPENED_EVERY_MS = 60_000;

  private final Path folder;
  private final Path pending;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final AtomicLong fileNumber = new AtomicLong();
  private final FreeSpace freeSpace;
  private final Watermark watermark;
  private final ReentrantReadWriteLock lease = new ReentrantReadWriteLock();
  private final BlobFiles files;
  private final PackedBlobs packed;
  private final ShelvedBlobs shelved;
  private final StoredCatalogue catalogue;
  private final JournalMover mover;
  private ChunkDatabase database;
  private long reopenedAtMillis;
  private boolean closed;

  /** Through the page cache until the disk is known. */
  private volatile WriteMode writeMode = WriteMode.CACHED;

  private ChunkStore(Path folder, Clock clock, Watermark watermark, ChunkDatabase database)
      throws IOException, RocksDBException {
    this.folder = folder;
    this.pending = folder.resolve("pending");
    this.clock = clock;
    this.freeSpace = FreeSpace.of(folder);
    this.watermark = watermark;
    this.database = database;
    this.files = BlobFiles.open(folder.resolve(BLOBS));
    this.packed = PackedBlobs.open(folder.resolve("journal"), database, this::moveSoon, watermark);
    this.shelved = new ShelvedBlobs(files);
    this.catalogue = new StoredCatalogue(this, database.catalogue(), clock);
    this.mover = new JournalMover(this, pending);
    Thread.ofPlatform().name("coffer-write-trial").daemon().start(this::learnWriteMode);
    moveSoon();
    catalogue.maintain();
  }

  /**
   * Opens the store in {@code folder}, and creates it if there is none.
   *
   * @throws ChunkStoreException with {@link Kind#DAMAGED} when acknowledged writes are missing
   */
  static ChunkStore open(Path folder, Clock clock) {
    return openAmong(1, folder, clock);
  }

  /** As {@link #open}, with the share of memory that one of so many drives has. */
  static ChunkStore openAmong(int drives, Path folder, Clock clock) {
    return open(drives, folder, clock, true);
  }

  /** As {@link #open}, but the release that wrote the store can still open it afterwards. */
  static ChunkStore openToRead(Path folder, Clock clock) {
    return open(1, folder, clock, false);
  }

  private static ChunkStore open(int drives, Path folder, Clock clock, boolean raisesFormat) {
    try {
      StoreFormat.requireKnown(folder);
      DurableFile.createFolders(folder.resolve("db"));
      DurableFile.createFolders(folder.resolve("pending"));
      for (var left : Folders.list(folder.resolve("pending"))) {
        Files.delete(left);
      }
      var watermark = Watermark.open(folder.resolve("watermark"));
      var database = ChunkDatabase.open(folder, drives);
      var recovered = database.rocks.getLatestSequenceNumber();
      if (recovered < watermark.sequence()) {
        var lost = watermark.sequence() - recovered;
        database.close();
        watermark.close();
        throw new ChunkStoreException(
            Kind.DAMAGED,
            "the chunk store in "
                + folder
                + " has lost acknowledged writes ("
                + lost
                + " records behind its watermark): its write-ahead log is damaged. Restore the"
                + " folder from a copy");
      }
      try {
        StoreFormat.open(folder, database, raisesFormat);
        return new ChunkStore(folder, clock, watermark, database);
      } catch (IOException | RocksDBException | RuntimeException failed) {
        database.close();
        watermark.close();
        throw failed;
      }
    } catch (DamagedJournalException damaged) {
      throw new ChunkStoreException(
          Kind.DAMAGED,
          "the chunk store in "
              + folder
              + " has lost acknowledged writes: its journal is damaged, "
              + damaged.getMessage()
              + ". Restore the folder from a copy");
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
  BlobId newBlobId(OptionalLong storedBytes, boolean files) {
    return BlobId.create(BlobId.laneFor(storedBytes, files), clock, random);
  }

  /**
   * Starts a blob.
   *
   * @param storedBytes its whole length; required for packed copies
   * @param replaces whether an incomplete or damaged replica may be present
   */
  OpenBlob begin(BlobId id, OptionalLong storedBytes, boolean replaces) {
    return switch (id.lane()) {
      case LARGE -> new LargeBlob(this, id, replaces);
      case FILE -> new FileBlob(this, id, storedBytes, replaces);
      case PACKED ->
          id.isShard()
              ? new PackedShard(new PackedBlob(this, packed, id, 1))
              : new PackedBlob(this, packed, id, ChunkLayout.chunksFor(storedBytes.orElseThrow()));
    };
  }

  /** Reads one chunk; fails with {@link Kind#MISSING} if it does not exist. */
  byte[] read(BlobId blob, int chunk) {
    return read(blob, chunk, ChunkReading.UNVERIFIED);
  }

  /** As {@link #read}; fails with {@link Kind#DAMAGED} if its checksum on disk is wrong. */
  byte[] readVerified(BlobId blob, int chunk) {
    return read(blob, chunk, ChunkReading.VERIFIED);
  }

  byte[] read(BlobId blob, int chunk, ChunkReading how) {
    return blob.isShard() && blob.lane() == BlobId.Lane.PACKED
        ? PackedShard.cellIn(blob, stored(blob, chunk, how.intoNewArray()))
        : stored(blob, chunk, how);
  }

  /** Only a file can be read in part. RocksDB reads and verifies whole values. */
  byte[] readRange(BlobId blob, StoredRange range) {
    return blob.lane() == BlobId.Lane.FILE
        ? use(db -> found(files.readRange(blob, range), blob, range.firstChunk()))
        : range.copyFrom(read(blob, range.firstChunk()));
  }

  private byte[] stored(BlobId blob, int chunk, ChunkReading how) {
    return use(
        db -> {
          try {
            var bytes =
                switch (blob.lane()) {
                  case PACKED -> packed.read(db, blob, chunk, how);
                  case LARGE -> how.of(db, db.tables, ChunkLayout.chunkKey(blob, chunk));
                  case FILE -> how.of(files, blob, chunk, writeMode);
                };
            return found(bytes, blob, chunk);
          } catch (ChunkStoreException missingOrDamaged) {
            seen(db, blob, 0);
            throw missingOrDamaged;
          }
        });
  }

  /** The sums that a shard was finished with. */
  ShardSums sums(BlobId shard) {
    return shard.lane() == BlobId.Lane.PACKED
        ? PackedShard.sumsIn(shard, stored(shard, 0, ChunkReading.VERIFIED))
        : use(db -> files.sums(shard));
  }

  /** The entries of packed blobs change with their rows, and need no correction. */
  private int seen(ChunkDatabase db, BlobId blob, int chunks) {
    if (blob.lane() != BlobId.Lane.PACKED) {
      shelved.seen(db, blob, chunks);
    }
    return chunks;
  }

  private static byte[] found(byte @Nullable [] bytes, BlobId blob, int chunk) {
    if (bytes == null) {
      throw new ChunkStoreException(Kind.MISSING, "chunk " + chunk + " of blob " + blob);
    }
    return bytes;
  }

  /** Deletes blobs, finished or not; ignores unknown ones. */
  void delete(List<BlobId> blobs) {
    use(
        db -> {
          var small = new ArrayList<BlobId>();
          for (var blob : blobs) {
            switch (blob.lane()) {
              case PACKED -> small.add(blob);
              case LARGE -> shelved.change(db, blob, () -> BlobTables.delete(db, blob));
              case FILE -> shelved.change(db, blob, () -> files.delete(blob));
            }
          }
          packed.delete(db, small);
          return blobs;
        });
  }

  /** Number of the blob's chunks if it is complete here, else 0. */
  int held(BlobId blob) {
    return use(
        db ->
            switch (blob.lane()) {
              case PACKED -> packed.held(db, blob);
              case LARGE -> seen(db, blob, BlobTables.held(db, blob));
              case FILE -> seen(db, blob, files.held(blob));
            });
  }

  /** As {@link Disk#eraseDeleted}. */
  boolean eraseDeleted() {
    return mover.eraseDeleted();
  }

  StoredCatalogue catalogue() {
    return catalogue;
  }

  PackedBlobs packed() {
    return packed;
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
    moveSoon();
    var damage = use(ChunkDatabase::stoppingDamage);
    if (damage.isPresent() && clock.millis() - reopenedAtMillis >= REOPENED_EVERY_MS) {
      reopen(use(db -> db.catalogue().isDamaged() || db.isAboutCatalogue(damage.get())));
    } else if (damage.isEmpty() && use(db -> db.catalogue().isDamaged())) {
      discardCatalogue();
    }
    catalogue.maintain();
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

  /**
   * Reopens the database, since RocksDB refuses all writes, and with them repairs, once a
   * compaction has found damage. Reads still detect the damaged bytes.
   */
  private void reopen(boolean discardsCatalogue) {
    lease.writeLock().lock();
    try {
      if (!closed) {
        LOG.error("a compaction found damage in {}; reopening the database", folder);
        reopenedAtMillis = clock.millis();
        database.close();
        closed = true;
        database =
            discardsCatalogue
                ? ChunkDatabase.openWithNewCatalogue(folder, database.drives)
                : ChunkDatabase.open(folder, database.drives);
        catalogue.reopened(database.catalogue());
        closed = false;
      }
    } catch (IOException | RocksDBException failed) {
      LOG.error("cannot reopen {}; the store stays closed", folder, failed);
    } finally {
      lease.writeLock().unlock();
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

  /** Runs {@code use} while preventing the database from being closed. */
  <T extends @Nullable Object> T use(Use<T> use) {
    lease.readLock().lock();
    try {
      if (closed) {
        throw new ChunkStoreException(Kind.CLOSED, "the chunk store is closed");
      }
      return use.with(database);
    } catch (RocksDBException failed) {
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
    lease.writeLock().lock();
    try {
      if (!closed) {
        closed = true;
        mover.close();
        packed.close();
        database.close();
        watermark.close();
      }
    } catch (IOException failed) {
      throw new ChunkStoreException(Kind.FAILED, folder + ": " + Reason.of(failed));
    } finally {
      lease.writeLock().unlock();
    }
  }
}
