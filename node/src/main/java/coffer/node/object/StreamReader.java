package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamDecryptor;
import coffer.kms.envelope.TamperedException;
import coffer.kms.stage.Span;
import coffer.kms.stage.Step;
import coffer.kms.stage.Timeline;
import coffer.node.index.record.Extent;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.StoredRange;
import coffer.node.storage.SuspectChunks;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reader of ranges of encrypted extents. It decrypts only the segments that overlap the range,
 * and returns no byte before its segment is authenticated. What is in memory comes from {@link
 * CachedReads}; from the first piece that is not, whole chunks are read, and one ahead.
 */
final class StreamReader {
  private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
  private static final Plaintext NOTHING = new Plaintext.Whole(ByteString.emptyByteString());
  private static final int CHUNKS_IN_FLIGHT = 2;
  private static final long HELD_BYTES_MAX = (CHUNKS_IN_FLIGHT + 1L) * BlobStore.CHUNK_BYTES;
  private static final int SEGMENTS_PER_CHUNK = BlobStore.CHUNK_BYTES / Segments.STORED_BYTES;
  private static final int PROBES_MAX = 8;

  private final StreamCiphers ciphers;
  private final BlobStore blobs;
  private final StreamBufferBudget memory;
  private final CiphertextBuffers buffers;
  private final SuspectChunks suspects;

  StreamReader(
      StreamCiphers ciphers,
      BlobStore blobs,
      StreamBufferBudget memory,
      CiphertextBuffers buffers,
      SuspectChunks suspects) {
    this.suspects = suspects;
    this.ciphers = ciphers;
    this.blobs = blobs;
    this.memory = memory;
    this.buffers = buffers;
  }

  /**
   * Reads the bytes {@code [from, from + length)} of the concatenated extents. Before the stage
   * completes, the first key is unwrapped, and the first bytes and the {@link SuspectChunks} are
   * read, so that a client learns of lost data by an error and not by a broken answer.
   */
  CompletionStage<Plaintext> read(
      Bucket bucket, List<Extent> extents, long from, long length, Requester requester) {
    var slices = Slice.of(extents, from, length);
    if (slices.isEmpty()) {
      return CompletableFuture.completedFuture(NOTHING);
    }
    if (length <= Segments.PLAIN_BYTES) {
      return Timeline.keep(read(bucket, slices, requester));
    }
    var lease = memory.lease(Math.min(length, HELD_BYTES_MAX));
    return Span.begin(Step.QUEUE)
        .until(lease)
        .thenCompose(nothing -> Timeline.keep(read(bucket, slices, requester)))
        .whenComplete(
            (plaintext, failed) -> {
              if (failed != null) {
                lease.thenAccept(StreamBufferBudget.Lease::release);
              }
            })
        .thenCombine(
            lease, (plaintext, held) -> new Plaintext.Streamed(held.during(plaintext.bytes())));
  }

  private CompletionStage<Plaintext> read(Bucket bucket, List<Slice> slices, Requester requester) {
    CompletionStage<Void> probed = null;
    int probes = 0;
    for (int at = 0; at < slices.size() && probes < PROBES_MAX; at++) {
      var slice = slices.get(at);
      if (slice.extent().location() instanceof Extent.Blob blob
          && suspects.of(blob.blobId()).isPresent()) {
        probed =
            probed == null
                ? probe(bucket, slice, blob, requester)
                : probed.thenCompose(done -> probe(bucket, slice, blob, requester));
        probes++;
      }
    }
    return probed == null
        ? concatenated(bucket, slices, requester)
        : Timeline.keep(probed).thenCompose(done -> concatenated(bucket, slices, requester));
  }

  /** Reads the suspect chunk of a blob, unless the slice does not need it. */
  private CompletionStage<Void> probe(
      Bucket bucket, Slice slice, Extent.Blob blob, Requester requester) {
    if (slice.length() == 0) {
      return CompletableFuture.completedStage(null);
    }
    return ciphers
        .open(bucket, slice.extent(), requester)
        .thenCompose(
            decryptor -> {
              var range = slice.segments(decryptor);
              int first = chunk(range.firstIndex());
              int last = chunk(range.lastIndex());
              int suspect = suspects.of(blob.blobId()).orElse(SuspectChunks.ALL);
              // A file that was cut short fails its checksums from the start, and reads at its end.
              int chunk = suspect <= 0 ? last : suspect;
              if (chunk < first || chunk > last) {
                return CompletableFuture.completedStage(null);
              }
              var scope = Scope.of(bucket);
              var reads =
                  reads(
                      slice,
                      decryptor,
                      blobs.open(scope, blob.blobId(), blob.storedLength()),
                      scope,
                      blob);
              var probed = reads.read(chunk).thenCompose(reads::open);
              if (suspect <= 0 && first < last) {
                probed = probed.thenCompose(plain -> reads.read(first)).thenCompose(reads::open);
              }
              return probed.thenAccept(plain -> suspects.readable(blob.blobId()));
            });
  }

  private CompletionStage<Plaintext> concatenated(
      Bucket bucket, List<Slice> slices, Requester requester) {
    var readers = new PartReaders(blobs, Scope.of(bucket), slices, System::nanoTime);
    IntFunction<CompletionStage<Plaintext>> part =
        index -> open(bucket, slices.get(index), requester, blob -> readers.open(index, blob));
    var first = part.apply(0);
    if (slices.size() == 1) {
      return first;
    }
    var timed = Timeline.scope();
    var others =
        Source.range(1, slices.size() - 1)
            .flatMapConcat(
                index ->
                    Source.completionStageSource(
                        Timeline.within(timed, () -> part.apply(index))
                            .thenApply(Plaintext::bytes)));
    return first.thenApply(
        plaintext -> new Plaintext.Streamed(plaintext.bytes().concatLazy(others)));
  }

  private CompletionStage<Plaintext> open(
      Bucket bucket, Slice slice, Requester requester, Function<Extent.Blob, BlobReader> reader) {
    return ciphers
        .open(bucket, slice.extent(), requester)
        .thenCompose(decryptor -> opened(bucket, slice, decryptor, reader));
  }

  private CompletionStage<Plaintext> opened(
      Bucket bucket,
      Slice slice,
      StreamDecryptor decryptor,
      Function<Extent.Blob, BlobReader> reader) {
    if (slice.length() == 0 && slice.extent().plainLength() > 0) {
      return CompletableFuture.completedFuture(NOTHING);
    }
    return switch (slice.extent().location()) {
      case Extent.Inline inline ->
          CompletableFuture.completedFuture(inline(slice, decryptor, inline));
      case Extent.Blob blob -> stream(slice, decryptor, bucket, blob, reader.apply(blob));
    };
  }

  private static Plaintext inline(Slice slice, StreamDecryptor decryptor, Extent.Inline inline) {
    try {
      return new Plaintext.Whole(
          slice.decrypt(decryptor, inline.ciphertext(), 0, SEGMENTS_PER_CHUNK));
    } catch (TamperedException tampered) {
      throw damaged(slice.extent(), tampered);
    }
  }

  private CompletionStage<Plaintext> stream(
      Slice slice,
      StreamDecryptor decryptor,
      Bucket bucket,
      Extent.Blob blob,
      BlobReader replicas) {
    var scope = Scope.of(bucket);
    var cached = new CachedReads(slice, replicas, decryptor, buffers);
    Supplier<ReplicaReads> others = () -> reads(cached.rest(), decryptor, replicas, scope, blob);
    var range = slice.segments(decryptor);
    int last = chunk(range.lastIndex());
    if (chunk(range.firstIndex()) == last) {
      var found = cached.next(BlobStore.CHUNK_BYTES);
      if (cached.rest().length() == 0) {
        return CompletableFuture.completedFuture(new Plaintext.Whole(found));
      }
      var reads = others.get();
      return reads
          .read(last)
          .thenCompose(reads::open)
          .thenApply(rest -> new Plaintext.Whole(found.concat(rest)));
    }
    if (!cached.begin()) {
      return uncached(others.get(), chunk(range.firstIndex()), last);
    }
    var rest =
        Source.<ByteString, NotUsed>lazySource(
            () -> {
              if (cached.rest().length() == 0) {
                return Source.empty();
              }
              int first = chunk(cached.rest().segments(decryptor).firstIndex());
              return Source.fromGraph(new ChunkSource(others.get(), first, last, CHUNKS_IN_FLIGHT));
            });
    return CompletableFuture.completedFuture(
        new Plaintext.Streamed(cached.source().concatLazy(rest)));
  }

  /** Completes once the first of several chunks has been read. */
  private static CompletionStage<Plaintext> uncached(ReplicaReads reads, int first, int last) {
    var read = reads.read(first);
    reads.readAhead(first + 1);
    return read.thenCompose(reads::open)
        .thenApply(
            plain ->
                new Plaintext.Streamed(
                    Source.fromGraph(
                        new ChunkSource(reads, first, last, CHUNKS_IN_FLIGHT, plain))));
  }

  private static int chunk(long segment) {
    return (int) (segment / SEGMENTS_PER_CHUNK);
  }

  private ReplicaReads reads(
      Slice slice, StreamDecryptor decryptor, BlobReader replicas, Scope scope, Extent.Blob blob) {
    var range = slice.segments(decryptor);
    return new ReplicaReads(
        slice.extent(),
        replicas,
        new StoredRange(range.storedOffset(), range.storedOffset() + range.storedLength()),
        buffers,
        (stored, chunk) ->
            slice.decrypt(decryptor, stored, (long) chunk * SEGMENTS_PER_CHUNK, SEGMENTS_PER_CHUNK),
        chunk -> suspects.unreadable(scope, blob.blobId(), chunk));
  }

  static StoreException damaged(Extent extent, TamperedException tampered) {
    LOG.error("stream {} is damaged: {}", extent.streamId(), tampered.getMessage());
    return StorageFailures.lost();
  }
}
