package coffer.http;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.admission.Admission;
import coffer.http.auth.admission.DocumentPace;
import coffer.http.auth.admission.HeldBuckets;
import coffer.http.auth.admission.Meter;
import coffer.http.server.load.LoadControl;
import coffer.http.wire.S3Response;
import coffer.metrics.Metrics;
import coffer.stage.RequestScope;
import coffer.store.bucket.Buckets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The part of admission that concerns buckets and bodies: the buckets of a suspended account are
 * closed to all, unsigned requests count for the bucket's owner, and bodies keep to their limits.
 * Only then does a request wait for the node, so that a limited account holds no place meanwhile.
 */
record AdmittedCalls(
    Admission admission, Buckets buckets, DocumentPace documents, LoadControl load) {
  void register(Metrics metrics) {
    metrics.counter(
        "coffer_memory_refusals_total",
        "Requests refused because their account has used its share of memory.",
        "cause",
        () ->
            Map.of(
                "long-configurations",
                HeldBuckets.refusals(),
                "long-documents",
                documents.refusals()));
  }

  CompletionStage<S3Response> handle(
      S3Call call, Function<S3Call, CompletionStage<S3Response>> operation) {
    var account = call.caller().principal().account();
    return withinLimits(
        call,
        limited ->
            documents.handle(
                limited.request(),
                account,
                paced ->
                    load.handle(
                        paced,
                        account,
                        (admitted, turn) -> holding(limited.with(admitted, turn), operation))));
  }

  /** Counts the buckets that a call looks up, until its response has been sent. */
  private static CompletionStage<S3Response> holding(
      S3Call call, Function<S3Call, CompletionStage<S3Response>> operation) {
    var hold = HeldBuckets.of(call.request()).hold();
    return CompletableFuture.completedFuture(call.with(call.found().andThen(hold::add)))
        .thenCompose(operation)
        .thenApply(hold::untilSent)
        .whenComplete(
            (_, failure) -> {
              if (failure != null) {
                hold.release();
              }
            });
  }

  /** Without the wait for the node, for work that has a pace of its own. */
  CompletionStage<S3Response> withinLimits(
      S3Call call, Function<S3Call, CompletionStage<S3Response>> operation) {
    if (admission.isOpen()) {
      return operation.apply(call);
    }
    var guarded =
        call.with(
            bucket -> {
              call.found().accept(bucket);
              admission.requireActiveOwner(bucket.account());
            });
    var name = call.request().bucket();
    if (!(call.caller() instanceof Caller.Anonymous) || name.isEmpty() || !admission.hasLimits()) {
      return paced(guarded, admission.meter(call.caller().principal()), operation);
    }
    return RequestScope.keep(buckets.find(name.get()))
        .thenCompose(
            found ->
                found.isEmpty()
                    ? operation.apply(guarded)
                    : paced(guarded, admission.admitUnsigned(found.get().account()), operation));
  }

  private static CompletionStage<S3Response> paced(
      S3Call call, Meter meter, Function<S3Call, CompletionStage<S3Response>> operation) {
    return meter.limitsBytes()
        ? meter.handle(
            call.request(), call.turn()::pace, request -> operation.apply(call.with(request)))
        : operation.apply(call);
  }
}
