package coffer.http.auth.admission;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The answer to a request beyond a rate limit. It is held back, because refusing a client that
 * repeats at once would cost the node nearly as much as serving it.
 */
public final class RateRefusal {
  /** The element that tells it from the SlowDown of a node that is busy. */
  private static final String MARK = "LimitedAccount";

  /** The same, where the caller need not know the account. */
  private static final String BUCKET_MARK = "LimitedBucket";

  private static final long HOLD_MILLIS_MIN = 500;
  private static final long HOLD_MILLIS_MAX = 1000;

  /** The server reads and discards this much of a refused body, or the client sees no answer. */
  private static final long DISCARDED_BYTES_MAX = 8 << 20;

  private static final long DISCARDED_BYTES_PER_MILLI = 2 << 10;

  private RateRefusal() {}

  static S3Exception of(String account, String why) {
    return new S3Exception(
        S3Error.SlowDown, S3Error.SlowDown.message() + " " + why, Map.of(MARK, account));
  }

  static S3Exception ofBucket(String bucket, String why) {
    return new S3Exception(
        S3Error.SlowDown, S3Error.SlowDown.message() + " " + why, Map.of(BUCKET_MARK, bucket));
  }

  public static boolean is(Throwable failure) {
    return failure instanceof S3Exception refused
        && (refused.details().containsKey(MARK) || refused.details().containsKey(BUCKET_MARK));
  }

  /** Answers after a time that differs, so that refused clients do not return together. */
  public static CompletionStage<S3Response> held(S3Request request, S3Response refusal) {
    long millis = ThreadLocalRandom.current().nextLong(HOLD_MILLIS_MIN, HOLD_MILLIS_MAX);
    if (request.entity() instanceof Entity.Streamed body && !request.headers().has("expect")) {
      long discarded = Math.min(body.length().orElse(DISCARDED_BYTES_MAX), DISCARDED_BYTES_MAX);
      millis += discarded / DISCARDED_BYTES_PER_MILLI;
    }
    return new CompletableFuture<S3Response>()
        .completeAsync(
            () -> refusal, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
  }
}
