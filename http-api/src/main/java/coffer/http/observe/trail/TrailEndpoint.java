package coffer.http.observe.trail;

import coffer.audit.AuditBusyException;
import coffer.audit.AuditEvent;
import coffer.audit.AuditIncompleteException;
import coffer.audit.AuditTrail;
import coffer.audit.AuditTrail.Page;
import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.auth.admission.RateRefusal;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.kms.JsonResponse;
import coffer.http.kms.KmsEndpoint;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.observe.audit.AuditRecords.ErrorDetails;
import coffer.http.observe.audit.AuditRecords.ServiceCall;
import coffer.http.observe.trail.TrailException.Code;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP endpoint of CloudTrail's LookupEvents: {@code POST /} with {@code X-Amz-Target} and a
 * JSON body, like that of KMS.
 */
public final class TrailEndpoint {
  private static final String TARGET = "CloudTrail_20131101.";
  private static final String OPERATION = "LookupEvents";
  private static final String ACTION = "cloudtrail:" + OPERATION;
  private static final String SOURCE = "cloudtrail.amazonaws.com";

  /** The header by which a client prefers events without those of a silent node to an error. */
  private static final String PARTIAL = "x-coffer-partial-listing";

  private static final Set<String> SERVICES = Set.of("cloudtrail");
  private static final Logger LOG = LoggerFactory.getLogger(TrailEndpoint.class);

  private final Authentication authentication;
  private final AuditTrail trail;
  private final AuditRecords audit;
  private final Clock clock;
  private final String region;

  public TrailEndpoint(
      Authentication authentication,
      AuditTrail trail,
      AuditRecords audit,
      Clock clock,
      String region) {
    this.authentication = authentication;
    this.trail = trail;
    this.audit = audit;
    this.clock = clock;
    this.region = region;
  }

  /**
   * Whether a request is for CloudTrail.
   *
   * @param target the value of {@code X-Amz-Target}
   */
  public static boolean isTarget(String target) {
    return target.contains(TARGET);
  }

  /** Handles a request. Fails if it cannot be authenticated, see {@link #refusal}. */
  public CompletionStage<S3Response> handle(S3Request request, String target) {
    return authentication
        .readBody(request, SERVICES)
        .thenCompose(
            body -> {
              var caller = authentication.authenticate(request, SERVICES, body).caller();
              request.connection().admit(caller.principal());
              return answer(request, target, caller, body);
            })
        .thenApply(response -> response.with("x-amzn-RequestId", request.requestId()));
  }

  private CompletionStage<S3Response> answer(
      S3Request request, String target, Caller caller, byte[] body) {
    var operation = target.substring(target.indexOf(TARGET) + TARGET.length());
    var call = new ServiceCall(SOURCE, operation, caller, request);
    Map<String, Object> parameters = new LinkedHashMap<>();
    CompletionStage<Page> page;
    try {
      page = lookUp(call, parameters, body);
    } catch (TrailException refused) {
      page = CompletableFuture.failedFuture(refused);
    }
    return page.handle(
        (found, failure) -> {
          var refused = failure == null ? null : refused(S3Errors.cause(failure));
          audit.recordServiceCall(
              call,
              parameters,
              Optional.empty(),
              Optional.ofNullable(refused)
                  .map(why -> new ErrorDetails(why.code().name(), why.text())));
          return refused == null
              ? JsonResponse.of(200, answer(found))
              : JsonResponse.error(refused.status(), refused.code().name(), refused.text());
        });
  }

  private CompletionStage<Page> lookUp(
      ServiceCall call, Map<String, Object> parameters, byte[] body) {
    if (!call.operation().equals(OPERATION)) {
      throw new TrailException(
          Code.UnsupportedOperationException,
          "The only operation of CloudTrail here is LookupEvents.");
    }
    var caller = call.caller().principal();
    new TrailCall(caller, call.request(), clock.instant(), region).require(ACTION);
    var asked = LookupRequest.parse(body);
    parameters.putAll(asked.parameters());
    if (asked.insight()) {
      return CompletableFuture.completedFuture(new Page(List.of(), Optional.empty()));
    }
    var account = caller.account();
    var accounts = trail.isOperator(account) ? Set.of(account, "") : Set.of(account);
    boolean partial = call.request().headers().first(PARTIAL).orElse("").equals("true");
    return trail.lookUp(asked.query(accounts), asked.token(), partial, clock.instant());
  }

  private static TrailException refused(Throwable failure) {
    return switch (failure) {
      case TrailException refused -> refused;
      case AuditBusyException busy ->
          new TrailException(
              Code.ThrottlingException, "Too many searches are waiting. Try again later.");
      case AuditIncompleteException silent ->
          new TrailException(Code.ServiceUnavailable, String.valueOf(silent.getMessage()));
      case IllegalArgumentException noToken ->
          new TrailException(
              Code.InvalidNextTokenException, "NextToken was not returned by LookupEvents.");
      default -> throw new IllegalStateException("cannot search the audit log", failure);
    };
  }

  private static Map<String, Object> answer(Page page) {
    var answer = new LinkedHashMap<String, Object>();
    answer.put("Events", page.events().stream().map(TrailEndpoint::event).toList());
    page.token().ifPresent(token -> answer.put("NextToken", token));
    return answer;
  }

  private static Map<String, Object> event(AuditEvent event) {
    var shown = new LinkedHashMap<String, Object>();
    shown.put("EventId", event.id());
    shown.put("EventName", event.name());
    shown.put("ReadOnly", String.valueOf(event.readOnly()));
    if (!event.accessKeyId().isEmpty()) {
      shown.put("AccessKeyId", event.accessKeyId());
    }
    shown.put("EventTime", event.second());
    shown.put("EventSource", event.source());
    if (!event.username().isEmpty()) {
      shown.put("Username", event.username());
    }
    shown.put(
        "Resources",
        event.resources().stream()
            .map(one -> Map.of("ResourceType", one.type(), "ResourceName", one.name()))
            .toList());
    shown.put("CloudTrailEvent", event.record());
    return shown;
  }

  /** The response to a request that could not be authenticated, or failed. */
  public static S3Response refusal(Throwable failure) {
    if (failure instanceof S3Exception refused
        && (refused.error().status() < 500 || RateRefusal.is(refused))) {
      return KmsEndpoint.refusal(refused);
    }
    LOG.error("a search of the audit log failed", failure);
    return JsonResponse.error(500, "InternalFailure", "The request failed.");
  }
}
