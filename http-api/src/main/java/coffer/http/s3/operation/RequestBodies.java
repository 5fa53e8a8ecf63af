package coffer.http.s3.operation;

import coffer.http.auth.S3Call;
import coffer.http.auth.sigv4.AwsChunkedDecoder;
import coffer.http.auth.sigv4.AwsChunks;
import coffer.http.auth.sigv4.ChunkSignatures;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.BodyBufferBudget.Sender;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.checksum.BodyDigests;
import coffer.http.wire.checksum.DeclaredChecksums;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Body;
import coffer.store.object.Plaintext;
import coffer.store.object.TransferPace;
import coffer.store.text.Ascii;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The decoder of request bodies in all five transfer encodings. Signature, length and checksums are
 * verified while the data is read.
 */
public final class RequestBodies {
  private static final String DECODED_LENGTH = "x-amz-decoded-content-length";

  private RequestBodies() {}

  /** A body that is still being received. */
  private record StreamedBody(
      OptionalLong length,
      Source<ByteString, NotUsed> bytes,
      CompletableFuture<Body.Digests> result,
      TransferPace pace)
      implements Body {
    @Override
    public CompletionStage<Digests> digests() {
      return result;
    }
  }

  /**
   * A body that has been received completely. Either {@link #bytes} or {@link #whole} is used.
   *
   * @param decoder decodes the content; fails if its encoding is invalid
   */
  private record BufferedBody(
      OptionalLong length,
      Supplier<ByteString> decoder,
      BodyDigests computation,
      CompletableFuture<Body.Digests> result)
      implements Body {

    private BufferedBody(
        OptionalLong length, Supplier<ByteString> decoder, BodyDigests computation) {
      this(length, decoder, computation, new CompletableFuture<>());
    }

    @Override
    public Source<ByteString, NotUsed> bytes() {
      return Source.lazySingle(this::checked);
    }

    @Override
    public CompletionStage<Digests> digests() {
      return result;
    }

    @Override
    public Optional<ByteString> whole() {
      return Optional.of(checked());
    }

    private ByteString checked() {
      try {
        var content = decoder.get().toArrayUnsafe();
        computation.update(content);
        result.complete(DigestStage.digests(computation.finish()));
        return ByteString.fromArrayUnsafe(content);
      } catch (S3Exception refused) {
        result.completeExceptionally(refused);
        throw refused;
      }
    }
  }

  /**
   * Opens the body of an upload. Fails immediately for invalid headers (MissingContentLength,
   * InvalidDigest and others).
   */
  public static Body open(S3Call call, boolean md5) {
    return open(call, md5, Optional.empty());
  }

  /**
   * Opens the body of an upload with a given default checksum algorithm.
   *
   * @param wanted the algorithm to use if the client declares no checksum; CRC64NVME if empty
   */
  public static Body open(S3Call call, boolean md5, Optional<ChecksumAlgorithm> wanted) {
    var declared = DeclaredChecksums.of(call.request().headers());
    var fallback = wanted.orElse(ChecksumAlgorithm.CRC64NVME);
    return switch (call.payload()) {
      case PayloadSigning.Hashed(var hash) ->
          plain(call, Optional.of(hash), declared, fallback, md5);
      case PayloadSigning.Unsigned() -> plain(call, Optional.empty(), declared, fallback, md5);
      case PayloadSigning.SignedPolicy ofForm ->
          plain(call, Optional.empty(), declared, fallback, md5);
      case PayloadSigning.UnsignedChunks() ->
          chunked(call, Optional.empty(), true, declared, fallback, md5);
      case PayloadSigning.SignedChunks signed ->
          chunked(call, Optional.of(signed), signed.trailer(), declared, fallback, md5);
    };
  }

  /**
   * Reads and verifies a small body completely; fails with MaxMessageLengthExceeded beyond {@code
   * maxBytes}.
   */
  public static CompletionStage<byte[]> collect(S3Call call, int maxBytes) {
    return collect(call, maxBytes, CompletableFuture.completedFuture(true));
  }

  /**
   * As {@link #collect(S3Call, int)}, for an operation that keeps what it has parsed: the body
   * counts against the budget of memory until the operation has ended.
   */
  public static <T> CompletionStage<T> process(
      S3Call call, int maxBytes, Function<byte[], CompletionStage<T>> operation) {
    var ended = new CompletableFuture<Boolean>();
    return collect(call, maxBytes, ended)
        .thenCompose(operation)
        .whenComplete((result, failure) -> ended.complete(true));
  }

  private static CompletionStage<byte[]> collect(
      S3Call call, int maxBytes, CompletionStage<?> used) {
    var body = open(call, false);
    if (body.length().orElse(0) > maxBytes) {
      throw Entity.tooLong(maxBytes);
    }
    return decoded(call.request().entity(), body)
        .collect(maxBytes, Sender.VERIFIED, used)
        .thenCompose(content -> body.digests().thenApply(digests -> content));
  }

  private static Entity decoded(Entity encoded, Body body) {
    return switch (encoded) {
      case Entity.Whole buffered -> new Entity.Whole(body.whole().orElseThrow());
      case Entity.Streamed(var length, var bytes, var runBy) ->
          new Entity.Streamed(body.length(), body.bytes(), runBy);
    };
  }

  /**
   * Creates the body of a copy from stored data and computes its checksum. Fails if the client
   * disconnects.
   */
  public static Body ofStoredObject(
      S3Call call,
      Plaintext plaintext,
      long length,
      Optional<ChecksumAlgorithm> algorithm,
      boolean md5) {
    var expected =
        new BodyDigests.Expected(
            OptionalLong.of(length),
            Optional.empty(),
            DeclaredChecksums.NONE,
            algorithm.orElse(ChecksumAlgorithm.CRC64NVME),
            md5);
    var digests = new BodyDigests(expected);
    return switch (plaintext) {
      case Plaintext.Whole(var content) ->
          new BufferedBody(OptionalLong.of(length), () -> content, digests);
      case Plaintext.Streamed(var bytes) ->
          streamed(
              untilDisconnected(call, bytes), digests, OptionalLong.of(length), TransferPace.FAST);
    };
  }

  private static Source<ByteString, ?> untilDisconnected(S3Call call, Source<ByteString, ?> bytes) {
    var connection = call.request().connection();
    return bytes.map(
        piece -> {
          if (connection.isClosed()) {
            throw new S3Exception(S3Error.RequestTimeout);
          }
          return piece;
        });
  }

  private static Body plain(
      S3Call call,
      Optional<String> sha256Hex,
      DeclaredChecksums declared,
      ChecksumAlgorithm fallback,
      boolean md5) {
    var request = call.request();
    if (declared.trailer().isPresent()) {
      throw new S3Exception(
          S3Error.InvalidRequest, "x-amz-trailer asks for a body in the aws-chunked coding.");
    }
    var length = plainLength(request);
    var digests =
        new BodyDigests(new BodyDigests.Expected(length, sha256Hex, declared, fallback, md5));
    return switch (request.entity()) {
      case Entity.Whole(var content) -> new BufferedBody(length, () -> content, digests);
      case Entity.Streamed(var contentLength, var bytes, var runBy) ->
          streamed(bytes, digests, length, call.turn().pace());
    };
  }

  /**
   * The length of a body that is not declared as aws-chunked. One that is longer than its decoded
   * length has the framing all the same, which must not become content.
   */
  private static OptionalLong plainLength(S3Request request) {
    if (!request.headers().has(DECODED_LENGTH)) {
      return request.contentLength();
    }
    long decoded = decodedLength(request);
    if (request.contentLength().orElse(decoded) != decoded) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "x-amz-decoded-content-length differs from Content-Length, but x-amz-content-sha256 has"
              + " no STREAMING value that declares the aws-chunked coding.");
    }
    return OptionalLong.of(decoded);
  }

  private static Body chunked(
      S3Call call,
      Optional<PayloadSigning.SignedChunks> signing,
      boolean trailer,
      DeclaredChecksums declared,
      ChecksumAlgorithm fallback,
      boolean md5) {
    var request = call.request();
    if (declared.trailer().isPresent() && !trailer) {
      throw new S3Exception(
          S3Error.InvalidRequest, "x-amz-trailer asks for a payload with a trailer.");
    }
    long decodedLength = decodedLength(request);
    var length = OptionalLong.of(decodedLength);
    var digests =
        new BodyDigests(
            new BodyDigests.Expected(length, Optional.empty(), declared, fallback, md5));
    var chunks =
        new AwsChunks(
            signing.map(ChunkSignatures::new), decodedLength, trailer, declared.trailer(), digests);
    return switch (request.entity()) {
      case Entity.Whole(var encoded) ->
          new BufferedBody(length, () -> chunks.decodeWhole(encoded), digests);
      case Entity.Streamed(var contentLength, var bytes, var runBy) ->
          streamed(bytes.via(new AwsChunkedDecoder(chunks)), digests, length, call.turn().pace());
    };
  }

  private static long decodedLength(S3Request request) {
    var values = request.headers().all(DECODED_LENGTH);
    if (values.isEmpty()) {
      throw new S3Exception(S3Error.MissingContentLength);
    }
    var text = values.getFirst();
    boolean number =
        values.size() == 1
            && !text.isEmpty()
            && text.length() <= 18
            && Ascii.only(text, Ascii::isDigit);
    if (!number) {
      throw new S3Exception(
          S3Error.InvalidArgument, "x-amz-decoded-content-length must be a number of bytes.");
    }
    return Long.parseLong(text);
  }

  private static StreamedBody streamed(
      Source<ByteString, ?> source, BodyDigests digests, OptionalLong length, TransferPace pace) {
    var result = new CompletableFuture<Body.Digests>();
    var bytes =
        source
            .mapMaterializedValue(ignored -> NotUsed.getInstance())
            .via(new DigestStage(digests, length, result));
    return new StreamedBody(length, bytes, result, pace);
  }
}
