package coffer.node.object;

import coffer.kms.envelope.DataKeys;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.FoundObject;
import coffer.node.object.extent.Landmarks;
import coffer.node.object.extent.ObjectExtents;
import coffer.node.object.hold.ReadHolds;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.SuspectChunks;
import coffer.store.bucket.Bucket;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.stream.Materializer;

/** The encrypted streams that objects and uploads have in common, with their writer and reader. */
public final class StoredStreams {
  private final StreamCiphers ciphers;
  private final ChecksumKeys checksumKeys;
  private final ObjectChecksums checksums;
  private final StreamWriter writer;
  private final StreamReader reader;
  private final WrappingKeys wrappingKeys;
  private final RandomIds ids;
  private final Clock clock;
  private final Landmarks landmarks = new Landmarks();
  private final ReadHolds holds = new ReadHolds(System::nanoTime);

  /**
   * @param suspects learns what reads find lost, and is consulted before each
   * @param sealsChecksums whether all nodes read sealed checksums, and serve pages of extents; it
   *     must not block
   */
  public StoredStreams(
      DataKeys keys,
      BucketKeys bucketKeys,
      BlobStore blobs,
      Materializer materializer,
      Clock clock,
      SuspectChunks suspects,
      BooleanSupplier sealsChecksums) {
    this.clock = clock;
    ids = new RandomIds(new SecureRandom());
    var memory = StreamBufferBudget.ofHeap();
    checksumKeys = new ChecksumKeys(keys, sealsChecksums);
    checksums = new ObjectChecksums(checksumKeys);
    ciphers = new StreamCiphers(keys, checksumKeys);
    var buffers = CiphertextBuffers.ofHeap();
    writer = new StreamWriter(ciphers, blobs, materializer, ids, clock, memory, buffers);
    reader =
        new StreamReader(
            ciphers, blobs, memory, buffers, suspects, materializer.executionContext());
    wrappingKeys = new WrappingKeys(keys, bucketKeys, clock);
  }

  /** Looks a version up. Its extents are read in pages once all nodes can serve these. */
  CompletionStage<Optional<ObjectExtents>> find(
      ObjectIndex index, Bucket bucket, String key, Optional<String> versionId) {
    CompletionStage<? extends Optional<? extends FoundObject>> found =
        checksumKeys.levelReached().getAsBoolean()
            ? index.findPaged(bucket, key, versionId)
            : index.find(bucket, key, versionId);
    return found.thenApply(
        object -> object.map(present -> ObjectExtents.of(present, index, bucket, landmarks)));
  }

  StreamCiphers ciphers() {
    return ciphers;
  }

  ChecksumKeys checksumKeys() {
    return checksumKeys;
  }

  ObjectChecksums checksums() {
    return checksums;
  }

  StreamWriter writer() {
    return writer;
  }

  StreamReader reader() {
    return reader;
  }

  /** The blobs that are being read, which garbage collection must spare. */
  public ReadHolds holds() {
    return holds;
  }

  WrappingKeys wrappingKeys() {
    return wrappingKeys;
  }

  RandomIds ids() {
    return ids;
  }

  Clock clock() {
    return clock;
  }
}
