package coffer.http.auth.admission;

import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The allowances that one request draws on. A body that is already in memory is only charged; a
 * stream is slowed down by back-pressure, and holds no thread while it waits.
 */
public final class Meter {
  static final Meter FREE = new Meter(List.of(), System::nanoTime);

  private final List<Allowance> allowances;
  private final LongSupplier nanoTime;

  Meter(List<Allowance> allowances, LongSupplier nanoTime) {
    this.allowances = allowances;
    this.nanoTime = nanoTime;
  }

  /** Takes one request from all allowances or from none; returns why not. */
  Optional<String> takeRequest() {
    long now = nanoTime.getAsLong();
    for (int at = 0; at < allowances.size(); at++) {
      var refusal = allowances.get(at).takeRequest(now);
      if (refusal.isPresent()) {
        allowances.subList(0, at).forEach(Allowance::returnRequest);
        return refusal;
      }
    }
    return Optional.empty();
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

  /** The response with a body that is charged as it is sent. */
  public S3Response paced(S3Response response) {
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
