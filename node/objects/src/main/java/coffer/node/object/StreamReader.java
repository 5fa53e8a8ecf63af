package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamDecryptor;
import coffer.kms.envelope.TamperedException;
import coffer.node.index.record.Extent;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StorageFailures;
import coffer.node.storage.SuspectChunks;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.stage.Timeline;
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
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reader of ranges of encrypted extents. It decrypts only the segments that overlap the range,
 * and returns no byte before its segment is authenticated. Each read is a {@link Download}.
 */
final class StreamReader {
  private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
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

  /** Reads the bytes {@code [from, from + length)} of the concatenated extents. */
  CompletionStage<Plaintext> read(
      Bucket bucket,
      List<Extent> extents,
      long from,
      long length,
      Requester requester,
      TransferPace pace) {
    var slices = CompletableFuture.completedFuture(Slice.of(extents, from, length));
    return read(bucket, (_, _) -> slices, length, requester, pace);
  }

  /**
   * Reads slices of this total length. Before the stage completes, the first key is unwrapped, and
   * the first bytes and the {@link SuspectChunks} of the first page are read, so that a client
   * learns of lost data by an error and not by a broken answer.
   */
  CompletionStage<Plaintext> read(
      Bucket bucket, SlicePages pages, long length, Requester requester, TransferPace pace) {
    if (length <= Segments.PLAIN_BYTES) {
      return begin(bucket, pages, length, 0, requester, TransferPace.FAST);
    }
    long bytes = Math.min(length, Download.HELD_BYTES_MAX);
    return Span.begin(Step.QUEUE)
        .until(memory.reserve(bytes))
        .thenCompose(_ -> begin(bucket, pages, length, bytes, requester, pace));
  }

  /**
   * @param reservedBytes none for a read so short that it needs no stream
   */
  private CompletionStage<Plaintext> begin(
      Bucket bucket,
      SlicePages pages,
      long length,
      long reservedBytes,
      Requester requester,
      TransferPace pace) {
    var timed = Timeline.scope();
    var parts =
        new DownloadParts(
            pages, length, shared, pace, slices -> opener(bucket, slices, requester, pace, timed));
    var download = new Download(parts, length, memory, reservedBytes, pace, threads);
    var filled =
        RequestScope.keep(
                CompletableFuture.completedFuture(parts).thenCompose(DownloadParts::begin))
            .thenCompose(
                slices ->
                    slices.isEmpty()
                        ? CompletableFuture.<Void>completedFuture(null)
                        : Timeline.keep(probe(bucket, slices, requester))
                            .thenCompose(_ -> download.fill(Runnable::run)));
    return Timeline.keep(filled)
        .whenComplete(
            (_, failed) -> {
              if (failed != null) {
                download.release();
                parts.close();
              }
            })
        .thenApply(
            _ -> {
              if (reservedBytes == 0 && download.readyBytes() == length) {
                parts.close();
                return new Plaintext.Whole(download.take());
              }
              var source = new DownloadSource(download, pace);
              source.ended().thenRun(parts::close);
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

  private DownloadParts.Opener opener(
      Bucket bucket,
      List<Slice> slices,
      Requester requester,
      TransferPace pace,
      @Nullable RequestScope timed) {
    var scope = Scope.of(bucket);
    var readers = new PartReaders(blobs, scope, slices, System::nanoTime);
    return (from, to) ->
        Timeline.within(
            timed,
            () -> {
              var slice = slices.get(from);
              if (slice.length() == 0 && slice.extent().plainLength() > 0) {
                return ciphers
                    .open(bucket, slice.extent(), requester)
                    .thenApply(_ -> new Download.Part.Decrypted(ByteString.emptyByteString()));
              }
              if (!(slice.extent().location() instanceof Extent.Blob blob)) {
                return decrypted(bucket, slices.subList(from, to), requester);
              }
              return ciphers
                  .open(bucket, slice.extent(), requester)
                  .thenApply(
                      decryptor -> {
                        // For a slow client, the next part is not announced, since that would read
                        // it ahead.
                        var reader =
                            pace.isSlow()
                                ? blobs.open(scope, blob.blobId(), blob.storedLength())
                                : readers.open(from, blob);
                        return new Download.Part.Stored(
                            slice, reads(scope, blob, reader, decryptor));
                      });
            });
  }

  /** Decrypts inline slices under one sealed key. */
  private CompletionStage<Download.Part> decrypted(
      Bucket bucket, List<Slice> run, Requester requester) {
    return ciphers
        .openAll(bucket, run.stream().map(Slice::extent).toList(), requester)
        .thenApply(
            decryptors -> {
              var plain = ByteString.emptyByteString();
              for (int at = 0; at < run.size(); at++) {
                var slice = run.get(at);
                var ciphertext = ((Extent.Inline) slice.extent().location()).ciphertext();
                try {
                  plain =
                      plain.concat(
                          slice.decrypt(
                              decryptors.get(at), ciphertext, 0, BlobReads.SEGMENTS_PER_CHUNK));
                } catch (TamperedException tampered) {
                  throw damaged(slice.extent(), tampered);
                }
              }
              return new Download.Part.Decrypted(plain);
            });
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
