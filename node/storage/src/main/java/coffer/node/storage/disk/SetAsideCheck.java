package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.Invariant;
import coffer.node.storage.journal.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;

/**
 * The last check before a file that was set aside is deleted. Such a file may hold the only pieces
 * of its blobs. For the store's maintenance only.
 */
final class SetAsideCheck {
  private final LongSupplier nanoTime;
  private final long openedNanos;

  /** For each file, the blobs that the store lacked after the last attempt to restore them. */
  private final Map<Path, Set<BlobId>> lacking = new HashMap<>();

  SetAsideCheck(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    openedNanos = nanoTime.getAsLong();
  }

  /** Whether the store has been open for long enough that any file can have expired. */
  boolean mayExpire(Path file, ChunkStore store) {
    var open = Duration.ofNanos(nanoTime.getAsLong() - openedNanos);
    if (open.compareTo(SetAsideFiles.RETENTION) >= 0) {
      return true;
    }
    report(store, file + " would expire after only " + open.toSeconds() + " s of attempts");
    return false;
  }

  /**
   * Reads the file again, and returns whether the store has each of its chunks. A blob may have
   * been deleted just after it was restored. So it is a violation only if the same blob is missing
   * after the next attempt too. Blocks.
   */
  boolean isRestored(Path file, ChunkStore store) {
    var missing = new HashSet<BlobId>();
    try {
      if (SetAsideFiles.isTable(file)) {
        ChunkTable.visit(file, (key, value) -> findEntry(store, key, value, missing));
      } else {
        Journal.readFile(
            file,
            PackedBlobs.LIMITS,
            (head, _) -> {
              var fields = JournaledBlob.Head.of(head);
              find(store, fields.blob(), fields.chunk(), missing);
            });
      }
    } catch (IOException | RocksDBException unreadableAgain) {
      return false;
    }
    var before = lacking.remove(file);
    if (missing.isEmpty()) {
      return true;
    }
    lacking.put(file, missing);
    missing.stream()
        .filter(blob -> before != null && before.contains(blob))
        .findAny()
        .ifPresent(
            blob -> report(store, file + " would be deleted, but the store lacks blob " + blob));
    return false;
  }

  private static void findEntry(ChunkStore store, byte[] key, byte[] value, Set<BlobId> missing) {
    switch (value.length == 0 ? ChunkTable.Content.NO_CHUNKS : ChunkTable.Content.of(key)) {
      case PACKED_CHUNKS -> {
        var chunk = ChunkLayout.packedChunk(key);
        find(store, chunk.blob(), chunk.number(), missing);
      }
      case LARGE_CHUNKS -> find(store, ChunkLayout.blobOf(key), 0, missing);
      case NO_CHUNKS -> {}
    }
  }

  /** Damage or a fault ends the check with an exception, and the file stays. */
  private static void find(ChunkStore store, BlobId blob, int chunk, Set<BlobId> missing) {
    try {
      store.readVerified(blob, chunk);
    } catch (ChunkStoreException failed) {
      if (failed.kind() != Kind.MISSING) {
        throw failed;
      }
      missing.add(blob);
    }
  }

  private static void report(ChunkStore store, String evidence) {
    var _ = store.violations().report(Invariant.SET_ASIDE_FILE_IS_SPENT, evidence);
  }
}
