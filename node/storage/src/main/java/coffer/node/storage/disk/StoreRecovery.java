package coffer.node.storage.disk;

import coffer.node.runtime.DiskErrors;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.RetrySchedule;
import coffer.node.storage.journal.OpenMode;
import coffer.node.storage.journal.UnreadRecordException;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The faults of a {@link ChunkStore}, and its way back from them.
 *
 * <p>A failed write or flush, a read-only file system, a disk too full to open the store, and
 * damage that reaches beyond single chunks are faults. A store with a fault serves reads and
 * refuses new pieces. Once the disk takes a trial write, the store opens its files again with
 * {@link OpenMode#RECOVER}, after a {@link DatabaseSalvage} if the database is damaged. The fault
 * ends when the journal has moved to new tables.
 *
 * <p>Any thread may report a failure. Only the store's maintenance examines and recovers.
 */
final class StoreRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(StoreRecovery.class);
  private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
  private static final Pattern TABLE_NAME = Pattern.compile("[0-9]+\\.sst");
  private static final int SUSPECTS_MAX = 64;

  private final ChunkStore store;
  private final Path folder;
  private final Object inode;
  private final RetrySchedule schedule = new RetrySchedule(RETRIES);
  private final AtomicReference<@Nullable String> fault = new AtomicReference<>();
  private final AtomicLong changes = new AtomicLong();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** The names of the tables in which reads have failed. */
  private final Set<String> suspects = ConcurrentHashMap.newKeySet();

  private boolean needsSalvage;

  StoreRecovery(ChunkStore store, Path folder) throws IOException {
    this.store = store;
    this.folder = folder;
    inode = Folders.inodeOf(folder);
  }

  /**
   * Whether a store that has failed to open for writing is to be opened for reading. It is not if
   * permissions or a lock are the cause.
   */
  static boolean isFault(Exception failure) {
    return DiskErrors.isIoError(failure)
        || DiskErrors.isWriteProtected(failure)
        || DiskErrors.isFull(failure)
        || isDamage(failure)
        || failure instanceof UnreadRecordException;
  }

  private static boolean isDamage(Exception failure) {
    return failure instanceof RocksDBException database && ChunkTable.isDamage(database);
  }

  /** Why the store takes no writes, if so. */
  Optional<String> fault() {
    return Optional.ofNullable(fault.get());
  }

  /** How often pieces may have gone or come back without a call that deleted or wrote them. */
  long changes() {
    return changes.get();
  }

  /** Adds a listener for {@link #fault} and {@link #changes}. It must not block. */
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  void piecesChanged() {
    changes.incrementAndGet();
    listeners.forEach(Runnable::run);
  }

  void stopWrites(String reason) {
    if (fault.compareAndSet(null, reason)) {
      LOG.error(
          "the chunk store in {} serves only reads until it has recovered: {}", folder, reason);
      listeners.forEach(Runnable::run);
    }
  }

  /** Notes the table that a failure of RocksDB names, for {@link #examine}. */
  void suspect(RocksDBException failure) {
    var name = TABLE_NAME.matcher(Reason.of(failure));
    if (ChunkTable.isDamage(failure) && name.find() && suspects.size() < SUSPECTS_MAX) {
      suspects.add(name.group());
    }
  }

  /** Looks for the faults that no failed write has reported. */
  void examine(ChunkDatabase db) throws RocksDBException {
    if (!Files.isWritable(folder)) {
      stopWrites("its folder is read-only or gone");
    }
    if (store.packed().hasFailed()) {
      stopWrites("the journal could not be flushed");
    }
    try {
      db.requireRunning();
    } catch (RocksDBException stopped) {
      // RocksDB resumes by itself when a full disk has room again.
      if (ChunkStoreException.of(stopped).kind() != Kind.FULL) {
        needsSalvage |= ChunkStoreException.isDamage(stopped);
        stopWrites(Reason.of(stopped));
      }
    }
    for (var name : List.copyOf(suspects)) {
      suspects.remove(name);
      if (hidesSoundChunks(db, folder.resolve(ChunkDatabase.FOLDER).resolve(name))) {
        needsSalvage = true;
        stopWrites("the table " + name + " of the database is missing or damaged");
      }
    }
  }

  /** A bad block among chunks costs only these, and the repair replaces them without a salvage. */
  private static boolean hidesSoundChunks(ChunkDatabase db, Path table) throws RocksDBException {
    return db.hasTable(db.rows, table)
        ? !RowFiles.isIntact(table)
        : !ChunkTable.opens(table)
            && (db.hasTable(db.gathered, table) || db.hasTable(db.tables, table));
  }

  /** Tries to end the fault, if there is one and it is time to. Blocks. */
  void recover() {
    if (fault.get() == null || !schedule.isDue() || !takesWrites()) {
      return;
    }
    try {
      reopen();
      store.rewriteJournal();
      suspects.clear();
      fault.set(null);
      LOG.warn("the chunk store in {} has recovered, and takes writes again", folder);
      piecesChanged();
    } catch (IOException | RocksDBException | ChunkStoreException failed) {
      needsSalvage |= failed instanceof ChunkStoreException move && move.kind() == Kind.DAMAGED;
      LOG.warn("the chunk store in {} cannot recover yet: {}", folder, Reason.of(failed));
    } finally {
      schedule.postpone();
    }
  }

  private void reopen() throws IOException, RocksDBException {
    try {
      store.reopen(needsSalvage ? OpenMode.READ : OpenMode.RECOVER);
    } catch (RocksDBException failed) {
      if (!isDamage(failed)) {
        throw failed;
      }
      needsSalvage = true;
    }
    if (needsSalvage) {
      LOG.warn("rebuilding the database in {} from its tables", folder);
      store.salvage();
      needsSalvage = false;
      store.reopen(OpenMode.RECOVER);
    }
  }

  /** Whatever is mounted in the store's place is neither written to nor taken for the store. */
  private boolean takesWrites() {
    try {
      if (!inode.equals(Folders.inodeOf(folder))) {
        return false;
      }
      Folders.probe(folder);
      return true;
    } catch (IOException failed) {
      LOG.debug("{} still takes no writes: {}", folder, Reason.of(failed));
      return false;
    }
  }
}
