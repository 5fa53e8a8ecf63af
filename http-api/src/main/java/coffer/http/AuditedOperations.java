package coffer.http;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Errors;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.s3.routing.Route;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The execution of S3 operations, with an audit record for those that have one. */
record AuditedOperations(Buckets buckets, AuditRecords audit) {

  CompletionStage<S3Response> handle(Route route, S3Call call) {
    if (route.recording() == Route.Recording.NONE) {
      return route.handle(call);
    }
    var found = new AtomicReference<@Nullable Bucket>();
    var observed = call.with(noted(call, found));
    return CompletableFuture.<@Nullable Void>completedFuture(null)
        .thenCompose(started -> RequestScope.keep(route.handle(observed)))
        .thenCompose(
            response ->
                findForAudit(call, found)
                    .thenApply(
                        bucket -> {
                          audit.recordSuccess(route, call, bucket, response);
                          return response;
                        }))
        .exceptionallyCompose(
            failure -> {
              var refused = S3Errors.forClient(failure);
              var message = refused.getMessage() == null ? "" : refused.getMessage();
              var refusal = new AuditRecords.ErrorDetails(refused.error().code(), message);
              return findForAudit(call, found)
                  .thenCompose(
                      bucket -> {
                        audit.recordError(route, call, bucket, refusal);
                        return CompletableFuture.failedFuture(refused);
                      });
            });
  }

  private static Consumer<Bucket> noted(S3Call call, AtomicReference<@Nullable Bucket> found) {
    return bucket -> {
      found.set(bucket);
      call.found().accept(bucket);
    };
  }

  /**
   * Finds the bucket for the audit record. Looked up only if the operation has not done so, such as
   * CreateBucket or a request that was rejected early. A failed look-up does not fail the request.
   */
  private CompletionStage<Optional<Bucket>> findForAudit(
      S3Call call, AtomicReference<@Nullable Bucket> found) {
    var known = Optional.ofNullable(found.get());
    var name = call.request().bucket();
    return known.isPresent() || name.isEmpty()
        ? CompletableFuture.completedFuture(known)
        : buckets.find(name.get()).exceptionally(failure -> Optional.empty());
  }
}
