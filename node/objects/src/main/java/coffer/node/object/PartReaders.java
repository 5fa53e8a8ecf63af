package coffer.node.object;

import coffer.node.index.record.Extent;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.StoredRange;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The readers of one download's blobs. With each part it announces the next, so that the download
 * does not wait for other nodes in between. For one thread at a time, in the order of the parts.
 */
final class PartReaders {
  /** If parts take longer, the wait between them hardly counts, and what is read ahead expires. */
  static final Duration PART_TIME_MAX = Duration.ofSeconds(2);

  private final BlobStore blobs;
  private final Scope scope;
  private final List<Slice> slices;
  private final LongSupplier nanoTime;
  private long openedAt;
  private int nextIndex;
  private @Nullable BlobReader next;

  PartReaders(BlobStore blobs, Scope scope, List<Slice> slices, LongSupplier nanoTime) {
    this.blobs = blobs;
    this.scope = scope;
    this.slices = slices;
    this.nanoTime = nanoTime;
    openedAt = nanoTime.getAsLong();
  }

  /** The reader of the slice with this index, which is in this blob. */
  BlobReader open(int index, Extent.Blob blob) {
    var reader =
        next == null || index != nextIndex
            ? blobs.open(scope, blob.blobId(), blob.storedLength())
            : next;
    long before = openedAt;
    openedAt = nanoTime.getAsLong();
    boolean brisk = openedAt - before < PART_TIME_MAX.toNanos();
    nextIndex = index + 1;
    next = brisk && nextIndex < slices.size() ? announce(slices.get(nextIndex)) : null;
    return reader;
  }

  /** Only a whole part: the stored range of any other depends on its cipher. */
  private @Nullable BlobReader announce(Slice slice) {
    if (slice.length() == slice.extent().plainLength()
        && slice.extent().location() instanceof Extent.Blob(var blobId, long storedLength)) {
      var reader = blobs.open(scope, blobId, storedLength);
      reader.expect(new StoredRange(0, storedLength));
      return reader;
    }
    return null;
  }
}
