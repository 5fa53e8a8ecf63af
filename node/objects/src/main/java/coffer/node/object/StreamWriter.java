package coffer.node.object;

import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.StreamEncryptor;
import coffer.node.index.record.Extent;
import coffer.node.object.StreamSink.Written;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.stage.Timeline;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.Body;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Requester;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;

/**
 * The writer of streams, which turns a request body into a stored, encrypted extent that the index
 * does not refer to yet. Each stream has a new data key, and an id that the key is bound to.
 */
final class StreamWriter {
  private final StreamCiphers ciphers;
  private final BlobStore blobs;
  private final Materializer materializer;
  private final RandomIds ids;
  private final Clock clock;
  private final StreamBufferBudget memory;
  private final CiphertextBuffers buffers;

  StreamWriter(
      StreamCiphers ciphers,
      BlobStore blobs,
      Materializer materializer,
      RandomIds ids,
      Clock clock,
      StreamBufferBudget memory,
      CiphertextBuffers buffers) {
    this.ciphers = ciphers;
    this.blobs = blobs;
    this.materializer = materializer;
    this.ids = ids;
    this.clock = clock;
    this.memory = memory;
    this.buffers = buffers;
  }

  /**
   * Stores the body. The stage completes when the ciphertext is durable and the body's digests were
   * verified; after a failure, nothing stays stored. The checksum of the result may be sealed.
   *
   * @param under the sealed key that wraps the stream's data key
   */
  CompletionStage<Extent> write(
      Bucket bucket,
      int partNumber,
      SealedKey under,
      EtagRule rule,
      Body body,
      Requester requester) {
    var binding = new KeyBinding(bucket.id(), ids.next());
    return ciphers
        .fresh(under, binding, requester)
        .thenCompose(
            fresh -> {
              var encryptor = fresh.encryptor();
              return stored(bucket, body, encryptor)
                  .thenApply(
                      proved ->
                          new Extent(
                              partNumber,
                              proved.written.plainLength(),
                              binding.streamId(),
                              under,
                              fresh.wrappedKeys(),
                              encryptor.encodedHeader(),
                              proved.written.location(),
                              etag(rule, proved.digests),
                              proved.digests.checksum().map(sum -> ciphers.kept(sum, under, fresh)),
                              clock.instant()));
            });
  }

  private CompletionStage<Proved> stored(Bucket bucket, Body body, StreamEncryptor encryptor) {
    boolean isShort = body.length().orElse(Long.MAX_VALUE) <= encryptor.segments().plainBytes();
    var written =
        isShort
            ? whole(body).thenCompose(plain -> segment(bucket, plain, encryptor))
            : body.bytes()
                .runWith(
                    new StreamSink(
                        encryptor, blobs, bucket, body.length(), memory, buffers, body.pace()),
                    materializer);
    return Timeline.keep(proved(Scope.of(bucket), body, written));
  }

  /**
   * Collects a short body before it takes memory from the budget. Admission reserves none for it,
   * so stalled clients would take that of admitted transfers. A connection has one at a time.
   */
  private CompletionStage<ByteString> whole(Body body) {
    var received = body.whole();
    if (received.isPresent()) {
      return CompletableFuture.completedFuture(received.get());
    }
    var buffer = ByteBuffer.allocate((int) body.length().orElseThrow());
    return Timeline.keep(body.bytes().runFold(buffer, StreamWriter::append, materializer))
        .thenApply(
            filled -> {
              if (filled.hasRemaining()) {
                throw new StoreException(Failure.INCOMPLETE_BODY);
              }
              return ByteString.fromArrayUnsafe(filled.array());
            });
  }

  private static ByteBuffer append(ByteBuffer buffer, ByteString bytes) {
    if (bytes.copyToBuffer(buffer) < bytes.size()) {
      throw new StoreException(Failure.INCOMPLETE_BODY);
    }
    return buffer;
  }

  /**
   * Stores a stream of one segment as {@link StreamSink} would, without the overhead of a stream.
   */
  private CompletionStage<Written> segment(
      Bucket bucket, ByteString plain, StreamEncryptor encryptor) {
    int sealedLength = plain.size() + encryptor.segments().tagBytes();
    if (sealedLength <= StreamSink.INLINE_BYTES_MAX) {
      blobs.requireRoom(sealedLength);
      var inline = new Extent.Inline(sealed(plain, encryptor));
      return CompletableFuture.completedFuture(new Written(plain.size(), inline));
    }
    return Span.begin(Step.QUEUE)
        .until(memory.reserve(sealedLength))
        .thenCompose(
            _ ->
                CompletableFuture.completedFuture(plain)
                    .thenCompose(bytes -> blob(bucket, sealed(bytes, encryptor), bytes.size()))
                    .whenComplete((written, cause) -> memory.release(sealedLength)));
  }

  private static byte[] sealed(ByteString plain, StreamEncryptor encryptor) {
    return encryptor.seal(plain.toArrayUnsafe(), 0, plain.size(), true);
  }

  private CompletionStage<Written> blob(Bucket bucket, byte[] ciphertext, int plainLength) {
    var writer = StreamSink.blob(blobs, bucket, OptionalLong.of(ciphertext.length));
    writer.append(ciphertext, ciphertext.length);
    return StreamSink.finished(writer, plainLength, ciphertext.length);
  }

  private record Proved(Written written, Body.Digests digests) {}

  /** Verifies the digests, which arrive after the last byte; if that fails, the blob is deleted. */
  private CompletionStage<Proved> proved(Scope scope, Body body, CompletionStage<Written> written) {
    return written.thenCompose(
        stored -> {
          CompletionStage<Proved> proved =
              body.digests().thenApply(digests -> new Proved(stored, digests));
          return proved.whenComplete(
              (fine, cause) -> {
                if (cause != null) {
                  discard(scope, stored.location());
                }
              });
        });
  }

  /** Deletes the result of {@link #write} after the index has definitely refused it. */
  void discard(Scope scope, Extent.Location location) {
    switch (location) {
      case Extent.Inline inline -> {}
      case Extent.Blob blob -> blobs.discard(scope, blob.blobId());
    }
  }

  private String etag(EtagRule rule, Body.Digests digests) {
    return switch (rule) {
      case OPAQUE -> ids.next();
      case MD5 -> digests.md5Hex().orElseThrow();
    };
  }

  /** Keeps {@code extent} if the index accepted it, and deletes its blob if it refused. */
  <T> CompletionStage<T> committed(Bucket bucket, Extent extent, CompletionStage<T> commit) {
    return commit.whenComplete(
        (fine, cause) -> {
          if (cause != null && Failures.isRefusal(cause)) {
            discard(Scope.of(bucket), extent.location());
          }
        });
  }
}
