package coffer.http.auth.admission;

import coffer.cache.Caches;
import coffer.http.wire.BodyBufferBudget;
import coffer.http.wire.DocumentThreads;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.worker.TokenBucket;
import com.github.benmanes.caffeine.cache.Cache;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The pace at which an account may send long XML documents while the node serves other accounts
 * too. A parsed document is many times as large as its text, and the collector stops all requests
 * while it copies one. So a document waits until the account's earlier ones and their answers are
 * paid for. Thread-safe.
 */
public final class DocumentPace {
  /** Another account counts as being served for so long after its last request. */
  static final long COMPANY_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  /** Each second pays for this part of the heap. */
  private static final int HEAP_DIVISOR = 32;

  private static final int ACCOUNTS_BYTES_MAX = 256 << 10;

  private final double bytesPerSecond;
  private final LongSupplier nanoTime;
  private final LongFunction<Executor> afterNanos;

  @GuardedBy("this")
  private final Cache<String, TokenBucket> debts =
      Caches.<String, TokenBucket>ofBytes(ACCOUNTS_BYTES_MAX, (_, _) -> 0).build();

  /** The account of the last request, and when it followed a request of another one. */
  private record Last(String account, long since) {}

  private volatile Last last;
  private final LongAdder refused = new LongAdder();

  DocumentPace(long heapBytes, LongSupplier nanoTime, LongFunction<Executor> afterNanos) {
    this.bytesPerSecond = (double) heapBytes / HEAP_DIVISOR;
    this.nanoTime = nanoTime;
    this.afterNanos = afterNanos;
    this.last = new Last("", nanoTime.getAsLong() - COMPANY_NANOS);
  }

  public static DocumentPace ofHeap() {
    return new DocumentPace(
        Runtime.getRuntime().maxMemory(),
        System::nanoTime,
        nanos ->
            nanos == 0
                ? Runnable::run
                : CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS));
  }

  /** Handles any request; one with a long document first waits, or fails with SlowDown. */
  public CompletionStage<S3Response> handle(
      S3Request request,
      String account,
      Function<S3Request, CompletionStage<S3Response>> operation) {

    if (!last.account().equals(account)) {
      last = new Last(account, nanoTime.getAsLong());
    }
    if (!(request.entity() instanceof Entity.Streamed body)
        || !isDocument(request)
        || !mayBeLong(body)
        || nanoTime.getAsLong() - last.since() >= COMPANY_NANOS) {
      return operation.apply(request);
    }
    long declared = body.length().orElse(0);
    long wait = take(account, declared);
    if (wait > WAIT_NANOS_MAX) {
      take(account, -declared);
      refused.increment();
      return CompletableFuture.failedStage(
          RateRefusal.of(account, "This account sends long XML documents faster than its share."));
    }
    var charged =
        body.length().isPresent()
            ? request
            : request.with(request.contentLength(), counted(body, account));
    var turn = CompletableFuture.supplyAsync(() -> charged, afterNanos.apply(wait));
    return RequestScope.keep(Span.begin(Step.QUEUE).watch(turn))
        .thenCompose(operation)
        .thenApply(
            response -> {
              if (response.content() instanceof S3Response.Whole(var bytes)) {
                take(account, bytes.length);
              }
              return response;
            });
  }

  public long refusals() {
    return refused.sum();
  }

  /** The documents of an object, such as its tags, are short. */
  private static boolean isDocument(S3Request request) {
    return request.method().equals("POST")
        ? request.query().has("delete") || request.query().has("uploadId")
        : request.key().isEmpty();
  }

  /** A body above the limit is refused unread. */
  private static boolean mayBeLong(Entity.Streamed body) {
    long length = body.length().orElse(BodyBufferBudget.BODY_BYTES_MAX);
    return length >= DocumentThreads.BYTES_MIN && length <= BodyBufferBudget.BODY_BYTES_MAX;
  }

  private Entity counted(Entity.Streamed body, String account) {
    var bytes =
        body.bytes()
            .map(
                piece -> {
                  take(account, piece.size());
                  return piece;
                });
    return new Entity.Streamed(bytes, body.materializer());
  }

  /** Charges an account, and returns the nanoseconds until its earlier bytes are paid for. */
  private synchronized long take(String account, long bytes) {
    long now = nanoTime.getAsLong();
    var debt = debts.get(account, _ -> new TokenBucket(0, now));
    debt.fill(bytesPerSecond, 0, now);
    return debt.nanosUntil(debt.take((double) bytes), bytesPerSecond);
  }
}
