package coffer.node.start.trace;

import coffer.http.server.CompletedExchange;
import coffer.http.server.ExchangeListener;
import coffer.http.wire.Headers;
import coffer.http.wire.OtherApi;
import coffer.http.wire.S3Request;
import coffer.stage.RequestScope;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The spans of requests, named and described by OpenTelemetry's semantic conventions for HTTP
 * servers and the AWS SDK. They contain no object keys, queries and credentials. A valid {@code
 * traceparent} of the client is continued.
 *
 * @param next begins the scopes, and also hears of the exchanges that it wants
 */
record RequestTraces(Tracer tracer, Optional<ExchangeListener> next) implements ExchangeListener {
  /** Others are one word, as clients can make up any number of methods. */
  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS", "PATCH", "TRACE", "CONNECT");

  /** As the W3C recommendation "Trace Context" says: several values of traceparent are invalid. */
  private static final TextMapGetter<Headers> GETTER =
      new TextMapGetter<>() {
        @Override
        public @Nullable String get(@Nullable Headers headers, String name) {
          var all = headers == null ? List.<String>of() : headers.all(name);
          return all.isEmpty() || name.equals("traceparent") && all.size() > 1
              ? null
              : String.join(",", all);
        }
      };

  @Override
  public RequestScope begin(S3Request request) {
    var scope =
        next.map(one -> one.begin(request)).orElseGet(() -> new RequestScope(request.requestId()));
    if (request.bucket().isEmpty() && request.rawPath().startsWith("/-/")) {
      return scope;
    }
    var caller =
        W3CTraceContextPropagator.getInstance().extract(Context.root(), request.headers(), GETTER);
    var span =
        tracer
            .spanBuilder(method(request))
            .setSpanKind(SpanKind.SERVER)
            .setParent(caller)
            .startSpan();
    return new TracedScope(scope, caller.with(span));
  }

  private static String method(S3Request request) {
    return METHODS.contains(request.method()) ? request.method() : "_OTHER";
  }

  @Override
  public void end(CompletedExchange exchange) {
    if (exchange.scope() instanceof TracedScope traced) {
      end(traced.span(), exchange);
    }
    next.filter(listener -> listener.wantsEnd(exchange.request(), exchange.response().status()))
        .ifPresent(listener -> listener.end(exchange));
  }

  private static void end(Span span, CompletedExchange exchange) {
    if (span.isRecording()) {
      var request = exchange.request();
      int status = exchange.response().status();
      span.setAttribute("http.request.method", method(request));
      span.setAttribute("http.response.status_code", status);
      span.setAttribute("http.response.body.size", exchange.bytesSent());
      request
          .contentLength()
          .ifPresent(length -> span.setAttribute("http.request.body.size", length));
      span.setAttribute("url.scheme", request.tls() ? "https" : "http");
      span.setAttribute("client.address", request.remoteAddress());
      span.setAttribute("aws.request_id", request.requestId());
      request
          .headers()
          .first("user-agent")
          .ifPresent(agent -> span.setAttribute("user_agent.original", agent));
      request.bucket().ifPresent(bucket -> span.setAttribute("aws.s3.bucket", bucket));
      request.facts().operation().ifPresent(operation -> name(span, operation));
      if (status >= 500) {
        span.setStatus(StatusCode.ERROR);
        span.setAttribute("error.type", request.facts().error().orElse(Integer.toString(status)));
      }
    }
    span.end();
  }

  static void name(Span span, String operation) {
    boolean other = OtherApi.of(operation).isPresent();
    var service = other ? operation : "S3";
    span.setAttribute("rpc.system", "aws-api");
    span.setAttribute("rpc.service", service);
    if (other) {
      span.updateName(service);
    } else if (!operation.equals("None")) {
      span.setAttribute("rpc.method", operation);
      span.updateName(service + "." + operation);
    }
  }
}
