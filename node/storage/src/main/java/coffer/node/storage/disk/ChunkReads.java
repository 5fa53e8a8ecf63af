package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The reads of a {@link ChunkStore}, from wherever the lane of a blob keeps its chunks. Blocks. */
final class ChunkReads {
  private final ChunkStore store;

  ChunkReads(ChunkStore store) {
    this.store = store;
  }

  byte[] read(BlobId blob, int chunk, ChunkReading how) {
    return blob.isShard() && blob.lane() == BlobId.Lane.PACKED
        ? PackedShard.cellIn(blob, stored(blob, chunk, how.intoNewArray()))
        : stored(blob, chunk, how);
  }

  /** Only a file can be read in part. RocksDB reads and verifies whole values. */
  byte[] readRange(BlobId blob, StoredRange range) {
    return blob.lane() == BlobId.Lane.FILE
        ? reading(db -> found(store.files().readRange(blob, range), blob, range.firstChunk()))
        : range.copyFrom(store.read(blob, range.firstChunk()));
  }

  private byte[] stored(BlobId blob, int chunk, ChunkReading how) {
    return reading(
        db -> {
          try {
            var bytes =
                switch (blob.lane()) {
                  case PACKED -> store.packed().read(db, blob, chunk, how);
                  case LARGE -> how.of(db, db.tables, ChunkLayout.chunkKey(blob, chunk));
                  case FILE -> how.of(store.files(), blob, chunk, store.writeMode());
                };
            if (bytes == null && blob.lane() != BlobId.Lane.FILE && !db.hasAllWrites()) {
              throw new ChunkStoreException(Kind.CLOSED, "the database of the drive is damaged");
            }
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
        : reading(db -> store.files().sums(shard));
  }

  /** The entries of packed blobs change with their rows, and need no correction. */
  private int seen(ChunkDatabase db, BlobId blob, int chunks) {
    if (blob.lane() != BlobId.Lane.PACKED && store.isWritable()) {
      store.shelved().seen(db, blob, chunks);
    }
    return chunks;
  }

  private static byte[] found(byte @Nullable [] bytes, BlobId blob, int chunk) {
    if (bytes == null) {
      throw new ChunkStoreException(Kind.MISSING, "chunk " + chunk + " of blob " + blob);
    }
    return bytes;
  }

  int held(BlobId blob) {
    return store.use(
        db ->
            switch (blob.lane()) {
              case PACKED -> store.packed().held(db, blob);
              case LARGE -> seen(db, blob, BlobTables.held(db, blob));
              case FILE -> seen(db, blob, store.files().held(blob));
            });
  }

  private <T> T reading(ChunkStore.Use<T> read) {
    return store.use(
        db -> {
          try {
            return read.with(db);
          } catch (IOException failed) {
            throw ChunkStoreException.ofRead(failed);
          }
        });
  }
}
