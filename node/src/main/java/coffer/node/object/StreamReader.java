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
import coffer.node.storage.SuspectChunks;
import coffer.store.HeapShare;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Plaintext;
import coffer.store.object.Requester;
import coffer.store.object.TransferPace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reader of ranges of encrypted extents. It decrypts only the segments that overlap the range,
 * and returns no byte before its segment is authenticated. Each read is a {@link Download}.
 */
final class StreamReader {
  private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
  private static final Plaintext NOTHING = new Plaintext.Whole(ByteString.emptyByteString());

  private static final int PROBES_MAX = 8;

  private final StreamCiphers ciphers;
  private final BlobStore blobs;
  private final StreamBufferBudget memory;
  private final CiphertextBuffers buffers;
  private final SuspectChunks suspects;
  private final Executor threads;
  private final SharedExtents shared =
      new SharedExtents(HeapShare.ofPartLists(Runtime.getRuntime().maxMemory()));

  StreamReader(
      StreamCiphers ciphers,
      BlobStore blobs,
      StreamBufferBudget memory,
      CiphertextBuffers buffers,
      SuspectChunks suspects,
      Executor threads) {
    this.threads = threads;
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
      Bucket bucket,
      List<Extent> extents,
      long from,
      long length,
      Requester requester,
      TransferPace pace) {
    var slices = Slice.of(extents, from, length);
    if (slices.isEmpty()) {
      return CompletableFuture.completedFuture(NOTHING);
    }
    if (length <= Segments.PLAIN_BYTES) {
      return begin(bucket, slices, 0, requester, TransferPace.FAST);
    }
    long bytes = Math.min(length, Download.HELD_BYTES_MAX);
    return Span.begin(Step.QUEUE)
        .until(memory.reserve(bytes))
        .thenCompose(_ -> begin(bucket, slices, bytes, requester, pace));
  }

  /**
   * @param reservedBytes none for a read so short that it needs no stream
   */
  private CompletionStage<Plaintext> begin(
      Bucket bucket,
      List<Slice> slices,
      long reservedBytes,
      Requester requester,
      TransferPace pace) {
    var share = shared.share(slices);
    if (share.isEmpty()) {
      pace.keepAdmitted();
    }
    var parts = share.orElseGet(() -> new SharedExtents.Share(slices, () -> {}));
    var download =
        new Download(
            parts.slices(),
            opener(bucket, parts.slices(), requester, pace),
            memory,
            reservedBytes,
            pace,
            threads);
    var filled =
        Timeline.keep(probe(bucket, slices, requester))
            .thenCompose(_ -> download.fill(Runnable::run));
    return Timeline.keep(filled)
        .whenComplete(
            (_, failed) -> {
              if (failed != null) {
                download.release();
                parts.release().run();
              }
            })
        .thenApply(
            _ -> {
              if (reservedBytes == 0
                  && slices.size() == 1
                  && download.readyBytes() == slices.getFirst().length()) {
                parts.release().run();
                return new Plaintext.Whole(download.take());
              }
              var source = new DownloadSource(download, pace);
              source.ended().thenRun(parts.release());
              return new Plaintext.Streamed(Source.fromGraph(source));
            });
  }

  private CompletionStage<Void> probe(Bucket bucket, List<Slice> slices, Requester requester) {
    CompletionStage<Void> probed = CompletableFuture.completedFuture(null);
    int probes = 0;
    for (int at = 0; at < slices.size() && probes < PROBES_MAX; at++) {
      var slice = slices.get(at);
      if (slice.length() > 0
          && slice.extent().location() instanceof Extent.Blob blob
          && suspects.of(blob.blobId()).isPresent()) {
        probed =
            probed
                .thenCompose(_ -> ciphers.open(bucket, slice.extent(), requester))
                .thenCompose(decryptor -> probe(Scope.of(bucket), slice, blob, decryptor));
        probes++;
      }
    }
    return probed;
  }

  /** Reads the suspect chunk of a blob, unless the slice does not need it. */
  private CompletionStage<Void> probe(
      Scope scope, Slice slice, Extent.Blob blob, StreamDecryptor decryptor) {
    var reads =
        reads(scope, blob, blobs.open(scope, blob.blobId(), blob.storedLength()), decryptor);
    int first = reads.stored(slice).firstChunk();
    int last = reads.stored(slice).lastChunk();
    int suspect = suspects.of(blob.blobId()).orElse(SuspectChunks.ALL);
    // A file that was cut short fails its checksums from the start, and reads at its end.
    int chunk = suspect <= 0 ? last : suspect;
    if (chunk < first || chunk > last) {
      return CompletableFuture.completedStage(null);
    }
    var probed = reads.readAlone(slice, chunk);
    if (suspect <= 0 && first < last) {
      probed = probed.thenCompose(plain -> reads.readAlone(slice, first));
    }
    return probed.thenAccept(plain -> suspects.readable(blob.blobId()));
  }

  private IntFunction<CompletionStage<Download.Part>> opener(
      Bucket bucket, List<Slice> slices, Requester requester, TransferPace pace) {
    var scope = Scope.of(bucket);
    var readers = new PartReaders(blobs, scope, slices, System::nanoTime);
    var timed = Timeline.scope();
    return index -> {
      var slice = slices.get(index);
      // For a slow client, the next part is not announced, since that would read it ahead.
      Function<Extent.Blob, BlobReader> reader =
          blob ->
              pace.isSlow()
                  ? blobs.open(scope, blob.blobId(), blob.storedLength())
                  : readers.open(index, blob);
      return Timeline.within(
          timed,
          () ->
              ciphers
                  .open(bucket, slice.extent(), requester)
                  .thenApply(decryptor -> part(scope, slice, decryptor, reader)));
    };
  }

  private Download.Part part(
      Scope scope,
      Slice slice,
      StreamDecryptor decryptor,
      Function<Extent.Blob, BlobReader> reader) {
    if (slice.length() == 0 && slice.extent().plainLength() > 0) {
      return new Download.Part.Decrypted(ByteString.emptyByteString());
    }
    try {
      return switch (slice.extent().location()) {
        case Extent.Inline(var ciphertext) ->
            new Download.Part.Decrypted(
                slice.decrypt(decryptor, ciphertext, 0, BlobReads.SEGMENTS_PER_CHUNK));
        case Extent.Blob blob ->
            new Download.Part.Stored(reads(scope, blob, reader.apply(blob), decryptor));
      };
    } catch (TamperedException tampered) {
      throw damaged(slice.extent(), tampered);
    }
  }

  private BlobReads reads(
      Scope scope, Extent.Blob blob, BlobReader reader, StreamDecryptor decryptor) {
    return new BlobReads(
        reader, decryptor, buffers, chunk -> suspects.unreadable(scope, blob.blobId(), chunk));
  }

  static StoreException damaged(Extent extent, TamperedException tampered) {
    LOG.error("stream {} is damaged: {}", extent.streamId(), tampered.getMessage());
    return StorageFailures.lost();
  }
}
