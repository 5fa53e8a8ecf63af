package coffer.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import coffer.admin.AdminException;
import coffer.http.Monitoring.Probe;
import coffer.http.admin.AdminEndpoint;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.server.ErrorResponse;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.metrics.Metrics;
import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The pages for monitoring. Probes are public and answer with a word or two. Status and metrics
 * name drives, targets and buckets, so other machines must authenticate for them.
 *
 * @param ready whether this node can serve requests now
 * @param status the state of the cluster as JSON
 */
record HealthEndpoint(
    Metrics metrics,
    BooleanSupplier ready,
    Supplier<CompletionStage<String>> status,
    Monitoring monitoring,
    AdminEndpoint admin) {
  private static final String BEARER = "Bearer ";

  CompletionStage<S3Response> handle(S3Request request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      return completedFuture(
          ErrorResponse.of(
              new S3Exception(S3Error.MethodNotAllowed),
              false,
              request.rawPath(),
              request.requestId()));
    }
    return switch (request.rawPath()) {
      case "/-/live", MinioPaths.LIVE -> text(200, "live\n");
      case "/-/ready", MinioPaths.READY ->
          ready.getAsBoolean() ? text(200, "ready\n") : text(503, "not ready\n");
      case "/-/restartable" -> probe(request, Probe.NODE_MAY_RESTART);
      case MinioPaths.CLUSTER -> probe(request, Probe.WRITABLE);
      case MinioPaths.CLUSTER_READ -> probe(request, Probe.READABLE);
      case "/-/metrics" -> guarded(request, "coffer:GetMetrics", () -> text(200, metrics.render()));
      case "/-/status" -> guarded(request, "coffer:GetStatus", this::statusPage);
      default -> text(404, "not found\n");
    };
  }

  /** As in MinIO, 412 tells an orchestrator to leave the node running. */
  private CompletionStage<S3Response> probe(S3Request request, Probe asked) {
    if (!ready.getAsBoolean()) {
      return text(503, "not ready\n");
    }
    boolean stop =
        request.query().first("maintenance").filter("true"::equalsIgnoreCase).isPresent();
    return monitoring
        .store()
        .apply(stop ? Probe.NODE_MAY_STOP : asked)
        .exceptionally(_ -> false)
        .thenCompose(yes -> yes ? text(200, "ok\n") : text(stop ? 412 : 503, "not ok\n"));
  }

  private CompletionStage<S3Response> statusPage() {
    return status
        .get()
        .thenApply(json -> response(200, "application/json", json))
        .exceptionallyCompose(_ -> text(503, "not known\n"));
  }

  private CompletionStage<S3Response> guarded(
      S3Request request, String action, Supplier<CompletionStage<S3Response>> page) {
    if (!monitoring.requiresAuthentication(request)) {
      return page.get();
    }
    return completedFuture(request)
        .thenCompose(asked -> authorize(asked, action))
        .thenCompose(_ -> page.get())
        .thenApply(response -> response.with("Cache-Control", "no-store"))
        .exceptionally(
            failure -> {
              var refusal = AdminEndpoint.refusal(request, S3Errors.cause(failure));
              return refusal.status() == 401 ? refusal.with("WWW-Authenticate", "Bearer") : refusal;
            });
  }

  private CompletionStage<Void> authorize(S3Request request, String action) {
    var header = request.headers().first("authorization").orElse("");
    if (header.startsWith("AWS4-") || request.query().has("X-Amz-Signature")) {
      return admin.authorize(request, action);
    }
    if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      throw unauthorized("needs the bearer token, or a signature of a user with " + action);
    }
    // The time of the comparison depends only on the length of its first argument.
    var given = header.substring(BEARER.length()).strip().getBytes(UTF_8);
    if (monitoring
        .token()
        .filter(it -> MessageDigest.isEqual(given, it.getBytes(UTF_8)))
        .isEmpty()) {
      throw unauthorized("takes only the bearer token in monitoring.token-file");
    }
    return completedFuture(null);
  }

  private static AdminException unauthorized(String why) {
    return new AdminException(401, "Unauthorized", "this page " + why);
  }

  private static CompletionStage<S3Response> text(int status, String text) {
    return completedFuture(response(status, "text/plain; version=0.0.4; charset=utf-8", text));
  }

  private static S3Response response(int status, String contentType, String text) {
    return new S3Response(
        status, Map.of("Content-Type", contentType), new S3Response.Whole(text.getBytes(UTF_8)));
  }
}
