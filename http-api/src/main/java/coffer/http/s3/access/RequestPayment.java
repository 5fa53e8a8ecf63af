package coffer.http.s3.access;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The payer of a bucket's requests. Coffer charges nobody: it refuses the requests that AWS
 * refuses, and marks those that AWS charges. See the AWS page "Using Requester Pays buckets".
 */
public final class RequestPayment {
  /** The payer other than the bucket owner. */
  public static final String REQUESTER = "Requester";

  /** The header or query parameter by which a caller agrees to pay. */
  private static final String AGREEMENT = "x-amz-request-payer";

  private static final String DOCUMENT = "requestPayment";

  private RequestPayment() {}

  /** Whether requesters pay. */
  public static boolean isOn(Bucket bucket) {
    return bucket.configuration().documents().containsKey(DOCUMENT);
  }

  /** Returns the bucket with another payer. */
  public static Bucket in(Bucket bucket, boolean requester) {
    return requester == isOn(bucket)
        ? bucket
        : bucket.withDocument(DOCUMENT, requester ? Optional.of(REQUESTER) : Optional.empty());
  }

  /** Whether the caller has agreed to pay for the request. */
  private static boolean isAgreed(S3Call call) {
    var request = call.request();
    var payer =
        request.headers().has(AGREEMENT)
            ? request.headers().first(AGREEMENT)
            : request.query().first(AGREEMENT);
    return payer.isPresent() && payer.get().equalsIgnoreCase("requester");
  }

  /** Whether AWS would charge the caller, and not the bucket owner. */
  private static boolean isCharged(S3Call call, Bucket bucket) {
    return isOn(bucket) && !call.caller().principal().account().equals(bucket.account());
  }

  /** Handles a call, and marks the response if AWS would charge the caller for it. */
  public static CompletionStage<S3Response> mark(
      S3Call call, Function<S3Call, CompletionStage<S3Response>> handler) {
    if (!isAgreed(call)) {
      return handler.apply(call);
    }
    var charged = new AtomicBoolean();
    var watched =
        call.with(
            bucket -> {
              call.found().accept(bucket);
              if (isCharged(call, bucket)) {
                charged.set(true);
              }
            });
    return handler
        .apply(watched)
        .thenApply(
            response ->
                charged.get() ? response.with("x-amz-request-charged", "requester") : response);
  }

  /** Fails if the request needs an agreement that it lacks. Nobody can charge unsigned requests. */
  static void require(S3Call call, Bucket bucket) {
    if (isCharged(call, bucket) && (call.caller() instanceof Caller.Anonymous || !isAgreed(call))) {
      throw new S3Exception(
          S3Error.AccessDenied,
          "Access Denied: requesters pay for this bucket, and must say so by a signed request with"
              + " x-amz-request-payer: requester.");
    }
  }
}
