package coffer.http.observe.audit;

import coffer.admin.AdminRecord;
import coffer.audit.Audit;
import coffer.http.auth.Authentication.Claim;
import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.error.S3Error;
import coffer.http.s3.routing.Route;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.key.KmsCallListener;
import coffer.stage.RequestScope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The writer of audit records in the format of CloudTrail 1.09: management operations on buckets,
 * CreateSession, and all calls to KMS, IAM and STS except GetCallerIdentity. See the AWS pages
 * "CloudTrail record contents" and "Logging with AWS CloudTrail for S3 Express One Zone". Records
 * contain no secrets, tokens, plaintext or ciphertext.
 */
public final class AuditRecords implements KmsCallListener {
  private static final Set<String> READ_ONLY_PREFIXES =
      Set.of("Get", "List", "Head", "Describe", "Lookup", "Simulate");
  private static final Set<String> KMS_READ_ONLY =
      Set.of(
          "GenerateDataKey", "GenerateDataKeyWithoutPlaintext", "Decrypt", "Encrypt", "ReEncrypt");
  private static final List<String> SHOWN_HEADERS =
      List.of(
          "x-amz-create-session-mode",
          "x-amz-server-side-encryption",
          "x-amz-server-side-encryption-aws-kms-key-id",
          "x-amz-server-side-encryption-context",
          "x-amz-server-side-encryption-bucket-key-enabled",
          "x-amz-expected-bucket-owner");

  private final Audit audit;
  private final Clock clock;
  private final String region;

  public AuditRecords(Audit audit, Clock clock, String region) {
    this.audit = audit;
    this.clock = clock;
    this.region = region;
  }

  /**
   * Records a successful S3 request.
   *
   * @param bucket the bucket of the request, if it exists
   */
  public void recordSuccess(
      Route route, S3Call call, Optional<Bucket> bucket, S3Response response) {
    request(route, call, bucket, Optional.empty(), Optional.of(response));
  }

  /** Records a failed S3 request. */
  public void recordError(Route route, S3Call call, Optional<Bucket> bucket, ErrorDetails refusal) {
    request(route, call, bucket, Optional.of(refusal), Optional.empty());
  }

  private void request(
      Route route,
      S3Call call,
      Optional<Bucket> found,
      Optional<ErrorDetails> error,
      Optional<S3Response> response) {
    var request = call.request();
    var bucket = request.bucket();
    boolean directory = isOfDirectory(route, request);
    boolean data = route.recording() == Route.Recording.DATA;
    var record =
        newRecord(
            directory ? "s3express.amazonaws.com" : "s3.amazonaws.com",
            route.operation(),
            UserIdentity.of(call.caller()),
            request.remoteAddress(),
            request.headers().first("user-agent").orElse(""));
    addError(record, error);
    var parameters = new LinkedHashMap<String, Object>();
    bucket.ifPresent(name -> parameters.put("bucketName", name));
    request.key().ifPresent(key -> parameters.put("key", key));
    request.headers().first("host").ifPresent(host -> parameters.put("host", host));
    for (var parameter : request.query().parameters()) {
      if (!parameter.name().toLowerCase(Locale.ROOT).startsWith("x-amz-")) {
        parameters.put(parameter.name(), parameter.value());
      }
    }
    for (var name : SHOWN_HEADERS) {
      request.headers().first(name).ifPresent(value -> parameters.put(name, value));
    }
    response.ifPresent(answer -> parameters.putAll(answer.audited().requestParameters()));
    record.put("requestParameters", parameters);
    var elements = response.map(answer -> answer.audited().responseElements());
    record.put("responseElements", elements.filter(shown -> !shown.isEmpty()).orElse(null));
    var additional = new LinkedHashMap<String, Object>();
    var version = SigV2Request.isIn(request) ? "SigV2" : "SigV4";
    additional.put("SignatureVersion", request.facts().formSignature().orElse(version));
    boolean presigned =
        request.query().has("X-Amz-Signature") || SigV2Request.isPresigned(request.query());
    additional.put("AuthenticationMethod", presigned ? "QueryString" : "AuthHeader");
    bucket.flatMap(BucketNames::zone).ifPresent(z -> additional.put("availabilityZone", z));
    response.ifPresent(answer -> additional.putAll(answer.audited().additionalEventData()));
    record.put("additionalEventData", additional);
    record.put("requestID", request.requestId());
    var account = call.caller().principal().account();
    bucket.ifPresent(name -> record.put("resources", resources(name, directory, found, account)));
    addOutcome(record, route.readOnly(), account, data);
    if (request.tls()) {
      var host = request.headers().first("host").orElse("");
      record.put("tlsDetails", Map.of("clientProvidedHostHeader", host));
    }
    audit.record(record);
  }

  /** A bucket that does not exist is recorded with the caller as its owner. */
  private List<Map<String, Object>> resources(
      String name, boolean directory, Optional<Bucket> found, String caller) {
    var owner = found.map(Bucket::account).orElse(caller);
    if (!directory) {
      return List.of(resource(owner, "AWS::S3::Bucket", "arn:aws:s3:::" + name));
    }
    var arn = "arn:aws:s3express:" + region + ":" + owner + ":bucket/" + name;
    return List.of(
        Map.of("type", "AWS::S3Express::Object", "ARNPrefix", arn + "/"),
        resource(owner, "AWS::S3Express::DirectoryBucket", arn));
  }

  private static Map<String, Object> resource(String account, String type, String arn) {
    return Map.of("accountId", account, "type", type, "ARN", arn);
  }

  /** The code and message of an error. */
  public record ErrorDetails(String code, String message) {}

  /**
   * A call to IAM or STS.
   *
   * @param source for example {@code iam.amazonaws.com}
   */
  public record ServiceCall(String source, String operation, Caller caller, S3Request request) {}

  /**
   * Records a call to IAM or STS.
   *
   * @param parameters without secrets, like {@code elements}
   */
  public void recordServiceCall(
      ServiceCall call,
      Map<String, Object> parameters,
      Optional<Map<String, Object>> elements,
      Optional<ErrorDetails> error) {
    recordServiceCall(call, new RoleSignIn(), parameters, elements, error);
  }

  /**
   * Records a call that may be a sign-in to a role. That is an event of the role's account, too: if
   * the caller has another account, each gets a record, and both have one {@code sharedEventID}.
   */
  public void recordServiceCall(
      ServiceCall call,
      RoleSignIn signIn,
      Map<String, Object> parameters,
      Optional<Map<String, Object>> elements,
      Optional<ErrorDetails> error) {
    var request = call.request();
    var caller = call.caller().principal();
    var agent = request.headers().first("user-agent").orElse("");
    var identity = signIn.webIdentity().orElseGet(() -> UserIdentity.of(call.caller()));
    var record =
        newRecord(call.source(), call.operation(), identity, request.remoteAddress(), agent);
    addError(record, error);
    record.put("requestParameters", signIn.addedTo(parameters));
    record.put("responseElements", elements.orElse(null));
    record.put("requestID", request.requestId());
    var role = signIn.role();
    role.ifPresent(
        one ->
            record.put("resources", List.of(resource(one.account(), "AWS::IAM::Role", one.arn()))));
    var owner = signIn.account().orElse(caller.account());
    boolean readOnly = READ_ONLY_PREFIXES.stream().anyMatch(call.operation()::startsWith);
    if (caller.hasAccount() && !owner.equals(caller.account())) {
      record.put("sharedEventID", UUID.randomUUID().toString());
      var callers = new LinkedHashMap<>(record);
      addOutcome(callers, readOnly, caller.account(), false);
      audit.record(callers);
      record.put("userIdentity", UserIdentity.ofForeign(caller));
      // The message may tell of the caller's own policies.
      record.remove("errorMessage");
    }
    addOutcome(record, readOnly, owner, false);
    audit.record(record);
  }

  /** Records an S3 request with a wrong signature, if its operation has records. */
  public void recordWrongSignature(Route route, S3Request request, Claim claim) {
    if (route.recording() != Route.Recording.NONE) {
      var source = isOfDirectory(route, request) ? "s3express.amazonaws.com" : "s3.amazonaws.com";
      boolean data = route.recording() == Route.Recording.DATA;
      wrongSignature(source, route.operation(), route.readOnly(), data, request, claim);
    }
  }

  /** Records a call to IAM or STS with a wrong signature. */
  public void recordWrongSignature(
      String source, String operation, S3Request request, Claim claim) {
    boolean readOnly = READ_ONLY_PREFIXES.stream().anyMatch(operation::startsWith);
    wrongSignature(source, operation, readOnly, false, request, claim);
  }

  /**
   * The caller is anonymous, which puts the record under the log's limits. It is an event of the
   * key's account.
   */
  private void wrongSignature(
      String source, String name, boolean readOnly, boolean data, S3Request request, Claim claim) {
    var agent = request.headers().first("user-agent").orElse("");
    var nobody = UserIdentity.of(new Caller.Anonymous());
    var record = newRecord(source, name, nobody, request.remoteAddress(), agent);
    var error = S3Error.SignatureDoesNotMatch;
    addError(record, Optional.of(new ErrorDetails(error.code(), error.message())));
    record.put(
        "requestParameters", request.bucket().map(one -> Map.of("bucketName", one)).orElse(null));
    record.put("responseElements", null);
    record.put("additionalEventData", Map.of("claimedAccessKeyId", claim.accessKeyId()));
    record.put("requestID", request.requestId());
    addOutcome(record, readOnly, claim.account(), data);
    audit.record(record);
  }

  private static boolean isOfDirectory(Route route, S3Request request) {
    return route.kinds() == Route.Kinds.DIRECTORY
        || request.bucket().map(BucketNames::kindOf).equals(Optional.of(BucketKind.DIRECTORY));
  }

  /** CloudTrail's {@code userIdentity} of a caller. */
  public static Map<String, Object> identity(Caller caller) {
    return UserIdentity.of(caller);
  }

  /** Records a call of the admin API, which is an event of the operator's account. */
  public void recordAdminCall(AdminRecord call, String operator) {
    var caller = call.caller();
    var record =
        newRecord(
            "admin.coffer",
            call.operation(),
            caller.identity(),
            caller.address(),
            caller.userAgent());
    addError(
        record,
        Optional.ofNullable(call.error()).map(why -> new ErrorDetails(why.code(), why.message())));
    record.put("requestParameters", call.parameters());
    record.put("responseElements", null);
    record.put("additionalEventData", call.details());
    record.put("requestID", caller.requestId());
    addOutcome(record, call.readOnly(), operator, false);
    audit.record(record);
  }

  @Override
  public void onCall(Call call) {
    var origin = call.origin();
    var identity = UserIdentity.of(call.principal(), origin.accessKeyId());
    if (call.byS3()) {
      identity.put("invokedBy", "AWS Internal");
    }
    var record =
        newRecord(
            "kms.amazonaws.com",
            call.operation(),
            identity,
            origin.sourceAddress(),
            origin.userAgent());
    addError(record, call.error().map(code -> new ErrorDetails(code, "")));
    record.put("requestParameters", call.parameters());
    record.put("responseElements", null);
    record.put("requestID", call.byS3() ? RequestScope.currentId() : origin.requestId());
    call.keyArn()
        .ifPresent(
            arn ->
                record.put("resources", List.of(resource(accountOf(arn), "AWS::KMS::Key", arn))));
    boolean readOnly =
        KMS_READ_ONLY.contains(call.operation())
            || READ_ONLY_PREFIXES.stream().anyMatch(call.operation()::startsWith);
    addOutcome(record, readOnly, call.principal().account(), false);
    audit.record(record);
  }

  /** {@code arn:aws:kms:region:account:key/id}. */
  private static String accountOf(String keyArn) {
    var parts = keyArn.split(":", 6);
    return parts.length < 6 ? "" : parts[4];
  }

  private Map<String, Object> newRecord(
      String source, String name, Map<String, Object> identity, String address, String agent) {
    var record = new LinkedHashMap<String, Object>();
    record.put("eventVersion", "1.09");
    record.put("userIdentity", identity);
    record.put("eventTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    record.put("eventSource", source);
    record.put("eventName", name);
    record.put("awsRegion", region);
    record.put("sourceIPAddress", address);
    record.put("userAgent", agent);
    return record;
  }

  private static void addError(Map<String, Object> record, Optional<ErrorDetails> error) {
    error.ifPresent(
        refusal -> {
          record.put("errorCode", refusal.code());
          if (!refusal.message().isEmpty()) {
            record.put("errorMessage", refusal.message());
          }
        });
  }

  private static void addOutcome(
      Map<String, Object> record, boolean readOnly, String account, boolean data) {
    record.put("eventID", UUID.randomUUID().toString());
    record.put("readOnly", readOnly);
    record.put("eventType", "AwsApiCall");
    record.put("managementEvent", !data);
    record.put("recipientAccountId", account);
    record.put("eventCategory", data ? "Data" : "Management");
  }
}
