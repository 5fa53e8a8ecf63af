package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Entity;
import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The body of a request. If the request fails early, the rest of the body is read and discarded up
 * to a limit, because closing a connection with unread data resets it, and the client would never
 * receive the error.
 */
final class IncomingEntity {
  private static final Duration DRAIN_TIME_MAX = Duration.ofSeconds(5);

  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final AtomicBoolean opened = new AtomicBoolean();
  private final HttpRequest request;
  private final Entity body;
  private final Materializer materializer;

  /**
   * @param whenOpened runs when the body begins to be read
   */
  IncomingEntity(HttpRequest request, Materializer materializer, Runnable whenOpened) {
    this.request = request;
    this.materializer = materializer;
    if (request.entity() instanceof HttpEntity.Strict strict) {
      this.body = new Entity.Whole(strict.getData());
      ended.complete(null);
    } else {
      var entity = request.entity();
      this.body =
          new Entity.Streamed(
              entity.getContentLengthOption(),
              lazily(entity.getDataBytes(), whenOpened),
              materializer);
    }
  }

  private Source<ByteString, ?> lazily(Source<ByteString, ?> data, Runnable whenOpened) {
    return Source.lazySource(
        () -> {
          opened.set(true);
          whenOpened.run();
          return data.via(new DrainOnCancel(ended)).mapError(Throwable.class, this::explained);
        });
  }

  /** A broken connection is an incomplete body, and no error of the node. */
  private Throwable explained(Throwable failure) {
    var cause =
        request
            .getAttribute(OutgoingResponses.KEY)
            .map(all -> all.explain(failure))
            .orElse(failure);
    return cause instanceof S3Exception ? cause : new S3Exception(S3Error.IncompleteBody);
  }

  /** The body. A stream can be run once; {@code 100 Continue} is sent when it is pulled. */
  Entity body() {
    return body;
  }

  /**
   * Whether the client expects {@code 100 Continue} before sending an empty body. Pekko HTTP
   * responds to such a request without it, and botocore then takes the next response on the
   * connection for this one's (boto/botocore#3755). The connection must therefore be closed.
   */
  boolean expectsContinueForEmptyBody() {
    return request.entity() instanceof HttpEntity.Strict strict
        && strict.getData().isEmpty()
        && (request.method() == HttpMethods.PUT || request.method() == HttpMethods.POST)
        && request.getHeader("expect").isPresent();
  }

  boolean hasEnded() {
    return ended.isDone();
  }

  /** Runs the action when the body has been read. */
  void whenEnded(Runnable action) {
    ended.whenComplete((nothing, failed) -> action.run());
  }

  /**
   * Completes when the rest of the body has been read or the limit is reached.
   *
   * @param drains permits for bodies that no operation has begun to read. Without one, the
   *     connection ends with the response, and its input is discarded without being decrypted.
   */
  CompletionStage<Void> drained(Semaphore drains) {
    boolean unread = !opened.get();
    if (ended.isDone()
        || (unread && (request.getHeader("expect").isPresent() || !drains.tryAcquire()))) {
      return CompletableFuture.completedFuture(null);
    }
    var drained = ended.copy();
    Timeouts.SHARED.unless(drained, DRAIN_TIME_MAX.toNanos(), () -> drained.complete(null));
    if (unread) {
      drained.thenRun(drains::release);
      // Reads the first element, then cancels. Mapped to Done, because a sink retains its last
      // element.
      body.bytes().map(first -> Done.getInstance()).runWith(Sink.head(), materializer);
    }
    return drained;
  }
}
