package coffer.node.index;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.database.RowGuard;
import coffer.node.index.database.RowSnapshot;
import coffer.node.index.decision.GarbageDecisions;
import coffer.node.index.log.LogPosition;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.PositionCodec;
import coffer.store.checksum.Hashes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A summary of a stopped node's replica of a group, for comparison with other replicas.
 *
 * @param applied the index of the last entry that changed a row
 * @param digest SHA-256 of all keys and values, in hex
 */
public record RowContents(long applied, String digest) {
  private static final long CACHE_BYTES = 8 << 20;

  /**
   * Reads all rows of a database that no process has open.
   *
   * @param group its name, from which its key is derived
   * @param blobs receives the ids of the blobs that objects and uploads consist of, in the same
   *     order on each replica
   * @throws UncheckedIOException when it cannot be opened or read
   */
  public static RowContents visit(
      Path directory, String group, BindingKey key, Consumer<String> blobs) {
    var guard = RowGuard.of(new BoundRows(Optional.of(key)).bindings(group).getFirst(), false);
    try (var cache = new RowCache(CACHE_BYTES);
        var rows = new IndexRows(directory, cache, guard)) {
      return rows.read(view -> visit(view, blobs));
    }
  }

  private static RowContents visit(IndexView view, Consumer<String> blobs) {
    try {
      var sha256 = Hashes.sha256();
      // Positions differ between replicas where entries changed nothing.
      RowSnapshot.write(
          view, LogPosition.NONE, new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
      GarbageDecisions.forEachLiveBlob(view, blobs);
      return new RowContents(
          PositionCodec.of(view).index(), HexFormat.of().formatHex(sha256.digest()));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
