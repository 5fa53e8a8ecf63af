package coffer.http.auth.admission;

import coffer.http.auth.admission.SlotLease.Wait;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.object.Plaintext;
import coffer.store.object.TransferPace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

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
   *
   * @param pace is asked only while a body is moving
   */
  public CompletionStage<S3Response> handle(
      S3Request request,
      Supplier<TransferPace> pace,
      Function<S3Request, CompletionStage<S3Response>> operation) {
    if (!Transfer.isPossible(request)) {
      return operation.apply(paced(request)).thenApply(this::paced);
    }
    var lease = new SlotLease(nanoTime, () -> pace.get().keepSlow());
    CompletionStage<Boolean> turn = CompletableFuture.completedFuture(true);
    for (var allowance : allowances) {
      turn = turn.thenCompose(earlier -> slot(allowance, lease));
    }
    return RequestScope.keep(Span.begin(Step.QUEUE).watch(turn))
        .thenCompose(taken -> operation.apply(paced(request, lease)))
        .thenApply(response -> paced(response, lease).whenSent(lease::end))
        .whenComplete(
            (response, failure) -> {
              if (failure != null) {
                lease.end();
              }
            });
  }

  private CompletionStage<Boolean> slot(Allowance allowance, SlotLease lease) {
    var slots = allowance.transfers();
    return slots
        .take()
        .thenApply(
            taken -> {
              if (!taken) {
                throw refusal.apply(allowance.bytesRefusal());
              }
              lease.add(slots);
              return true;
            });
  }

  public boolean limitsBytes() {
    return this != FREE && allowances.stream().anyMatch(Allowance::limitsBytes);
  }

  /** The request with a body that is charged as it is read. */
  public S3Request paced(S3Request request) {
    return paced(request, withoutSlots());
  }

  private S3Request paced(S3Request request, SlotLease lease) {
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
              request.contentLength(),
              new Entity.Streamed(
                  length,
                  bytes.via(new PacedBody(this, lease, Wait.CLIENT, Wait.STORE)),
                  materializer));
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
      case Plaintext.Streamed(var bytes) ->
          new Plaintext.Streamed(
              bytes.via(new PacedBody(this, withoutSlots(), Wait.STORE, Wait.STORE)));
    };
  }

  /** The response with a body that is charged as it is sent. */
  S3Response paced(S3Response response) {
    return paced(response, withoutSlots());
  }

  private S3Response paced(S3Response response, SlotLease lease) {
    var stage = new PacedBody(this, lease, Wait.STORE, Wait.CLIENT);
    return switch (response.content()) {
      case S3Response.Whole(var bytes) -> {
        takeBytes(bytes.length);
        yield response;
      }
      case S3Response.Streamed(var length, var bytes) ->
          response.with(new S3Response.Streamed(length, bytes.via(stage)));
      case S3Response.Chunked(var bytes) -> response.with(new S3Response.Chunked(bytes.via(stage)));
      case S3Response.Empty _, S3Response.LengthOnly _ -> response;
    };
  }

  private SlotLease withoutSlots() {
    return new SlotLease(nanoTime, () -> {});
  }

  /** The most that a body takes at a time. */
  int sliceBytes() {
    return allowances.stream().mapToInt(Allowance::sliceBytes).min().orElseThrow();
  }

  /** Returns the nanoseconds until all allowances have paid. */
  long takeBytes(long count) {
    long now = nanoTime.getAsLong();
    long wait = 0;
    for (var allowance : allowances) {
      wait = Math.max(wait, allowance.takeBytes(count, now));
    }
    return wait;
  }
}
