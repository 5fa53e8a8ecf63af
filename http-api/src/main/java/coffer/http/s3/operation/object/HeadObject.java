package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.header.ReadConditions;
import coffer.http.s3.header.ResponseHeaders;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.ObjectRead.Found;
import coffer.http.wire.S3Response;
import coffer.store.object.Objects.Described;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** HeadObject: returns the headers of GetObject without reading the data. */
public final class HeadObject implements S3Operation {
  private final ObjectRead read;

  public HeadObject(ObjectRead read) {
    this.read = read;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return read.info(call).thenCompose(found -> answer(call, found));
  }

  private CompletionStage<S3Response> answer(S3Call call, Found<Described> found) {
    var info = found.object().info();
    var conditions = ReadConditions.ofRead(call.request().headers(), read.clock());
    return switch (conditions.evaluate(info)) {
      case FAILED -> throw conditions.refusal(info);
      case NOT_MODIFIED ->
          CompletableFuture.completedFuture(GetObject.notModified(found.bucket(), info));
      case PROCEED -> {
        ResponseHeaders.requireSigned(call);
        yield read.select(call, found.bucket(), found.object())
            .thenCompose(
                slice ->
                    read.headers(call, found.bucket(), info, slice)
                        .thenApply(
                            headers ->
                                new S3Response(
                                    slice.status(),
                                    headers,
                                    new S3Response.LengthOnly(slice.length()))));
      }
    };
  }
}
