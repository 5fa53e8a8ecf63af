package coffer.node.storage.disk;

import coffer.node.peer.placement.PieceId;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ShardSums;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A shard of a {@linkplain PieceId#isSmall small} blob that is being written. It is stored as a
 * packed blob of one chunk: its only cell, and then the {@link ShardSums}.
 */
final class PackedShard implements OpenBlob {
  private final PackedBlob packed;

  /** Waits here for the sums. */
  private byte @Nullable [] chunk;

  private @Nullable ShardSums sums;
  private boolean written;

  PackedShard(PackedBlob packed) {
    this.packed = packed;
  }

  /** The length of the sums at the end of a packed piece; 0 for a copy. */
  static int sumsBytes(BlobId piece) {
    return piece.isShard() ? ShardSums.bytesOf(((PieceId.Shard) piece.piece()).code()) : 0;
  }

  static byte[] cellIn(BlobId shard, byte[] chunk) {
    return Arrays.copyOf(chunk, chunk.length - sumsBytes(shard));
  }

  static ShardSums sumsIn(BlobId shard, byte[] chunk) {
    return ShardSums.of(Arrays.copyOfRange(chunk, chunk.length - sumsBytes(shard), chunk.length));
  }

  @Override
  public BlobId id() {
    return packed.id();
  }

  @Override
  public void append(byte[] bytes, int length) {
    int whole = length + sumsBytes(id());
    if (chunk != null || written || whole > ChunkLayout.CHUNK_BYTES) {
      throw new IllegalArgumentException("too long for the shard of a small blob");
    }
    chunk = Arrays.copyOf(bytes, whole);
  }

  @Override
  public void describe(ShardSums all) {
    sums = all;
  }

  @Override
  public boolean finishIfFree() {
    write();
    return packed.finishIfFree();
  }

  @Override
  public void finish() {
    write();
    packed.finish();
  }

  private void write() {
    if (written) {
      return;
    }
    if (chunk == null || sums == null) {
      throw new IllegalArgumentException("a shard needs its cell and the sums of shards");
    }
    int length = chunk.length - sumsBytes(id());
    if (!sums.describes((PieceId.Shard) id().piece(), ShardSums.Sum.ofCell(chunk, length))) {
      throw new ChunkStoreException(Kind.DAMAGED, "shard " + id() + " does not have its checksum");
    }
    System.arraycopy(sums.bytes(), 0, chunk, length, chunk.length - length);
    packed.appendShard(chunk, length);
    chunk = null;
    written = true;
  }

  @Override
  public void abandon() {
    packed.abandon();
  }
}
