package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.ShardSums;

/**
 * A blob that another node sends. If this node has meanwhile fetched a complete replica from
 * others, that is kept.
 */
final class IncomingBlob implements OpenBlob {
  private final ChunkStore store;
  private final OpenBlob blob;
  private boolean begun;
  private boolean here;

  IncomingBlob(ChunkStore store, OpenBlob blob) {
    this.store = store;
    this.blob = blob;
  }

  @Override
  public BlobId id() {
    return blob.id();
  }

  @Override
  public void append(byte[] bytes, int length) {
    if (!begun) {
      begun = true;
      // During a fault, a piece may be readable although its flush has failed.
      here = store.isWritable() && store.held(blob.id()) > 0;
    }
    if (!here) {
      blob.append(bytes, length);
    }
  }

  @Override
  public void describe(ShardSums sums) {
    blob.describe(sums);
  }

  @Override
  public void finish() {
    if (!here) {
      blob.finish();
    }
  }

  @Override
  public boolean finishIfFree() {
    return here || blob.finishIfFree();
  }

  @Override
  public void abandon() {
    if (begun && !here) {
      blob.abandon();
    }
  }
}
