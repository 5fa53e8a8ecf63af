package coffer.node.storage.disk;

import coffer.durable.DurableFile;
import coffer.node.runtime.Count;
import coffer.node.runtime.Folders;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.RetrySchedule;
import coffer.node.storage.journal.Journal;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tables and journal files that the store has given up because it could not read all of them. A
 * read error can pass, as when an enclosure was away for a moment. So each file is tried again,
 * ever more rarely, and once it is readable, the blobs that the store lacks are taken from it.
 */
final class SetAsideFiles {
  private static final Logger LOG = LoggerFactory.getLogger(SetAsideFiles.class);

  static final String FOLDER = "set-aside";
  static final Duration RETENTION = Duration.ofDays(30);
  private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(2), Duration.ofDays(1));

  private final Path folder;
  private final LongSupplier nanoTime;
  private final SetAsideCheck check;
  private final RetrySchedule schedule = new RetrySchedule(RETRIES);

  /**
   * When this process first failed to read each file. Dates are not used, because a jump of the
   * clock would then delete what may be the last pieces of some blobs.
   */
  private final Map<Path, Long> damagedSinceNanos = new ConcurrentHashMap<>();

  SetAsideFiles(Path store, LongSupplier nanoTime) {
    this.folder = store.resolve(FOLDER);
    this.nanoTime = nanoTime;
    this.check = new SetAsideCheck(nanoTime);
  }

  /** Keeps a hard link to the file. Any thread may call it. */
  void add(Path file) throws IOException {
    var link = linkTo(file);
    DurableFile.createFolders(folder);
    if (!Files.exists(link)) {
      damagedSinceNanos.remove(link);
      Folders.link(link, file);
    }
    DurableFile.forceFolder(folder);
    schedule.reset();
  }

  boolean contains(Path file) throws IOException {
    return Files.exists(linkTo(file));
  }

  /** Tables are named by their inodes, because each new database numbers them from the start. */
  private Path linkTo(Path file) throws IOException {
    return folder.resolve(
        isTable(file)
            ? Files.getAttribute(file, "unix:ino") + ".sst"
            : String.valueOf(file.getFileName()));
  }

  /** Tries the files again if it is time to. Blocks. */
  void retry(ChunkStore store) {
    if (!schedule.isDue()) {
      return;
    }
    schedule.postpone();
    try {
      for (var file : Folders.list(folder)) {
        if (restoreFrom(file, store)) {
          Files.delete(file);
          damagedSinceNanos.remove(file);
        }
      }
    } catch (IOException failed) {
      LOG.warn("cannot clean up {}: {}", folder, Reason.of(failed));
    }
  }

  private boolean isExpired(Path file) {
    long now = nanoTime.getAsLong();
    return now - damagedSinceNanos.computeIfAbsent(file, _ -> now) >= RETENTION.toNanos();
  }

  /**
   * Returns whether the file may go: the store has all of it, or it has been damaged for too long.
   */
  boolean restoreFrom(Path file, ChunkStore store) {
    var restoration = new Restoration(store);
    try {
      if (isTable(file)) {
        RowFiles.verify(file);
        ChunkTable.visit(file, restoration::tableEntry);
      } else {
        Journal.readFile(file, PackedBlobs.LIMITS, restoration::journalRecord);
      }
      LOG.info(
          "{} is readable again, and gave back {}", file, Count.of(restoration.blobs, "piece"));
      return restoration.complete && check.isRestored(file, store);
    } catch (IOException | RocksDBException failed) {
      LOG.debug("{} is still damaged: {}", file, Reason.of(failed));
      return isExpired(file) && check.mayExpire(file, store);
    } finally {
      if (restoration.blobs > 0) {
        store.recovery().piecesChanged();
      }
    }
  }

  static boolean isTable(Path file) {
    return file.toString().endsWith(".sst");
  }

  /** Writes blobs of one chunk again. Only release 0.1.0 has put longer ones into shared files. */
  private static final class Restoration {
    private final ChunkStore store;
    private int blobs;
    private boolean complete = true;

    Restoration(ChunkStore store) {
      this.store = store;
    }

    void tableEntry(byte[] key, byte[] value) {
      switch (ChunkTable.Content.of(key)) {
        case PACKED_CHUNKS -> restore(ChunkLayout.packedChunk(key), value);
        case LARGE_CHUNKS -> complete = false;
        case NO_CHUNKS -> {}
      }
    }

    void journalRecord(ByteBuffer head, byte[] body) {
      var fields = JournaledBlob.Head.of(head);
      restore(new PackedTables.Chunk(fields.blob(), fields.chunk()), body);
    }

    private void restore(PackedTables.Chunk chunk, byte[] bytes) {
      if (bytes.length == 0 || isReadable(chunk)) {
        return;
      }
      if (chunk.number() > 0 || bytes.length == ChunkLayout.CHUNK_BYTES) {
        complete = false;
        return;
      }
      var blob = new CheckedBlob(store, check -> new PackedBlob(store, chunk.blob(), 1, check));
      blob.append(bytes, bytes.length);
      blob.finish();
      blobs++;
    }

    private boolean isReadable(PackedTables.Chunk chunk) {
      try {
        store.readVerified(chunk.blob(), chunk.number());
        return true;
      } catch (ChunkStoreException failed) {
        if (failed.kind() != Kind.MISSING && failed.kind() != Kind.DAMAGED) {
          throw failed;
        }
        return false;
      }
    }
  }
}
