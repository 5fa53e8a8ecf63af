package coffer.http.s3.operation.upload;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.header.HttpDates;
import coffer.http.s3.header.ObjectKeys;
import coffer.http.s3.header.WriteConditions;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.object.Uploads;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * AbortMultipartUpload: aborts an upload and deletes its parts. With a condition on the initiation
 * time, it also succeeds if the upload does not exist.
 */
public final class AbortMultipartUpload implements S3Operation {
  private final Access access;
  private final Uploads uploads;

  public AbortMultipartUpload(Access access, Uploads uploads) {
    this.access = access;
    this.uploads = uploads;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:AbortMultipartUpload", Need.WRITE)
        .thenCompose(
            bucket -> {
              var request = call.request();
              var key = ObjectKeys.of(request);
              var uploadId = UploadRequest.uploadId(request.query());
              return WriteConditions.ofAbort(bucket, request.headers())
                  .map(began -> abortIf(bucket, key, uploadId, began))
                  .orElseGet(() -> uploads.abort(bucket, key, uploadId));
            })
        .thenApply(done -> S3Response.empty(204));
  }

  /**
   * Aborts the upload if it was initiated at the given time. The time never changes, so that it can
   * be checked before.
   */
  private CompletionStage<Void> abortIf(Bucket bucket, String key, String uploadId, Instant began) {
    return uploads
        .find(bucket, key, uploadId)
        .thenCompose(
            found -> {
              if (found.isEmpty()) {
                return CompletableFuture.completedStage(null);
              }
              if (!HttpDates.seconds(found.get().initiated()).equals(began)) {
                throw new S3Exception(
                    S3Error.PreconditionFailed,
                    S3Error.PreconditionFailed.message(),
                    Map.of("Condition", "x-amz-if-match-initiated-time"));
              }
              return uploads.abort(bucket, key, uploadId);
            });
  }
}
