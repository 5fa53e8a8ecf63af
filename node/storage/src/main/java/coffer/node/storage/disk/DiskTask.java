package coffer.node.storage.disk;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.storage.BlobId;
import coffer.node.storage.ShardSums;
import coffer.node.storage.StoredRange;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;

/**
 * What a {@link StorageActor} can be asked to do. Tasks stay inside the process, and carry chunks
 * by reference.
 *
 * @param <T> the result
 */
sealed interface DiskTask<T> {
  /** The kinds of work. Each has threads of its own, so that no read waits for a flush. */
  enum Kind {
    READ,
    WRITE,
    /** Waits while the catalogue is audited. */
    LOOKUP,
    /** One at a time: the next flush covers all blobs that have waited for it. */
    FLUSH,
    MAINTENANCE
  }

  /** Who waits for a task. */
  enum Priority {
    CLIENT,
    BACKGROUND
  }

  /** Blocks. */
  T run(ChunkStore store);

  default Kind kind() {
    return switch (this) {
      case Read _, ReadRange _, Held _, Sums _ -> Kind.READ;
      case Append _, Reread _, Finish _, Abandon _, Delete _ -> Kind.WRITE;
      case Pieces _ -> Kind.LOOKUP;
      case Flush _ -> Kind.FLUSH;
      case Maintain _ -> Kind.MAINTENANCE;
    };
  }

  default Priority priority() {
    return switch (this) {
      // Clients authenticate what they read, and need no checksum.
      case Read read -> read.how.verified() ? Priority.BACKGROUND : Priority.CLIENT;
      case ReadRange _ -> Priority.CLIENT;
      case Pieces(var blobs) -> blobs.size() > 1 ? Priority.BACKGROUND : Priority.CLIENT;
      case Held _, Sums _, Delete _, Maintain _ -> Priority.BACKGROUND;
      case OfStream<?> task -> task.stream().priority();
    };
  }

  /** Whether a full queue may refuse it; what frees room is never refused. */
  default boolean isRefusable() {
    return switch (this) {
      case Read _, ReadRange _, Held _, Sums _, Pieces _, Maintain _ -> true;
      case Delete _, Abandon _ -> false;
      case OfStream<?> task -> !task.stream().isAdmitted();
    };
  }

  record Read(BlobId piece, int chunk, ChunkReading how) implements DiskTask<byte[]> {
    @Override
    public byte[] run(ChunkStore store) {
      return store.reads().read(piece, chunk, how);
    }
  }

  record ReadRange(BlobId piece, StoredRange range) implements DiskTask<byte[]> {
    @Override
    public byte[] run(ChunkStore store) {
      return store.reads().readRange(piece, range);
    }
  }

  record Held(List<BlobId> pieces) implements DiskTask<int[]> {
    @Override
    public int[] run(ChunkStore store) {
      return pieces.stream().mapToInt(store::held).toArray();
    }
  }

  record Sums(BlobId shard) implements DiskTask<ShardSums> {
    @Override
    public ShardSums run(ChunkStore store) {
      return store.reads().sums(shard);
    }
  }

  record Pieces(List<BlobId> blobs) implements DiskTask<List<HeldBlob>> {
    @Override
    public List<HeldBlob> run(ChunkStore store) {
      return store.catalogue().pieces(blobs);
    }
  }

  /**
   * @param allPieces whether an id stands for all pieces of its blob
   */
  record Delete(List<BlobId> ids, boolean allPieces) implements DiskTask<Done> {
    @Override
    public Done run(ChunkStore store) {
      store.delete(allPieces ? store.catalogue().withPieces(ids) : ids);
      return Done.done();
    }
  }

  record Maintain() implements DiskTask<Done> {
    @Override
    public Done run(ChunkStore store) {
      store.maintain();
      return Done.done();
    }
  }

  /** A step in writing a piece. Those of one stream run one at a time, in order. */
  sealed interface OfStream<T> extends DiskTask<T> {
    WriteStream stream();
  }

  record Append(WriteStream stream, byte[] bytes, int length) implements OfStream<Done> {
    @Override
    public Done run(ChunkStore store) {
      stream.append(bytes, length);
      return Done.done();
    }
  }

  record Reread(WriteStream stream, int chunk) implements OfStream<byte[]> {
    @Override
    public byte[] run(ChunkStore store) {
      return stream.reread(chunk);
    }
  }

  /** Gives false if another blob's flush is in progress; then a {@link Flush} must follow. */
  record Finish(WriteStream stream, Optional<ShardSums> sums) implements OfStream<Boolean> {
    @Override
    public Boolean run(ChunkStore store) {
      return stream.finishIfFree(sums);
    }
  }

  record Flush(WriteStream stream) implements OfStream<Done> {
    @Override
    public Done run(ChunkStore store) {
      stream.finish();
      return Done.done();
    }
  }

  record Abandon(WriteStream stream) implements OfStream<Done> {
    @Override
    public Done run(ChunkStore store) {
      stream.abandon();
      return Done.done();
    }
  }
}
