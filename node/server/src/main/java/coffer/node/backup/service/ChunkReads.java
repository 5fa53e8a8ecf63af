package coffer.node.backup.service;

import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.disk.ChunkLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Verified reads of chunks for one connection, from copies or from shards on any node. Blocks; not
 * safe for use by several threads.
 */
public final class ChunkReads {
  /** Requests of clients wait behind so many short chunks at most, or behind one long one. */
  private static final int READS_MAX = 32;

  private final BackupSources search;

  /** The blob that the next call may go on with. */
  private Optional<BlobRead> open = Optional.empty();

  /** Once a blob could not be read, surplus pieces on other nodes are looked for as well. */
  private boolean everywhere;

  ChunkReads(BackupSources search) {
    this.search = search;
  }

  /** The answer to {@link NodeCall.ReadChunks}. */
  byte[] read(Scope scope, List<Chunk> wanted) throws IOException {
    int room = wanted.stream().mapToInt(chunk -> lengthOf(chunk) + Integer.BYTES).sum();
    var answer = ByteBuffer.allocate(room);
    for (int at = 0; at < wanted.size(); ) {
      int first = at;
      var reads = new ArrayList<CompletionStage<Optional<byte[]>>>();
      int bytes = 0;
      while (at < wanted.size() && reads.size() < READS_MAX && bytes < ChunkLayout.CHUNK_BYTES) {
        bytes += lengthOf(wanted.get(at));
        reads.add(fromFirstCopy(scope, wanted.get(at++)));
      }
      for (var read : reads) {
        var chunk = wanted.get(first++);
        var found = BackupCalls.done(read, "a chunk was not read");
        found = found.isPresent() ? found : fromAnyPieces(scope, chunk);
        answer.putInt(found.map(one -> one.length).orElse(-1));
        found.ifPresent(answer::put);
      }
    }
    return answer.hasRemaining()
        ? Arrays.copyOf(answer.array(), answer.position())
        : answer.array();
  }

  /** Small blobs are many: they are read side by side, and without a search. */
  private CompletionStage<Optional<byte[]>> fromFirstCopy(Scope scope, Chunk chunk) {
    var map = search.view().map();
    var nearest =
        map.slots(scope, chunk.blob()).stream()
            .filter(slot -> slot.piece() instanceof PieceId.Copy)
            .flatMap(slot -> map.member(slot.nodeId()).stream())
            .filter(search.pieces()::usable)
            .min(search.view().nearestFirst());
    if (chunk.storedBytes() > ChunkLayout.CHUNK_BYTES || nearest.isEmpty()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return search
        .pieces()
        .readChecked(nearest.get(), chunk.blob(), chunk.number())
        .handle(
            (bytes, failure) ->
                failure == null && bytes.length == lengthOf(chunk)
                    ? Optional.of(bytes)
                    : Optional.empty());
  }

  /** Only a reading from the first chunk on can be verified; the command tries again from there. */
  private Optional<byte[]> fromAnyPieces(Scope scope, Chunk chunk) throws IOException {
    if (chunk.number() == 0) {
      open = Optional.of(new BlobRead(search, scope, chunk, everywhere));
    }
    var reading = open.filter(blob -> blob.isAt(chunk));
    var found = reading.isPresent() ? reading.get().read() : Optional.<byte[]>empty();
    if (found.isEmpty()) {
      open = Optional.empty();
      everywhere = true;
    }
    return found;
  }

  /** Length of a chunk: all but the last are full. */
  public static int lengthOf(Chunk chunk) {
    long before = (long) chunk.number() * ChunkLayout.CHUNK_BYTES;
    return (int) Math.min(ChunkLayout.CHUNK_BYTES, chunk.storedBytes() - before);
  }
}
