package coffer.node.object;

import coffer.kms.envelope.DataKeys;
import coffer.node.object.hold.ReadHolds;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.SuspectChunks;
import java.security.SecureRandom;
import java.time.Clock;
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
  private final ReadHolds holds = new ReadHolds(System::nanoTime);

  /**
   * @param suspects learns what reads find lost, and is consulted before each
   * @param sealsChecksums whether all nodes read sealed checksums; it must not block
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
