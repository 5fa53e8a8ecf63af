package coffer.http.admin;

import coffer.admin.AdminAnswer;
import coffer.admin.AdminApi;
import coffer.admin.AdminCaller;
import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminPart;
import coffer.admin.AdminRequest;
import coffer.admin.AdminRoute;
import coffer.http.auth.Authentication;
import coffer.http.auth.S3Call;
import coffer.http.error.S3Exception;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The admin API on the S3 port. A stream lasts only as long as its caller's credentials and
 * permissions do.
 */
public final class AdminEndpoint {
  private static final Set<String> SERVICES = Set.of(AdminRoute.SERVICE, "s3");
  private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(1);

  private final Authentication authentication;
  private final AdminApi api;
  private final Clock clock;
  private final String region;

  public AdminEndpoint(Authentication authentication, AdminApi api, Clock clock, String region) {
    this.authentication = authentication;
    this.api = api;
    this.clock = clock;
    this.region = region;
  }

  /** Handles a request. Fails if it is refused, see {@link #refusal}. */
  public CompletionStage<S3Response> handle(S3Request request) {
    return authentication
        .readBody(request, SERVICES)
        .thenCompose(body -> answer(authentication.authenticate(request, SERVICES, body), body));
  }

  /** Fails unless a request for another page is signed by someone who has an action. No audit. */
  public CompletionStage<Void> authorize(S3Request request, String action) {
    return authentication
        .readBody(request, SERVICES)
        .thenAccept(
            body -> {
              var denial =
                  access(authentication.authenticate(request, SERVICES, body)).denial(action);
              if (denial.isPresent()) {
                throw AdminException.denied(denial.get());
              }
            });
  }

  private CompletionStage<S3Response> answer(S3Call call, byte[] body) {
    var request = call.request();
    request.connection().admit(call.caller().principal());
    var agent = request.headers().first("user-agent").orElse("");
    var caller =
        new AdminCaller(
            AuditRecords.identity(call.caller()),
            request.remoteAddress(),
            agent,
            request.requestId());
    var asked =
        AdminRequest.of(
            request.method(), request.rawPath() + "?" + request.rawQuery(), body, caller);
    var answer = api.fromPort(asked, access(call));
    if (!answer.isStream()) {
      var response = new CompletableFuture<S3Response>();
      await(answer, response);
      return response;
    }
    var lines = new Lines(call, api.route(asked).orElseThrow().action(), answer);
    return answer.next().thenApply(lines::response);
  }

  private AdminAccess access(S3Call call) {
    return new AdminAccess(
        api.operator(), call.caller().principal(), call.request(), clock.instant(), region);
  }

  private static void await(AdminAnswer answer, CompletableFuture<S3Response> response) {
    var _ =
        answer
            .next()
            .thenAccept(
                part -> {
                  switch (part) {
                    case AdminPart.Value _ -> response.complete(json(200, part.line()));
                    case AdminPart.Failed(var error) ->
                        response.completeExceptionally(error.exception());
                    case AdminPart.Idle _ -> await(answer, response);
                    case AdminPart.End _ ->
                        response.completeExceptionally(
                            AdminException.unreachable("the answer was cut off"));
                  }
                });
  }

  /** A stream as the content of a response. It asks for one part at a time. */
  private final class Lines {
    private final S3Call call;
    private final String action;
    private final AdminAnswer answer;
    private volatile long reviewedNanos = System.nanoTime();

    Lines(S3Call call, String action, AdminAnswer answer) {
      this.call = call;
      this.action = action;
      this.answer = answer;
    }

    S3Response response(AdminPart first) {
      if (first instanceof AdminPart.Failed(var error)) {
        throw error.exception();
      }
      Source<ByteString, NotUsed> bytes =
          Source.single(first)
              .concat(Source.repeat(answer).mapAsync(1, _ -> next()))
              .takeWhile(part -> !part.isLast(), true)
              .map(part -> ByteString.fromArrayUnsafe(part.line()))
              .filter(ByteString::nonEmpty)
              .watchTermination(
                  (nothing, end) -> {
                    var _ = end.whenComplete((_, _) -> answer.close());
                    return nothing;
                  });
      // The second header keeps nginx from holding lines back.
      return new S3Response(
          200,
          Map.of("Content-Type", "application/x-ndjson", "X-Accel-Buffering", "no"),
          new S3Response.Chunked(bytes));
    }

    private CompletionStage<AdminPart> next() {
      if (System.nanoTime() - reviewedNanos > REVIEW_INTERVAL.toNanos()) {
        reviewedNanos = System.nanoTime();
        var denial =
            authentication
                .current(call, api.operator())
                .map(now -> access(now).denial(action))
                .orElse(Optional.of("the credentials have expired or were revoked"));
        if (denial.isPresent()) {
          return CompletableFuture.completedFuture(
              new AdminPart.Failed(AdminException.denied(denial.get()).body()));
        }
      }
      return answer.next();
    }
  }

  /** The response to a request that failed. */
  public static S3Response refusal(S3Request request, Throwable failure) {
    var error =
        failure instanceof S3Exception refused
            ? new AdminException.Body(
                refused.error().status(),
                refused.error().code(),
                String.valueOf(refused.getMessage()))
            : AdminException.of(failure).body();
    request.facts().error(error.code());
    return json(error.status(), new AdminPart.Value(AdminJson.bytes(error)).line());
  }

  private static S3Response json(int status, byte[] json) {
    return new S3Response(
        status,
        Map.of("Content-Type", "application/json", "Cache-Control", "no-store"),
        new S3Response.Whole(json));
  }
}
