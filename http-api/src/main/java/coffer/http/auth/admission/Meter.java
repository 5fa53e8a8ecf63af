package coffer.http.auth.admission;

import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.stage.RequestScope;
import coffer.kms.stage.Span;
import coffer.kms.stage.Step;
import coffer.store.object.Plaintext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The allowances that one request draws on. A body that is already in memory is only charged; a
 * stream is slowed down by back-pressure, and holds no thread while it waits.
 */
public final class Meter {
  static final Meter FREE = new Meter(List.of(), System::nanoTime, IllegalStateException::new);

  private final List<Allowance> allowances;
  private final LongSupplier nanoTime;
  private final Function<String, RuntimeException> refusal;

  /**
   * @param refusal counts a refusal, and makes its error from the reason
   */
  Meter(
      List<Allowance> allowances,
      LongSupplier nanoTime,
      Function<String, RuntimeException> refusal) {
    this.refusal = refusal;
    this.allowances = allowances;
    this.nanoTime = nanoTime;
  }

  /** Takes one request from all allowances or from none. Fails with SlowDown. */
  void takeRequest() {
    long now = nanoTime.getAsLong();
    for (int at = 0; at < allowances.size(); at++) {
      var reason = allowances.get(at).takeRequest(now);
      if (reason.isPresent()) {
        allowances.subList(0, at).forEach(Allowance::returnRequest);
        throw refusal.apply(reason.get());
      }
    }
  }

  /**
   * Handles a request within the limits of bytes. One that may be large first waits for its turn,
   * and fails with SlowDown if that does not come.
   */
  public CompletionStage<S3Response> handle(
      S3Request request, Function<S3Request, CompletionStage<S3Response>> operation) {
    if (!Transfer.isPossible(request)) {
      return operation.apply(paced(request)).thenApply(this::paced);
    }
    var ended = new CompletableFuture<Boolean>();
    CompletionStage<Boolean> turn = CompletableFuture.completedFuture(true);
    for (var allowance : allowances) {
      turn = turn.thenCompose(earlier -> slot(allowance, ended));
    }
    return RequestScope.keep(Span.begin(Step.QUEUE).watch(turn))
        .thenCompose(taken -> operation.apply(paced(request)))
        .thenApply(response -> paced(response).whenSent(() -> ended.complete(true)))
        .whenComplete(
            (response, failure) -> {
              if (failure != null) {
                ended.complete(false);
              }
            });
  }

  private CompletionStage<Boolean> slot(Allowance allowance, CompletableFuture<Boolean> ended) {
    var slots = allowance.transfers();
    return slots
        .take()
        .thenApply(
            taken -> {
              if (!taken) {
                throw refusal.apply(allowance.bytesRefusal());
              }
              ended.thenRun(slots::release);
              return true;
            });
  }

  public boolean limitsBytes() {
    return this != FREE && allowances.stream().anyMatch(Allowance::limitsBytes);
  }

  /** The request with a body that is charged as it is read. */
  public S3Request paced(S3Request request) {
    if (!limitsBytes()) {
      return request;
    }
    return switch (request.entity()) {
      case Entity.Whole(var content) -> {
        takeBytes(content.size());
        yield request;
      }
      case Entity.Streamed(var length, var bytes, var materializer) ->
          request.with(
              request.contentLength(), new Entity.Streamed(length, paced(bytes), materializer));
    };
  }

  /** The source of a copy, charged as it is read. */
  public Plaintext paced(Plaintext copied) {
    if (!limitsBytes()) {
      return copied;
    }
    return switch (copied) {
      case Plaintext.Whole(var content) -> {
        takeBytes(content.size());
        yield copied;
      }
      case Plaintext.Streamed(var bytes) -> new Plaintext.Streamed(paced(bytes));
    };
  }

  /** The response with a body that is charged as it is sent. */
  S3Response paced(S3Response response) {
    return switch (response.content()) {
      case S3Response.Whole(var bytes) -> {
        takeBytes(bytes.length);
        yield response;
      }
      case S3Response.Streamed(var length, var bytes) ->
          response.with(new S3Response.Streamed(length, paced(bytes)));
      case S3Response.Chunked(var bytes) -> response.with(new S3Response.Chunked(paced(bytes)));
      case S3Response.Empty _, S3Response.LengthOnly _ -> response;
    };
  }

  private <M> Source<ByteString, M> paced(Source<ByteString, M> bytes) {
    return bytes.mapConcat(this::slices).mapAsync(1, this::whenPaid);
  }

  private List<ByteString> slices(ByteString piece) {
    int most = allowances.stream().mapToInt(Allowance::sliceBytes).min().orElseThrow();
    var slices = new ArrayList<ByteString>();
    for (int at = 0; at < piece.size(); at += most) {
      slices.add(piece.slice(at, Math.min(piece.size(), at + most)));
    }
    return slices;
  }

  private CompletionStage<ByteString> whenPaid(ByteString slice) {
    long wait = takeBytes(slice.size());
    return wait == 0
        ? CompletableFuture.completedFuture(slice)
        : new CompletableFuture<ByteString>().completeOnTimeout(slice, wait, TimeUnit.NANOSECONDS);
  }

  /** Returns the nanoseconds until all allowances have paid. */
  private long takeBytes(long count) {
    long now = nanoTime.getAsLong();
    long wait = 0;
    for (var allowance : allowances) {
      wait = Math.max(wait, allowance.takeBytes(count, now));
    }
    return wait;
  }
}
