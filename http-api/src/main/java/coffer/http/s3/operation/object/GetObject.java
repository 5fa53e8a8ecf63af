package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.header.ReadConditions;
import coffer.http.s3.header.ResponseHeaders;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.ObjectRead.Found;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.Handle;
import coffer.store.object.Plaintext;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** GetObject: returns an object, a range of it or one of its parts. */
public final class GetObject implements S3Operation {
  private final ObjectRead read;

  public GetObject(ObjectRead read) {
    this.read = read;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return read.find(call).thenCompose(found -> answer(call, found));
  }

  private CompletionStage<S3Response> answer(S3Call call, Found<Handle> found) {
    var info = found.object().info();
    var request = call.request();
    var conditions = ReadConditions.ofRead(request.headers(), read.clock());
    return switch (conditions.evaluate(info)) {
      case FAILED -> throw conditions.refusal(info);
      case NOT_MODIFIED -> CompletableFuture.completedStage(notModified(found.bucket(), info));
      case PROCEED ->
          read.select(call, found.bucket(), found.object())
              .thenCompose(slice -> send(call, found, slice));
    };
  }

  /**
   * Sends the data. The KMS key is also checked for an empty range, so that a disabled key prevents
   * all reads.
   */
  private CompletionStage<S3Response> send(S3Call call, Found<Handle> found, SelectedBytes slice) {
    ResponseHeaders.requireSigned(call);
    return read.headers(call, found.bucket(), found.object().info(), slice)
        .thenCompose(headers -> send(call, found, slice, headers));
  }

  private CompletionStage<S3Response> send(
      S3Call call, Found<Handle> found, SelectedBytes slice, Map<String, String> headers) {
    var requester = call.requester(found.bucket());
    return call.turn()
        .download(slice.length())
        .thenCompose(
            admitted ->
                found.object().read(slice.from(), slice.length(), requester, call.turn().pace()))
        .thenApply(
            plaintext ->
                new S3Response(slice.status(), headers, content(slice.length(), plaintext)));
  }

  private static S3Response.Content content(long length, Plaintext plaintext) {
    return switch (plaintext) {
      case Plaintext.Whole(var content) -> new S3Response.Whole(content.toArrayUnsafe());
      case Plaintext.Streamed(var bytes) -> new S3Response.Streamed(length, bytes);
    };
  }

  /**
   * Returns a 304 response with the headers required by RFC 9110, section 15.4.5, and those that S3
   * adds.
   */
  static S3Response notModified(Bucket bucket, ObjectInfo info) {
    return S3Response.empty(304).withAll(ResponseHeaders.ofNotModified(bucket, info));
  }
}
