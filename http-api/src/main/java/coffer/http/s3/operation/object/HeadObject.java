package coffer.http.s3.operation.object;

import coffer.http.auth.S3Call;
import coffer.http.s3.header.ReadConditions;
import coffer.http.s3.header.ResponseHeaders;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.object.ObjectRead.Found;
import coffer.http.s3.operation.object.ObjectRead.SelectedBytes;
import coffer.http.wire.S3Response;
import coffer.store.object.ObjectInfo;
import java.util.concurrent.CompletionStage;

/** HeadObject: returns the headers of GetObject without reading the data. */
public final class HeadObject implements S3Operation {
  private final ObjectRead read;

  public HeadObject(ObjectRead read) {
    this.read = read;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return read.info(call).thenApply(found -> answer(call, found));
  }

  private S3Response answer(S3Call call, Found<ObjectInfo> found) {
    var info = found.object();
    var request = call.request();
    var conditions = ReadConditions.ofRead(request.headers(), read.clock());
    return switch (conditions.evaluate(info)) {
      case FAILED -> throw conditions.refusal(info);
      case NOT_MODIFIED -> GetObject.notModified(found.bucket(), info);
      case PROCEED -> {
        ResponseHeaders.requireSigned(call);
        var slice = SelectedBytes.of(request.headers(), request.query(), info);
        yield new S3Response(
            slice.status(),
            read.headers(call, found.bucket(), info, slice),
            new S3Response.LengthOnly(slice.length()));
      }
    };
  }
}
