package coffer.http;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.CorsConfiguration;
import coffer.http.s3.configuration.CorsConfiguration.Rule;
import coffer.http.s3.configuration.RuleParsing;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.bucket.Buckets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The CORS headers of responses and the handler of preflight requests. They grant no access: each
 * request is authenticated and authorized like any other. See the AWS page "Using cross-origin
 * resource sharing (CORS)" and the Fetch standard, "CORS protocol".
 */
final class CrossOrigin {
  private static final String ORIGIN = "origin";
  private static final String METHOD = "access-control-request-method";
  private static final String HEADERS = "access-control-request-headers";

  private static final BucketDocument<CorsConfiguration> STORED =
      new BucketDocument<>(Bucket::cors, CorsConfiguration::parse);

  private final Buckets buckets;

  CrossOrigin(Buckets buckets) {
    this.buckets = buckets;
  }

  /**
   * Handles a preflight request ({@code OPTIONS}), which is never signed. Fails with BadRequest if
   * it lacks the required headers, and with AccessForbidden if no rule of the bucket permits it.
   */
  CompletionStage<S3Response> preflight(S3Request request) {
    var origin = request.headers().first(ORIGIN);
    var method = request.headers().first(METHOD);
    if (origin.isEmpty()) {
      throw new S3Exception(
          S3Error.BadRequest, "Insufficient information. Origin request header needed.");
    }
    var requested = requestedHeaders(request);
    return configuration(request)
        .thenApply(
            found -> {
              var cors =
                  found.orElseThrow(
                      () -> forbidden(method, "BUCKET", "CORS is not enabled for this bucket."));
              if (method.isEmpty()) {
                throw new S3Exception(
                    S3Error.BadRequest, "Invalid Access-Control-Request-Method: null");
              }
              var rule =
                  cors.permitting(origin.get(), method.get(), requested)
                      .orElseThrow(
                          () ->
                              forbidden(
                                  method,
                                  request.key().isPresent() ? "OBJECT" : "BUCKET",
                                  "This CORS request is not allowed. The bucket's CORS"
                                      + " configuration has no rule for this origin, method and"
                                      + " these headers."));
              var response = S3Response.empty(200).withAll(headers(rule, origin.get()));
              return requested.isEmpty()
                  ? response
                  : response.with("Access-Control-Allow-Headers", String.join(", ", requested));
            });
  }

  /**
   * Adds CORS headers to the response if the request comes from a web page and a rule of the bucket
   * permits it. As on AWS, the headers of a preflight request count in any request.
   */
  CompletionStage<S3Response> withCorsHeaders(
      S3Request request, CompletionStage<S3Response> answer) {
    var origin = request.headers().first(ORIGIN);
    return origin.isEmpty()
        ? answer
        : answer.thenCompose(response -> withCorsHeaders(request, origin.get(), response));
  }

  private CompletionStage<S3Response> withCorsHeaders(
      S3Request request, String origin, S3Response response) {
    var method = request.headers().first(METHOD).orElse(request.method());
    var requested = requestedHeaders(request);
    return configuration(request)
        .thenApply(
            found ->
                found
                    .flatMap(cors -> cors.permitting(origin, method, requested))
                    .map(rule -> response.withAll(headers(rule, origin)))
                    .orElse(response))
        .exceptionally(failure -> response);
  }

  private CompletionStage<Optional<CorsConfiguration>> configuration(S3Request request) {
    return request
        .bucket()
        .map(buckets::find)
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
        .thenCompose(
            found ->
                found
                    .map(bucket -> RuleParsing.OF_NODE.of(STORED, bucket))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
  }

  private static Map<String, String> headers(Rule rule, String origin) {
    var headers = new LinkedHashMap<String, String>();
    headers.put("Access-Control-Allow-Origin", rule.isForAll() ? "*" : origin);
    if (!rule.isForAll()) {
      headers.put("Access-Control-Allow-Credentials", "true");
    }
    headers.put("Access-Control-Allow-Methods", String.join(", ", rule.methods()));
    if (!rule.exposed().isEmpty()) {
      headers.put("Access-Control-Expose-Headers", String.join(", ", rule.exposed()));
    }
    rule.maxAgeSeconds()
        .ifPresent(seconds -> headers.put("Access-Control-Max-Age", Integer.toString(seconds)));
    headers.put("Vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method");
    return headers;
  }

  private static List<String> requestedHeaders(S3Request request) {
    return Arrays.stream(request.headers().first(HEADERS).orElse("").split(","))
        .map(name -> name.strip().toLowerCase(Locale.ROOT))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  private static S3Exception forbidden(Optional<String> method, String resource, String why) {
    return new S3Exception(
        S3Error.AccessForbidden,
        "CORSResponse: " + why,
        Map.of("Method", method.orElse("OPTIONS"), "ResourceType", resource));
  }
}
