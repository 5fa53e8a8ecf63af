package coffer.http.iam;

import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.observe.audit.AuditRecords.ErrorDetails;
import coffer.http.observe.audit.AuditRecords.ServiceCall;
import coffer.http.wire.BodyBufferBudget.Sender;
import coffer.http.wire.OtherApi;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.IamException;
import coffer.iam.IamException.Code;
import coffer.iam.operation.Fields;
import coffer.iam.operation.IamCall;
import coffer.iam.operation.IamService;
import coffer.kms.key.KmsCallListener.Origin;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The APIs of IAM and STS on the wire: AWS's query protocol for {@code /}, by POST, and by GET for
 * whoever was given a presigned URL of GetCallerIdentity to learn who made it: Vault and Kubernetes
 * log in so. The version of the API distinguishes the two services.
 */
public final class QueryEndpoint {
  private static final String IAM_VERSION = "2010-05-08";
  private static final String STS_VERSION = "2011-06-15";
  private static final String CALLER_IDENTITY = "GetCallerIdentity";

  /** The largest body without a signature: an ID token, a policy and tags. */
  private static final int UNSIGNED_BYTES_MAX = 64 * 1024;

  private final Authentication authentication;
  private final IamService iam;
  private final StsOperations sts;
  private final AuditRecords audit;

  public QueryEndpoint(
      Authentication authentication, IamService iam, StsOperations sts, AuditRecords audit) {
    this.authentication = authentication;
    this.iam = iam;
    this.sts = sts;
    this.audit = audit;
  }

  /** The service that a request is signed for, as metrics name it. */
  public static String service(S3Request request) {
    return request.headers().first("authorization").filter(one -> one.contains("/iam/")).isPresent()
        ? OtherApi.IAM.label()
        : OtherApi.STS.label();
  }

  /** Answers one request. Fails with S3Exception if it is not authenticated. */
  public CompletionStage<S3Response> handle(S3Request request) {
    boolean signed =
        request.headers().has("authorization") || request.query().has("X-Amz-Signature");
    // Clients without credentials send a form, or its parameters in the query. A request with
    // neither is refused before its body is read.
    boolean form = request.headers().has("content-type") || StsForm.isIn(request);
    if (!signed && form) {
      return request
          .entity()
          .collect(UNSIGNED_BYTES_MAX, Sender.UNVERIFIED)
          .thenCompose(body -> unsigned(request, StsForm.of(request, body)));
    }
    return authentication
        .readBody(request, Set.of("sts", "iam"))
        .thenCompose(body -> signed(request, StsForm.of(request, body), body));
  }

  private CompletionStage<S3Response> unsigned(S3Request request, StsForm form) {
    if (!form.action().equals(StsOperations.UNSIGNED) || !form.version().equals(STS_VERSION)) {
      return CompletableFuture.completedFuture(
          new StsAnswer(request)
              .refusal(
                  new IamException(
                      Code.MissingAuthenticationToken, "Request is missing Authentication Token")));
    }
    var call = new StsCall(new Caller.Anonymous(), request, form.parameters());
    return respond(form, call, () -> sts.assumeRoleWithWebIdentity(call));
  }

  private CompletionStage<S3Response> signed(S3Request request, StsForm form, byte[] body) {
    if (form.action().equals(StsOperations.UNSIGNED)) {
      // Some SDKs sign it when they have credentials. Only the token counts.
      return unsigned(request, form);
    }
    if (form.version().equals(IAM_VERSION)) {
      var operation =
          iam.operation(form.action())
              .orElseThrow(() -> new IamException(Code.InvalidAction, unknown(form)));
      var caller = authenticate(request, "iam", form, body);
      request.connection().admit(caller.principal());
      var call = new StsCall(caller, request, form.parameters());
      return respond(
          form,
          call,
          () -> {
            SessionRestrictions.requireIam(caller.principal(), form.action());
            return iam.perform(
                operation,
                new IamCall(caller.principal(), call.parameters(), origin(request, caller)));
          });
    }
    var operation = sts.signed(form.action());
    if (operation.isEmpty() || !form.version().equals(STS_VERSION)) {
      form.require(CALLER_IDENTITY, STS_VERSION);
    }
    var caller = authenticate(request, "sts", form, body);
    request.connection().admit(caller.principal());
    if (operation.isEmpty()) {
      return CompletableFuture.completedFuture(
          new StsAnswer(request).callerIdentity(caller.principal()));
    }
    var call = new StsCall(caller, request, form.parameters());
    return respond(
        form, call, () -> CompletableFuture.completedFuture(operation.get().apply(call)));
  }

  private Caller authenticate(S3Request request, String service, StsForm form, byte[] body) {
    try {
      return authentication.authenticate(request, Set.of(service), body).caller();
    } catch (S3Exception refused) {
      var source = service + ".amazonaws.com";
      authentication
          .wrongSignature(request, refused)
          .filter(_ -> !form.action().equals(CALLER_IDENTITY))
          .ifPresent(claim -> audit.recordWrongSignature(source, form.action(), request, claim));
      throw refused;
    }
  }

  private static String unknown(StsForm form) {
    return "Could not find operation " + form.action() + " for version " + form.version();
  }

  private static Origin origin(S3Request request, Caller caller) {
    return new Origin(
        request.remoteAddress(),
        request.headers().first("user-agent").orElse(""),
        request.requestId(),
        caller.accessKeyId(),
        request.tls());
  }

  /** Performs an operation, and records its outcome. */
  private CompletionStage<S3Response> respond(
      StsForm form, StsCall call, Supplier<CompletionStage<Fields>> operation) {
    var request = call.request();
    boolean ofIam = form.version().equals(IAM_VERSION);
    var answer = ofIam ? StsAnswer.ofIam(request) : new StsAnswer(request);
    var source = ofIam ? "iam.amazonaws.com" : "sts.amazonaws.com";
    CompletionStage<Fields> outcome;
    try {
      outcome = operation.get();
    } catch (IamException refused) {
      outcome = CompletableFuture.failedFuture(refused);
    }
    return outcome.handle(
        (result, failure) -> {
          var recorded = new ServiceCall(source, form.action(), call.caller(), request);
          var parameters = AuditParameters.of(call.parameters());
          if (failure == null) {
            var elements = AuditParameters.of(form.action(), result);
            audit.recordServiceCall(
                recorded, call.signIn(), parameters, elements, Optional.empty());
            return answer.result(form.action(), result);
          }
          var cause = S3Errors.cause(failure);
          if (cause instanceof IamException refused) {
            var error =
                new ErrorDetails(refused.code().name(), String.valueOf(refused.getMessage()));
            audit.recordServiceCall(
                recorded, call.signIn(), parameters, Optional.empty(), Optional.of(error));
            return answer.refusal(refused);
          }
          throw cause instanceof S3Exception refused
              ? refused
              : new IllegalStateException("a request to " + source + " failed", cause);
        });
  }
}
