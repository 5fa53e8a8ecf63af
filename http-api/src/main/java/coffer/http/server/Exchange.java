package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.wire.RequestFacts;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.stage.RequestScope;
import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.japi.pf.PFBuilder;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handler of HTTP exchanges: converts the request, calls the operation, applies the time limit
 * and converts the response or error.
 */
final class Exchange {
  private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
  private static final HexFormat UPPER_HEX = HexFormat.of().withUpperCase();

  /** A safety net: operations have timeouts of their own. */
  private static final Duration RESPONSE_TIME_MAX = Duration.ofMinutes(5);

  /** Refused uploads are not admitted, and hundreds would take the time of those that are. */
  static final int DRAINS_MAX = 16;

  private final Semaphore drains = new Semaphore(DRAINS_MAX);
  private final LongAnswers longAnswers = LongAnswers.ofHeap();
  private final Materializer materializer;
  private final Requests requests;
  private final Duration responseTimeMax;
  private final ConnectionRegistry connections;
  private final Function<S3Request, CompletionStage<S3Response>> handler;
  private final Optional<ExchangeListener> listener;

  Exchange(
      ClassicActorSystemProvider system,
      HttpServer.Settings settings,
      ConnectionRegistry connections,
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> listener) {
    this(system, settings, RESPONSE_TIME_MAX, connections, handler, listener);
  }

  /**
   * @param responseTimeMax maximum time from the end of the request to the response
   */
  Exchange(
      ClassicActorSystemProvider system,
      HttpServer.Settings settings,
      Duration responseTimeMax,
      ConnectionRegistry connections,
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> listener) {
    this.responseTimeMax = responseTimeMax;
    this.materializer = SystemMaterializer.get(system).materializer();
    this.requests = new Requests(settings);
    this.connections = connections;
    this.handler = handler;
    this.listener = listener;
  }

  static String newRequestId() {
    return UPPER_HEX.toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  CompletionStage<HttpResponse> handle(HttpRequest request) {
    var requestId = newRequestId();
    var connection = connections.of(request);
    var outgoing = request.getAttribute(OutgoingResponses.KEY);
    outgoing.ifPresent(OutgoingResponses::requestArrived);
    outgoing.map(OutgoingResponses::window).ifPresent(connection::sendsThrough);
    var entity = new IncomingEntity(request, materializer, connection::bodyOpened);
    var received = receive(request, entity, connection, requestId);
    var observed =
        listener.map(one -> new ObservedExchange(one, request, received.request(), entity));
    var scope = observed.map(ObservedExchange::scope).orElseGet(() -> new RequestScope(requestId));
    var ended = new CompletableFuture<Long>();
    return withTimeout(RequestScope.call(scope, () -> answer(received)), entity)
        .thenApply(response -> counted(received.request(), response, connection, ended))
        .exceptionally(
            failure -> RequestScope.call(scope, () -> refusal(received.request(), failure)))
        .thenCompose(
            response ->
                // A refused connection is closed, which discards its input without decrypting it.
                response.status() < 400 || connection.isRefused()
                    ? CompletableFuture.completedFuture(response)
                    : entity.drained(drains).thenApply(drained -> response))
        .thenApply(
            response -> {
              var rendered =
                  ZeroLength.addedTo(
                      Responses.toPekko(abortable(response, connection), requestId), request);
              var sent =
                  outgoing
                      .map(all -> all.add(request, rendered, isFeed(response)))
                      .orElseGet(() -> CompletableFuture.completedFuture(0L));
              sent.thenAccept(ended::complete);
              // An error is no reason to keep the connection of a client that does not read.
              if (response.status() < 400) {
                connection.keepUntil(sent);
              }
              boolean last = connection.endsWithResponse();
              connection.requestCompleted();
              observed.ifPresent(one -> one.endWith(response, sent));
              return entity.expectsContinueForEmptyBody() || last
                  ? rendered.addHeader(Connection.create("close"))
                  : rendered;
            });
  }

  /**
   * Counts a long document until it has been sent; fails with SlowDown if there is no room. Objects
   * have budgets of their own, and the operator's pages must work whatever tenants do.
   */
  private S3Response counted(
      S3Request request,
      S3Response response,
      ConnectionRegistry.TrackedConnection connection,
      CompletionStage<?> ended) {
    if (response.content() instanceof S3Response.Whole(var bytes)
        && bytes.length >= LongAnswers.BYTES_MIN
        && !response.headers().containsKey("ETag")
        && !request.rawPath().startsWith("/-/")) {
      var held =
          longAnswers
              .hold(
                  bytes.length, () -> connection.reset("its client does not read a long response"))
              .orElseThrow(() -> new S3Exception(S3Error.SlowDown));
      ended.thenRun(held::release);
    }
    return response;
  }

  /** Whether a response is a stream of events or lines, rather than a document that takes long. */
  private static boolean isFeed(S3Response response) {
    return response.content() instanceof S3Response.Chunked
        && !"application/xml".equals(response.headers().get("Content-Type"));
  }

  private static S3Response abortable(
      S3Response response, ConnectionRegistry.TrackedConnection connection) {
    return response.content() instanceof S3Response.Chunked(var bytes)
        ? response.with(new S3Response.Chunked(abortable(bytes, connection)))
        : response;
  }

  /**
   * A body without a length can tell of a refusal only by a broken connection. Pekko HTTP would
   * break it too, but log an error of the server.
   */
  private static Source<ByteString, NotUsed> abortable(
      Source<ByteString, NotUsed> bytes, ConnectionRegistry.TrackedConnection connection) {
    return bytes.recoverWithRetries(
        1,
        new PFBuilder<Throwable, Graph<SourceShape<ByteString>, NotUsed>>()
            .match(
                S3Exception.class,
                refused -> {
                  LOG.info(
                      "closed the connection of {}: {}",
                      connection.address(),
                      refused.getMessage());
                  connection.abort();
                  return Source.never();
                })
            .build());
  }

  /** A request, and why it is refused if its target or host is not acceptable. */
  private record Received(S3Request request, Optional<RuntimeException> refused) {}

  private Received receive(
      HttpRequest request,
      IncomingEntity entity,
      ConnectionRegistry.TrackedConnection connection,
      String requestId) {
    var facts = listener.isEmpty() ? RequestFacts.IGNORED : new RequestFacts();
    try {
      return new Received(
          requests.toS3(request, entity.body(), connection, requestId, facts), Optional.empty());
    } catch (RuntimeException refused) {
      return new Received(
          requests.withoutAddress(request, entity.body(), connection, requestId, facts),
          Optional.of(refused));
    }
  }

  private CompletionStage<S3Response> answer(Received received) {
    if (received.refused().isPresent()) {
      return CompletableFuture.failedFuture(received.refused().get());
    }
    try {
      return handler.apply(received.request());
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  /**
   * Applies the time limit, which starts when the request is complete. Pekko HTTP's own timeout is
   * not used, because it creates a timer for each request and adds a stage to each body.
   */
  private CompletionStage<S3Response> withTimeout(
      CompletionStage<S3Response> answer, IncomingEntity entity) {
    var future = answer.toCompletableFuture();
    if (!future.isDone()) {
      entity.whenEnded(
          () ->
              Timeouts.SHARED.unless(
                  future,
                  responseTimeMax.toNanos(),
                  () -> future.completeExceptionally(new S3Exception(S3Error.ServiceUnavailable))));
    }
    return future;
  }

  private static S3Response refusal(S3Request request, Throwable failure) {
    var refused = S3Errors.forClient(failure);
    request.facts().error(refused.error().code());
    return ErrorResponse.of(
        refused, request.method().equals("HEAD"), request.rawPath(), request.requestId());
  }
}
