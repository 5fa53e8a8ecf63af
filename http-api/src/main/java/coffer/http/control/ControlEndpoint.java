package coffer.http.control;

import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.observe.audit.AuditRecords.ErrorDetails;
import coffer.http.observe.audit.AuditRecords.ServiceCall;
import coffer.http.s3.routing.S3Parameters;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.StoreException;
import coffer.store.bucket.BucketNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The S3 Control API on the wire: {@code /v20180820/...} with the account in a header. Clients add
 * the account to the host name, too, which is ignored.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_Operations_AWS_S3_Control.html">AWS
 *     S3 Control</a>
 */
public final class ControlEndpoint {
  private static final String PATH = "/v20180820/";
  private static final String ACCOUNT = "x-amz-account-id";
  private static final Set<String> SERVICES = Set.of("s3", "s3express");

  /** The features of other paths, for the error. */
  private static final Map<String, String> FEATURES =
      Map.of(
          "accessgrantsinstance", "Access Grants",
          "accesspointforobjectlambda", "Object Lambda",
          "async-requests", "Multi-Region Access Points",
          "bucket", "S3 on Outposts",
          "configuration", "a public access block of accounts",
          "mrap", "Multi-Region Access Points",
          "storagelens", "Storage Lens",
          "storagelensgroup", "Storage Lens");

  private final Authentication authentication;
  private final AuditRecords audit;
  private final List<ControlOperation> operations;

  /**
   * @param operations the table, see {@link ControlOperations}
   */
  public ControlEndpoint(
      Authentication authentication, AuditRecords audit, List<ControlOperation> operations) {
    this.authentication = authentication;
    this.audit = audit;
    this.operations = List.copyOf(operations);
  }

  /** Whether a request is one to this API, and not for an object with such a key. */
  public static boolean isIn(S3Request request) {
    return request.rawPath().startsWith(PATH) && request.headers().has(ACCOUNT);
  }

  /** An operation with the access point or ARN of a request. */
  public record Found(ControlOperation operation, String subject) {}

  /** Finds the operation of a request; fails with NotImplemented or MethodNotAllowed. */
  public Found find(S3Request request) {
    var segments = new ArrayList<String>();
    for (var segment : request.rawPath().substring(PATH.length()).split("/", -1)) {
      segments.add(RawTarget.decode(segment, false));
    }
    boolean known = false;
    for (var operation : operations) {
      var subject = operation.matches(segments);
      if (subject.isPresent() && operation.method().equals(request.method())) {
        return new Found(operation, subject.get());
      }
      known |= subject.isPresent();
    }
    if (known) {
      throw new S3Exception(S3Error.MethodNotAllowed);
    }
    throw new S3Exception(
        S3Error.NotImplemented,
        "S3 Control has no support here for "
            + FEATURES.getOrDefault(segments.getFirst(), segments.getFirst()));
  }

  /** Authenticates and performs a call, and records its outcome. */
  public CompletionStage<S3Response> handle(Found found, S3Request request) {
    if (SigV2Request.isIn(request)) {
      throw SigV4Errors.oldVersion(found.operation().name());
    }
    var call = authentication.authenticate(request);
    request.connection().admit(call.caller().principal());
    requireAccount(call);
    var operation = found.operation();
    boolean directory = BucketNames.isAccessPoint(found.subject());
    CompletionStage<S3Response> answer;
    try {
      if (directory ? !operation.directory() : !operation.general() && !found.subject().isEmpty()) {
        throw new S3Exception(
            S3Error.MethodNotAllowed,
            operation.name()
                + " is for access points of "
                + (directory ? "general purpose" : "directory")
                + " buckets.");
      }
      var guarded =
          call.with(bucket -> authentication.admission().requireActiveOwner(bucket.account()));
      var narrowed = S3Parameters.narrow(operation.name(), guarded);
      answer = operation.handler().handle(new ControlCall(narrowed, found.subject()));
    } catch (S3Exception | StoreException refused) {
      answer = CompletableFuture.failedFuture(refused);
    }
    return answer.whenComplete(
        (response, failure) ->
            record(
                found,
                call,
                directory,
                Optional.ofNullable(response),
                Optional.ofNullable(failure)));
  }

  private static void requireAccount(S3Call call) {
    boolean own =
        call.caller() instanceof Caller.Iam iam
            && SERVICES.contains(iam.service())
            && call.request().headers().all(ACCOUNT).equals(List.of(iam.principal().account()));
    if (!own) {
      throw new S3Exception(S3Error.AccessDenied);
    }
  }

  private void record(
      Found found,
      S3Call call,
      boolean directory,
      Optional<S3Response> response,
      Optional<Throwable> failure) {
    var parameters = new LinkedHashMap<String, Object>();
    parameters.put("accountId", call.caller().principal().account());
    if (!found.subject().isEmpty()) {
      parameters.put(found.operation().subjectName(), found.subject());
    }
    var audited = response.map(S3Response::audited);
    audited.ifPresent(facts -> parameters.putAll(facts.requestParameters()));
    var error =
        failure
            .map(S3Errors::cause)
            .map(
                cause ->
                    cause instanceof S3Exception refused
                        ? new ErrorDetails(
                            refused.error().code(), String.valueOf(refused.getMessage()))
                        : new ErrorDetails(S3Error.InternalError.code(), ""));
    var source = directory ? "s3express.amazonaws.com" : "s3.amazonaws.com";
    audit.recordServiceCall(
        new ServiceCall(source, found.operation().name(), call.caller(), call.request()),
        parameters,
        audited.map(S3Response.Audited::responseElements).filter(shown -> !shown.isEmpty()),
        error);
  }

  /** Converts an error to the form of this API. */
  public static S3Response refusal(S3Exception refused, S3Request request) {
    return ControlAnswer.refusal(refused, request);
  }
}
