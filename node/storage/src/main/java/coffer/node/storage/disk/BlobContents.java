package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.store.checksum.Hashes;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HexFormat;
import java.util.function.BiConsumer;

/**
 * A summary of a blob's replica on a stopped node, for comparison with others.
 *
 * @param chunks 0 for one that is incomplete or unreadable
 * @param digest SHA-256 of all chunks, in hex
 * @param fold empty for a copy; for a shard the XOR of all blocks of 32 bytes of its chunks, in
 *     hex. The folds of a blob's shards are shards of one another, so parity can be checked across
 *     nodes
 */
public record BlobContents(int chunks, String digest, String fold) {
  private static final int FOLD_BYTES = 32;

  /**
   * Reads everything in a store that no process has open, in the same order on each node.
   *
   * @param visitor of each blob's id and contents
   * @throws ChunkStoreException when it cannot be opened
   */
  public static void visit(Path folder, BiConsumer<String, BlobContents> visitor) {
    try (var store = ChunkStore.openToRead(folder, Clock.systemUTC())) {
      store.recovery().recover();
      store
          .catalogue()
          .visit(
              blob ->
                  visitor.accept(
                      blob.blobId(), of(store, BlobId.parse(blob.blobId()), blob.chunks())));
    }
  }

  private static BlobContents of(ChunkStore store, BlobId blob, int chunks) {
    try {
      var sha256 = Hashes.sha256();
      var fold = new byte[FOLD_BYTES];
      for (int chunk = 0; chunk < chunks; chunk++) {
        var bytes = store.readVerified(blob, chunk);
        sha256.update(bytes);
        for (int at = 0; blob.isShard() && at < bytes.length; at++) {
          fold[at % FOLD_BYTES] ^= bytes[at];
        }
      }
      var hex = HexFormat.of();
      return new BlobContents(
          chunks, hex.formatHex(sha256.digest()), blob.isShard() ? hex.formatHex(fold) : "");
    } catch (ChunkStoreException unread) {
      return new BlobContents(0, unread.kind().name(), "");
    }
  }
}
