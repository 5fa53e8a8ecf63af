package coffer.http.s3.access;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.error.S3Exception;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.acl.RequestedAcl;
import coffer.http.s3.header.CopySourceHeader;
import coffer.http.wire.Tagging;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.kms.service.S3Keys;
import coffer.policy.ConditionValues;
import coffer.policy.Principal;
import coffer.store.ClockLead;
import coffer.store.lock.ObjectLock;
import coffer.store.object.TagSet;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The request context of S3 for policy evaluation. Its keys have the values that the operation acts
 * on, or a request could pass a policy with one value and take effect with another.
 *
 * @param subject further details of the request
 */
record S3CallContext(ServerContext server, S3Call call, PolicyResource resource, Subject subject)
    implements S3RequestContext {

  private static final String MANAGED_KEY = "alias/aws/s3";
  private static final DateTimeFormatter SIGNED =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);

  /** The context shared by all requests. */
  record ServerContext(Clock clock, String region, S3Keys keys, AccessPoints points) {}

  /**
   * The details of a request that condition keys refer to.
   *
   * @param versionId the version in the request
   * @param given the tags in the request body; if empty, those in the header apply
   * @param existing the current tags of the object
   * @param continuesUpload whether the request uploads a part or completes a multipart upload
   * @param sessionMode the mode of the session to create
   * @param creation the body parameters of CreateBucket; empty before the body has been read
   * @param inventoryFields the optional fields of a new inventory; empty before the body has been
   *     read
   * @param job the values of the condition keys of jobs
   */
  record Subject(
      Optional<String> versionId,
      Optional<TagSet> given,
      TagSet existing,
      boolean continuesUpload,
      Optional<String> sessionMode,
      Optional<BucketCreation> creation,
      Optional<List<String>> inventoryFields,
      Map<String, String> job) {

    /** No details: a request to the bucket itself or without a bucket. */
    static final Subject NONE = ofBucket(Optional.empty(), Optional.empty(), Optional.empty());

    static Subject ofSession(String mode) {
      return ofBucket(Optional.of(mode), Optional.empty(), Optional.empty());
    }

    static Subject of(BucketCreation creation) {
      return ofBucket(Optional.empty(), Optional.of(creation), Optional.empty());
    }

    static Subject ofInventory(List<String> fields) {
      return ofBucket(Optional.empty(), Optional.of(BucketCreation.NONE), Optional.of(fields));
    }

    static Subject of(JobAccess job) {
      var given = Optional.of(new BucketCreation(Optional.empty(), job.requestTags()));
      return new Subject(
          Optional.empty(),
          Optional.empty(),
          TagSet.NONE,
          false,
          Optional.empty(),
          given,
          Optional.empty(),
          job.keys());
    }

    private static Subject ofBucket(
        Optional<String> mode, Optional<BucketCreation> creation, Optional<List<String>> fields) {
      return new Subject(
          Optional.empty(), Optional.empty(), TagSet.NONE, false, mode, creation, fields, Map.of());
    }
  }

  @Override
  public Principal principal() {
    return call.caller().principal();
  }

  @Override
  public Instant now() {
    return server.clock().instant();
  }

  @Override
  public String region() {
    return server.region();
  }

  @Override
  public boolean secure() {
    return call.request().tls();
  }

  @Override
  public String sourceIp() {
    return call.request().remoteAddress();
  }

  @Override
  public Optional<String> userAgent() {
    return header("user-agent");
  }

  @Override
  public Optional<String> referer() {
    return header("referer");
  }

  @Override
  public Optional<Instant> tokenIssued() {
    return switch (call.caller()) {
      case Caller.Session session ->
          Optional.of(session.ticket().expires().minus(SessionTickets.LIFETIME));
      case Caller.Iam iam -> S3RequestContext.super.tokenIssued();
      case Caller.Anonymous anonymous -> Optional.empty();
    };
  }

  @Override
  public Optional<String> resourceAccount() {
    return resource.account();
  }

  @Override
  public Map<String, String> resourceTags() {
    return resource.tags();
  }

  @Override
  public Map<String, String> bucketTags() {
    return resource.bucketTags();
  }

  /** Always empty: the tags of new buckets are returned by {@link #bucketTag}. */
  @Override
  public Map<String, String> requestTags() {
    return Map.of();
  }

  @Override
  public Optional<String> header(String name) {
    var all = call.request().headers().all(name);
    if (all.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        name.startsWith(RequestedAcl.GRANTS) ? String.join(",", all) : all.getFirst());
  }

  @Override
  public Optional<String> accessPoint() {
    return resource.pointArn();
  }

  @Override
  public Map<String, String> accessPointTags() {
    return resource.pointTags();
  }

  @Override
  public Optional<String> parameter(String name) {
    return call.request().query().first(name);
  }

  @Override
  public List<String> objectHeader(String name) {
    return subject.continuesUpload() ? ConditionValues.EVALUATED_LATER : listed(header(name));
  }

  @Override
  public List<String> retainUntil() {
    return retention(Instant::toString);
  }

  /** Counts a part of a day as a day. */
  @Override
  public List<String> retentionDays() {
    return retention(
        until -> {
          long seconds = Duration.between(now(), until).toSeconds();
          return Long.toString(Math.ceilDiv(seconds, Duration.ofDays(1).toSeconds()));
        });
  }

  /** An invalid date stays as it is; the operation rejects it. */
  private List<String> retention(Function<Instant, String> value) {
    if (subject.continuesUpload()) {
      return ConditionValues.EVALUATED_LATER;
    }
    var date = header(ObjectLock.RETAIN_UNTIL);
    try {
      return listed(date.map(text -> value.apply(OffsetDateTime.parse(text).toInstant())));
    } catch (DateTimeException unreadable) {
      return listed(date);
    }
  }

  @Override
  public List<String> kmsKey() {
    if (subject.continuesUpload()) {
      return ConditionValues.EVALUATED_LATER;
    }
    var headers = EncryptionHeaders.parse(call.request().headers());
    if (headers.keyId().isPresent()) {
      var keyId = headers.keyId().get();
      return List.of(server.keys().arn(keyId, principal().account()).orElse(keyId));
    }
    if (headers.algorithm().filter(name -> name.startsWith("aws:kms")).isEmpty()) {
      return List.of();
    }
    var owner = resourceAccount().orElseGet(() -> principal().account());
    return List.of(
        server
            .keys()
            .arn(MANAGED_KEY, owner)
            .orElseGet(() -> "arn:aws:kms:" + region() + ":" + owner + ":" + MANAGED_KEY));
  }

  @Override
  public Optional<String> copySource() {
    try {
      return header(CopySourceHeader.NAME).map(name -> CopySourceHeader.parse(name).path());
    } catch (S3Exception notAnEncoding) {
      // An invalid header, which the operation rejects.
      return Optional.empty();
    }
  }

  @Override
  public boolean createsObject() {
    boolean part = subject.continuesUpload() && call.request().method().equals("PUT");
    return !part && !call.request().query().has("uploads");
  }

  @Override
  public Optional<String> tlsVersion() {
    return call.request().tlsVersion();
  }

  @Override
  public Optional<String> authType() {
    if (principal().type() == Principal.Type.ANONYMOUS) {
      return Optional.empty();
    }
    if (call.payload() instanceof PayloadSigning.SignedPolicy) {
      return Optional.of("POST");
    }
    var query = call.request().query();
    boolean presigned = query.has("X-Amz-Signature") || SigV2Request.isPresigned(query);
    return Optional.of(presigned ? "REST-QUERY-STRING" : "REST-HEADER");
  }

  @Override
  public boolean isSignedWithVersion2() {
    return call.payload() instanceof PayloadSigning.SignedPolicy(var date)
        ? date.isEmpty()
        : SigV2Request.isIn(call.request());
  }

  @Override
  public Optional<String> signatureAge() {
    if (principal().type() == Principal.Type.ANONYMOUS) {
      return Optional.empty();
    }
    try {
      var date =
          call.payload() instanceof PayloadSigning.SignedPolicy(var ofForm)
              ? ofForm
              : SignedRequest.parse(call.request()).map(SignedRequest::date);
      return date.map(signed -> LocalDateTime.parse(signed, SIGNED).toInstant(ZoneOffset.UTC))
          // Clients sign by the real time, also in a lab whose clock is ahead.
          .map(signed -> signed.plus(ClockLead.of(server.clock()).at(signed)))
          .map(signed -> Long.toString(Math.max(0, Duration.between(signed, now()).toMillis())));
    } catch (S3Exception | DateTimeException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> sessionMode() {
    return subject.sessionMode();
  }

  @Override
  public Optional<String> versionId() {
    return subject.versionId();
  }

  @Override
  public List<String> location() {
    return subject
        .creation()
        .map(creation -> listed(creation.location()))
        .orElse(ConditionValues.EVALUATED_LATER);
  }

  /** The deletion of an inventory has the same action, but no body. */
  @Override
  public List<String> inventoryFields() {
    return call.request().method().equals("PUT")
        ? subject.inventoryFields().orElse(ConditionValues.EVALUATED_LATER)
        : List.of();
  }

  @Override
  public List<String> bucketTag(String name) {
    return subject
        .creation()
        .map(creation -> valuesOf(creation.tags(), name))
        .orElse(ConditionValues.EVALUATED_LATER);
  }

  @Override
  public Optional<String> job(String key) {
    return Optional.ofNullable(subject.job().get(key));
  }

  @Override
  public List<String> bucketTagKeys() {
    return subject
        .creation()
        .map(creation -> List.copyOf(creation.tags().keySet()))
        .orElse(ConditionValues.EVALUATED_LATER);
  }

  @Override
  public List<String> objectTag(String name) {
    return subject.continuesUpload()
        ? ConditionValues.EVALUATED_LATER
        : valuesOf(givenTags().tags(), name);
  }

  @Override
  public List<String> objectTagKeys() {
    return subject.continuesUpload()
        ? ConditionValues.EVALUATED_LATER
        : List.copyOf(givenTags().tags().keySet());
  }

  @Override
  public Map<String, String> existingObjectTags() {
    return subject.existing().tags();
  }

  /** A copy ignores the tags in its header unless it is told to replace those of the source. */
  private TagSet givenTags() {
    boolean ignored =
        header(CopySourceHeader.NAME).isPresent()
            && header("x-amz-tagging-directive").filter("REPLACE"::equals).isEmpty();
    return subject
        .given()
        .orElseGet(() -> ignored ? TagSet.NONE : Tagging.ofHeader(call.request()));
  }

  private static List<String> valuesOf(Map<String, String> tags, String name) {
    return tags.entrySet().stream()
        .filter(tag -> tag.getKey().toLowerCase(Locale.ROOT).equals(name))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static List<String> listed(Optional<String> value) {
    return value.map(List::of).orElse(List.of());
  }
}
