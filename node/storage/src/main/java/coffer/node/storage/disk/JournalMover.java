package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.catalogue.Entry;
import coffer.node.storage.disk.PackedTables.Chunk;
import coffer.node.storage.journal.DamagedJournalException;
import coffer.node.storage.journal.Place;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that moves full journal files to tables, and compacts tables in between. */
final class JournalMover implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JournalMover.class);

  /** A journal file whose table is written. */
  private record Move(long number, long weight, List<BlobId> blobs, Set<Chunk> lost) {}

  private final ChunkStore store;
  private final SetAsideFiles setAside;
  private final SharedFileChecks checks;
  private final Path pending;

  private final AtomicBoolean due = new AtomicBoolean();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("coffer-chunk-mover").daemon().factory());

  /**
   * Kept after a failure: some blobs may have left the journal, and a table that is written again
   * would lack them.
   */
  private @Nullable Move unfinished;

  private PackedBlobs packed;
  private TableCompaction compaction;
  private boolean metDamage;

  /**
   * @param pending the folder for table files before they are ingested
   */
  JournalMover(ChunkStore store, Path pending, SetAsideFiles setAside, SharedFileChecks checks) {
    this.checks = checks;
    this.setAside = setAside;
    this.store = store;
    this.packed = store.packed();
    this.pending = pending;
    this.compaction = new TableCompaction(packed, checks);
  }

  /** Makes the thread look for work. What fails is retried at the next call. */
  void wake() {
    if (due.compareAndSet(false, true)) {
      try {
        thread.execute(this::work);
      } catch (RejectedExecutionException closing) {
        LOG.debug("the mover is shut down", closing);
      }
    }
  }

  private void work() {
    due.set(false);
    try {
      while (store.write(
          db ->
              moveOne(db)
                  || compaction.compact(db, pending, store.isRoomScarce())
                  || freeJournal())) {
        LOG.trace("looking for more to move or compact");
      }
    } catch (ChunkStoreException failed) {
      if (failed.kind() != Kind.CLOSED) {
        LOG.warn("cannot move chunks from the journal to tables: {}", Reason.of(failed));
      }
    }
  }

  /** Takes up the journal that a recovery has opened, and moves all of it. Blocks. */
  void moveAll() {
    try {
      CompletableFuture.runAsync(this::restart, thread).join();
    } catch (CompletionException | RejectedExecutionException failed) {
      throw failed.getCause() instanceof ChunkStoreException cause
          ? cause
          : new ChunkStoreException(Kind.FAILED, Reason.of(failed));
    }
  }

  private void restart() {
    packed = store.packed();
    compaction = new TableCompaction(packed, checks);
    unfinished = null;
    for (int files = store.use(_ -> packed.startEmptyFile()); files > 0; files--) {
      store.use(this::moveOne);
    }
  }

  /** A full disk takes no more chunks, so its journal file would never fill up and be moved. */
  private boolean freeJournal() throws IOException {
    return store.freeSpace().isFull()
        && store.freeSpace().forChanges()
        && packed.endFileIfMostlyDeleted();
  }

  /** As {@link Disk#eraseDeleted}. */
  boolean eraseDeleted() {
    return CompletableFuture.supplyAsync(this::rewriteSharedFiles, thread).join();
  }

  private boolean rewriteSharedFiles() {
    if (!store.use(db -> db.catalogue().isComplete())) {
      return false;
    }
    moveFiles(store.write(_ -> packed.startEmptyFile()));
    boolean erased = true;
    for (long table : store.use(TableCompaction::withGarbage)) {
      erased &= store.write(db -> compaction.compactNow(db, pending, table));
      // Writers are refused while too many journal files wait for this thread.
      moveFiles(packed.fullFiles().size());
    }
    return erased;
  }

  private void moveFiles(int count) {
    for (int moved = 0; moved < count; moved++) {
      store.write(this::moveOne);
    }
  }

  /** Moves the oldest full journal file, and returns whether there was one. */
  private boolean moveOne(ChunkDatabase db) throws IOException, RocksDBException {
    var move = unfinished;
    if (move == null) {
      var full = packed.fullFiles();
      if (full.isEmpty()) {
        return false;
      }
      move = writeTable(db, full.getFirst());
      unfinished = move;
    }
    packed.written(db, move.number(), move.weight());
    long number = move.number();
    var lost = move.lost();
    packed.pace().inSteps(move.blobs(), some -> packed.settle(db, number, some, lost));
    db.sync();
    checks.beforeRetiring(db, packed, number);
    var unreadable = packed.unreadableFile(number);
    if (unreadable.isPresent()) {
      setAside.add(unreadable.get());
    }
    unfinished = null;
    packed.retire(move.number());
    if (metDamage) {
      metDamage = false;
      store.recovery().piecesChanged();
    }
    return true;
  }

  private Move writeTable(ChunkDatabase db, long number) throws IOException, RocksDBException {
    var lost = new HashSet<Chunk>();
    var places = packed.chunksIn(number);
    var chunks = List.copyOf(places.keySet());
    long weight =
        PackedTables.write(
            db,
            pending,
            number,
            chunks,
            packed.pace(),
            (chunk, into) -> body(chunk, Objects.requireNonNull(places.get(chunk)), into, lost));
    // In this order the sum of each partition is written about once.
    var blobs =
        chunks.stream()
            .map(Chunk::blob)
            .distinct()
            .sorted(Comparator.comparingInt(Entry::partitionOf))
            .toList();
    return new Move(number, weight, blobs, lost);
  }

  /** Null when the chunk was deleted meanwhile or is damaged, which adds it to {@code lost}. */
  private @Nullable ByteBuffer body(Chunk chunk, Place place, ByteBuffer into, Set<Chunk> lost)
      throws IOException {
    try {
      var body = packed.readJournaled(chunk.blob(), place, into);
      if (body != null) {
        return body;
      }
    } catch (DamagedJournalException damaged) {
      metDamage = true;
      LOG.error("lost chunk {} of blob {}: {}", chunk.number(), chunk.blob(), damaged.getMessage());
    }
    lost.add(chunk);
    return null;
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
