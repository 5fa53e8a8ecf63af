package coffer.node.storage.catalogue;

import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.BlobId;
import java.nio.ByteBuffer;

/**
 * What the catalogue knows of a blob.
 *
 * @param chunks their number; 0 if the copy is incomplete
 */
public record Entry(BlobId blob, int chunks, long storedBytes) {
  public static int partitionOf(BlobId blob) {
    var id = ByteBuffer.wrap(blob.name());
    return Partitions.of(id.getLong(0), id.getLong(Long.BYTES));
  }

  public int partition() {
    return partitionOf(blob);
  }

  public HeldBlob held() {
    return new HeldBlob(blob.hex(), chunks, storedBytes);
  }
}
