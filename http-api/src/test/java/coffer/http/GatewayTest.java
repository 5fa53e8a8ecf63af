package coffer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.Unreachable;
import coffer.http.Monitoring.Probe;
import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemoryBuckets;
import coffer.http.fakes.Samples;
import coffer.http.fakes.Signer;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.wire.Entity;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.key.KmsException;
import coffer.metrics.Metrics;
import coffer.policy.PolicyDocument;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.PublicAccessBlock;
import coffer.store.bucket.RegionAliases;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests of signed requests to the complete gateway, without sockets and storage. */
final class GatewayTest {
  private static final String NAME = Samples.DIRECTORY;
  private static final byte[] NOTHING = new byte[0];
  private static final String CREATE =
      "<CreateBucketConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><Location>"
          + "<Type>AvailabilityZone</Type><Name>zone1-az1</Name></Location><Bucket>"
          + "<DataRedundancy>SingleAvailabilityZone</DataRedundancy><Type>Directory</Type>"
          + "</Bucket></CreateBucketConfiguration>";
  private static final String PAGES = "text/html,application/xhtml+xml,*/*;q=0.8";
  private static final Signer ROOT = new Signer("AKIDROOT", "root-secret", "s3express");
  private static final Signer ROOT_S3 = new Signer("AKIDROOT", "root-secret", "s3");
  private static final Signer CREATOR = new Signer("AKIDCREATOR", "creator-secret", "s3express");
  private static final Signer READER = new Signer("AKIDREADER", "reader-secret", "s3express");

  private static ActorSystem system;

  private final InMemoryBuckets buckets = new InMemoryBuckets();
  private final FakeKeys keys = new FakeKeys();
  private final Metrics metrics = new Metrics();
  private final List<Map<String, Object>> audited = new ArrayList<>();
  private final Set<Probe> granted = EnumSet.allOf(Probe.class);
  private Monitoring monitoring =
      new Monitoring(
          Monitoring.OpenTo.EVERYBODY,
          Optional.empty(),
          probe -> CompletableFuture.completedFuture(granted.contains(probe)));

  @BeforeAll
  static void startSystem() {
    system = ActorSystem.create("gateway-test");
  }

  @AfterAll
  static void stopSystem() throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
  }

  private Gateway gateway(boolean strict) {
    var users =
        List.of(
            user("creator", Samples.allow("s3express:CreateBucket")),
            user("reader", readOnly()),
            user("scraper", Samples.allow("coffer:GetMetrics")),
            user("all", Samples.allow("*")));
    return new GatewayParts(
            users,
            buckets,
            Unreachable.of(Objects.class),
            Unreachable.of(Uploads.class),
            keys,
            audited::add,
            metrics)
        .gateway(
            new Gateway.Settings(
                () -> Set.of("zone1-az1"),
                strict,
                false,
                ObjectOwnership.BUCKET_OWNER_ENFORCED,
                List.of("example.org"),
                false,
                false,
                RegionAliases.NONE),
            monitoring);
  }

  private static String readOnly() {
    return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Allow\","
        + "\"Action\":\"s3express:CreateSession\",\"Resource\":\"*\",\"Condition\":"
        + "{\"StringEquals\":{\"s3express:SessionMode\":\"ReadOnly\"}}}]}";
  }

  private static ConfiguredIdentities.User user(String name, String policy) {
    var id = "AKID" + name.toUpperCase(Locale.ROOT);
    return new ConfiguredIdentities.User(
        name,
        List.of(new ConfiguredIdentities.Credentials(id, name + "-secret")),
        List.of(PolicyDocument.parse(policy)));
  }

  private S3Response send(Signer signer, String method, String target) {
    return send(signer, method, target, Map.of(), NOTHING);
  }

  private S3Response send(
      Signer signer, String method, String target, Map<String, String> headers, byte[] body) {
    return send(gateway(false), method, target, signer.sign(method, target, headers, body), body);
  }

  private static S3Response send(
      Gateway gateway, String method, String target, Map<String, String> headers, byte[] body) {
    return send(
        gateway, method, target, headers, body.length, Source.single(ByteString.fromArray(body)));
  }

  private static S3Response send(
      Gateway gateway,
      String method,
      String target,
      Map<String, String> headers,
      long length,
      Source<ByteString, ?> body) {
    var plain = Samples.request(method, target, headers);
    var entity = new Entity.Streamed(body, SystemMaterializer.get(system).materializer());
    var request =
        new S3Request(
            plain.method(),
            plain.rawPath(),
            plain.rawQuery(),
            plain.query(),
            plain.headers(),
            plain.bucket(),
            plain.key(),
            OptionalLong.of(length),
            entity,
            plain.remoteAddress(),
            plain.tls(),
            plain.requestId());
    return gateway.handle(request).toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(S3Response response) {
    return switch (response.content()) {
      case S3Response.Whole whole -> new String(whole.bytes(), StandardCharsets.UTF_8);
      case S3Response.Empty none -> "";
      case S3Response.LengthOnly none -> "";
      case S3Response.Chunked none -> throw new AssertionError("nothing takes long here");
      case S3Response.Streamed none -> throw new AssertionError("nothing streams here");
    };
  }

  private static String code(S3Response response) {
    return XmlElement.parse(bytes(text(response)), "Error").childText("Code").orElseThrow();
  }

  /** A client with a session. */
  private record Session(Signer signer, String token) {
    Map<String, String> headers() {
      return Map.of("x-amz-s3session-token", token);
    }
  }

  private Session open(Signer signer) {
    var response = send(signer, "GET", "/" + NAME + "?session");
    assertEquals(200, response.status(), () -> text(response));
    var credentials =
        XmlElement.parse(bytes(text(response)), "CreateSessionResult")
            .child("Credentials")
            .orElseThrow();
    assertEquals(Optional.of("2026-01-01T00:05:00Z"), credentials.childText("Expiration"));
    return new Session(
        new Signer(
            credentials.childText("AccessKeyId").orElseThrow(),
            credentials.childText("SecretAccessKey").orElseThrow(),
            "s3express"),
        credentials.childText("SessionToken").orElseThrow());
  }

  @Test
  void browserAtRootIsSentToConsole() {
    var response = send(gateway(false), "GET", "/", Map.of("accept", PAGES), NOTHING);
    assertEquals(302, response.status());
    assertEquals("/-/console/", response.headers().get("Location"));
  }

  @Test
  void clientsAndWebsitesAtRootKeepTheirAnswers() {
    assertEquals(200, send(ROOT_S3, "GET", "/", Map.of("accept", PAGES), NOTHING).status());
    var gateway = gateway(false);
    for (var accept : List.of("*/*", "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2")) {
      assertEquals(403, send(gateway, "GET", "/", Map.of("accept", accept), NOTHING).status());
    }
    var browser = Map.of("accept", PAGES);
    assertEquals(403, send(gateway, "GET", "/?max-buckets=1", browser, NOTHING).status());
    assertEquals(404, send(gateway, "GET", "/missing", browser, NOTHING).status());

    var redirect =
        "<WebsiteConfiguration><RedirectAllRequestsTo><HostName>example.net</HostName>"
            + "</RedirectAllRequestsTo></WebsiteConfiguration>";
    buckets.put(Samples.bucket("www.example.com").withDocument("website", Optional.of(redirect)));
    for (var host :
        List.of("www.example.com", "www.example.com.s3-website.us-east-1.example.org")) {
      var visit = send(gateway, "GET", "/", Map.of("accept", PAGES, "host", host), NOTHING);
      assertEquals("http://example.net/", visit.headers().get("Location"));
    }
  }

  /** The region is also returned to callers without access, because SDKs use it. */
  @Test
  void headBucketReturnsRegionToEveryCaller() {
    buckets.put(Samples.bucket(Samples.GENERAL));
    var refused = send(READER, "HEAD", "/" + Samples.GENERAL);
    assertEquals(403, refused.status());
    assertEquals("us-east-1", refused.headers().get("x-amz-bucket-region"));
  }

  private S3Response send(Session session, String method, String target, String body) {
    return send(session.signer(), method, target, session.headers(), bytes(body));
  }

  @Test
  void newBucketBlocksPublicAccessAndStoresTags() {
    var body =
        "<CreateBucketConfiguration><Tags><Tag><Key>team</Key><Value>blue</Value></Tag></Tags>"
            + "</CreateBucketConfiguration>";
    assertEquals(200, send(ROOT, "PUT", "/tagged", Map.of(), bytes(body)).status());
    var made = buckets.find("tagged").toCompletableFuture().join().orElseThrow();
    assertEquals(Map.of("team", "blue"), made.tags());
    assertEquals(Optional.of(PublicAccessBlock.ALL), made.publicAccessBlock());
    var own = Map.of("x-amz-bucket-namespace", "account-regional");
    assertEquals("InvalidBucketName", code(send(ROOT, "PUT", "/mine", own, NOTHING)));
    var name = "/mine-" + Samples.ACCOUNT + "-us-east-1-an";
    assertEquals(200, send(ROOT, "PUT", name, own, NOTHING).status());
  }

  @Test
  void unsupportedConfigurationAcceptsOnlyItsDefault() {
    assertEquals(200, send(ROOT, "PUT", "/plain", Map.of(), NOTHING).status());
    var speed = "<AccelerateConfiguration><Status>%s</Status></AccelerateConfiguration>";
    var put = "/plain?accelerate";
    var same = bytes(speed.formatted("Suspended"));
    assertEquals(200, send(ROOT, "PUT", put, Map.of(), same).status());
    var other = bytes(speed.formatted("Enabled"));
    assertEquals("NotImplemented", code(send(ROOT, "PUT", put, Map.of(), other)));
    assertEquals(204, send(ROOT, "DELETE", "/plain?replication").status());
  }

  @Test
  void sessionCreatedBeforeBucketRemainsValid() {
    var session = open(ROOT);
    assertEquals("NoSuchBucket", code(send(session, "GET", "/" + NAME + "?policy", "")));
    var created = send(session, "PUT", "/" + NAME, CREATE);
    assertEquals(200, created.status(), () -> text(created));
    assertEquals(200, send(session, "HEAD", "/" + NAME, "").status());
    assertEquals("BucketAlreadyOwnedByYou", code(send(session, "PUT", "/" + NAME, CREATE)));
    assertEquals(204, send(session, "DELETE", "/" + NAME, "").status());
  }

  @Test
  void sessionCreatedBeforeBucketIsSubjectToPolicies() {
    var session = open(CREATOR);
    assertEquals(200, send(session, "PUT", "/" + NAME, CREATE).status());
    assertEquals(403, send(session, "HEAD", "/" + NAME, "").status());
    assertEquals("AccessDenied", code(send(session, "DELETE", "/" + NAME, "")));
    assertEquals("AccessDenied", code(send(session, "PUT", "/" + NAME + "/key", "x")));
  }

  @Test
  void strictModeRejectsSessionsForMissingBuckets() {
    var target = "/" + NAME + "?session";
    var signed = ROOT.sign("GET", target, Map.of(), NOTHING);
    var response = send(gateway(true), "GET", target, signed, NOTHING);
    assertEquals("NoSuchBucket", code(response));
  }

  @Test
  void sessionModeIsReducedOnlyIfNotRequested() {
    buckets.put(Samples.bucket(NAME));
    var session = open(READER);
    assertEquals("AccessDenied", code(send(session, "PUT", "/" + NAME + "/key", "x")));
    assertEquals(200, send(session, "HEAD", "/" + NAME, "").status());
    var explicit =
        send(
            READER,
            "GET",
            "/" + NAME + "?session",
            Map.of("x-amz-create-session-mode", "ReadWrite"),
            NOTHING);
    assertEquals("AccessDenied", code(explicit));
  }

  @Test
  void directoryBucketPolicyAppliesToSessionsOnly() {
    buckets.put(Samples.bucket(NAME));
    var denied = policy("Deny", "s3express:CreateSession", buckets.get(NAME).arn());
    assertEquals(204, send(ROOT, "PUT", "/" + NAME + "?policy", Map.of(), bytes(denied)).status());
    assertEquals("AccessDenied", code(send(ROOT, "GET", "/" + NAME + "?session")));
    assertEquals(denied, text(send(ROOT, "GET", "/" + NAME + "?policy")));
    assertEquals(204, send(ROOT, "DELETE", "/" + NAME + "?policy").status());
    assertEquals("NoSuchBucketPolicy", code(send(ROOT, "GET", "/" + NAME + "?policy")));
    assertEquals(200, send(ROOT, "GET", "/" + NAME + "?session").status());
    var other = policy("Allow", "s3express:DeleteBucket", buckets.get(NAME).arn());
    assertEquals(
        "MalformedPolicy", code(send(ROOT, "PUT", "/" + NAME + "?policy", Map.of(), bytes(other))));
  }

  private static String policy(String effect, String action, String resource) {
    return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\""
        + effect
        + "\",\"Principal\":\"*\",\"Action\":\""
        + action
        + "\",\"Resource\":\""
        + resource
        + "\"}]}";
  }

  @Test
  void directoryBucketKeepsItsKmsKey() {
    buckets.put(Samples.bucket(NAME));
    assertEquals(200, putKms(FakeKeys.KEY_ID).status());
    assertEquals("InvalidRequest", code(putKms(FakeKeys.OTHER_ARN)));
    var session = send(ROOT, "GET", "/" + NAME + "?session");
    assertEquals("aws:kms", session.headers().get("x-amz-server-side-encryption"));
    assertEquals(
        FakeKeys.KEY_ARN, session.headers().get("x-amz-server-side-encryption-aws-kms-key-id"));
    assertEquals(204, send(ROOT, "DELETE", "/" + NAME + "?encryption").status());
    assertTrue(text(send(ROOT, "GET", "/" + NAME + "?encryption")).contains("AES256"));
    assertEquals("InvalidRequest", code(putKms(FakeKeys.OTHER_ARN)));
  }

  private S3Response putKms(String key) {
    var xml =
        "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"
            + "<SSEAlgorithm>aws:kms</SSEAlgorithm><KMSMasterKeyID>"
            + key
            + "</KMSMasterKeyID></ApplyServerSideEncryptionByDefault></Rule>"
            + "</ServerSideEncryptionConfiguration>";
    return send(ROOT, "PUT", "/" + NAME + "?encryption", Map.of(), bytes(xml));
  }

  @Test
  void concurrentConfigurationChangeIsRetried() {
    buckets.put(Samples.bucket(NAME));
    buckets.beforeNextReplace(
        () -> {
          var pinned = Samples.bucket(NAME, Samples.kms()).withVersion(2);
          buckets.put(pinned);
        });
    assertEquals("InvalidRequest", code(putKms(FakeKeys.OTHER_ARN)));
    assertEquals(Samples.kms(), buckets.get(NAME).encryption());
  }

  @Test
  void kmsErrorsKeepTheirCodes() {
    buckets.put(Samples.bucket(NAME));
    assertEquals("KMS.NotFoundException", code(putKms("33333333-3333-3333-3333-333333333333")));
    keys.refuse(new KmsException(KmsException.Code.DisabledException, "k is disabled."));
    assertEquals("KMS.DisabledException", code(putKms(FakeKeys.KEY_ID)));
    keys.refuse(new KmsException(KmsException.Code.AccessDeniedException, "not authorized"));
    var denied = putKms(FakeKeys.KEY_ID);
    assertEquals(403, denied.status());
    assertEquals("AccessDenied", code(denied));
    assertTrue(text(denied).contains("not authorized"));
  }

  @Test
  void credentialScopeSelectsListOperation() {
    buckets.put(Samples.bucket(NAME));
    buckets.put(Samples.bucket(Samples.GENERAL));
    var directory = text(send(ROOT, "GET", "/"));
    var general = text(send(ROOT_S3, "GET", "/"));
    assertTrue(directory.contains(NAME) && !directory.contains("<Name>" + Samples.GENERAL));
    assertTrue(general.contains("<Name>" + Samples.GENERAL) && !general.contains(NAME));
  }

  @Test
  void expectedBucketOwnerIsChecked() {
    buckets.put(Samples.bucket(NAME));
    buckets.put(Samples.bucket(Samples.GENERAL));
    var other = Map.of("x-amz-expected-bucket-owner", "111111111111");
    assertEquals(501, send(ROOT, "GET", "/" + NAME + "?encryption", other, NOTHING).status());
    assertEquals(403, send(ROOT, "HEAD", "/" + NAME, other, NOTHING).status());
    assertEquals(
        403, send(ROOT_S3, "GET", "/" + Samples.GENERAL + "?encryption", other, NOTHING).status());
    var noAccount = Map.of("x-amz-expected-bucket-owner", "1111");
    assertEquals(400, send(ROOT_S3, "HEAD", "/" + Samples.GENERAL, noAccount, NOTHING).status());
  }

  @Test
  void kmsRequestsNeedTargetAndScope() {
    var kms = new Signer("AKIDROOT", "root-secret", "kms");
    var target = Map.of("x-amz-target", "TrentService.CreateKey");
    var answer = send(kms, "POST", "/", target, bytes("{}"));
    assertTrue(text(answer).contains("\"AWSAccountId\":\"" + Samples.ACCOUNT + '"'));
    var asS3 = send(ROOT_S3, "POST", "/", target, bytes("{}"));
    assertEquals(400, asS3.status());
    assertTrue(text(asS3).contains("InvalidSignatureException"));
    var unknown = new Signer("AKIDNOBODY", "x", "kms");
    assertTrue(
        text(send(unknown, "POST", "/", target, bytes("{}")))
            .contains("UnrecognizedClientException"));
    var large = new byte[Authentication.BODY_BYTES_MAX + 1];
    assertEquals(400, send(kms, "POST", "/", target, large).status());
  }

  @Test
  void unknownAccessKeyIsRejectedBeforeBody() {
    var target = Map.of("x-amz-target", "TrentService.ListKeys");
    var wrongTime = new TreeMap<>(signed("AKIDROOT", "kms", target));
    wrongTime.put("x-amz-date", "20260102T000000Z");
    assertTrue(refusedAtOnce(target).contains("MissingAuthenticationTokenException"));
    assertTrue(
        refusedAtOnce(signed("AKIDNOBODY", "kms", target)).contains("UnrecognizedClientException"));
    assertTrue(refusedAtOnce(wrongTime).contains("SignatureException"));
    assertTrue(refusedAtOnce(Map.of()).contains("<Code>MissingAuthenticationToken<"));
    assertTrue(refusedAtOnce(signed("AKIDROOT", "s3", Map.of())).contains("SignatureDoesNotMatch"));
  }

  private static Map<String, String> signed(
      String accessKeyId, String service, Map<String, String> headers) {
    return new Signer(accessKeyId, "root-secret", service).sign("POST", "/", headers, NOTHING);
  }

  private String refusedAtOnce(Map<String, String> headers) {
    return text(send(gateway(false), "POST", "/", headers, 1_000_000, Source.maybe()));
  }

  @Test
  void wrongSecretIsRecordedAsAnAnonymousCallForTheAccountOfTheKey() {
    var s3 = new Signer("AKIDREADER", "wrong", "s3");
    var iam = new Signer("AKIDREADER", "wrong", "iam");
    var sts = new Signer("AKIDREADER", "wrong", "sts");
    for (var unrecorded : List.of("/plain/key", "/WriteGetObjectResponse")) {
      assertEquals("SignatureDoesNotMatch", code(send(s3, "GET", unrecorded)));
    }
    assertEquals(403, send(new Signer("AKIDNONE", "wrong", "s3"), "PUT", "/plain").status());
    var identity = bytes("Action=GetCallerIdentity&Version=2011-06-15");
    assertEquals(403, send(sts, "POST", "/", Map.of(), identity).status());
    assertEquals(List.of(), audited);

    assertEquals("SignatureDoesNotMatch", code(send(s3, "PUT", "/plain")));
    var users = bytes("Action=ListUsers&Version=2010-05-08");
    assertEquals(403, send(iam, "POST", "/", Map.of(), users).status());
    var token = bytes("Action=GetSessionToken&Version=2011-06-15");
    assertEquals(403, send(sts, "POST", "/", Map.of(), token).status());
    assertEquals(
        List.of("CreateBucket", "ListUsers", "GetSessionToken"),
        audited.stream().map(record -> record.get("eventName")).toList());
    for (var record : audited) {
      assertEquals(AuditRecords.identity(new Caller.Anonymous()), record.get("userIdentity"));
      assertEquals("SignatureDoesNotMatch", record.get("errorCode"));
      assertEquals(Samples.ACCOUNT, record.get("recipientAccountId"));
      assertEquals(Map.of("claimedAccessKeyId", "AKIDREADER"), record.get("additionalEventData"));
    }
  }

  @Test
  void stsReturnsCallerIdentity() {
    var sts = new Signer("AKIDREADER", "reader-secret", "sts");
    var body = bytes("Action=GetCallerIdentity&Version=2011-06-15");
    assertTrue(
        text(send(sts, "POST", "/", Map.of(), body))
            .contains("arn:aws:iam::000000000000:user/reader"));
    var byGet = "/?Action=GetCallerIdentity&Version=2011-06-15";
    assertTrue(text(send(sts, "GET", byGet)).contains("user/reader"));
    var unknown = text(send(sts, "POST", "/", Map.of(), bytes("Action=Nonsense")));
    assertTrue(unknown.contains("<ErrorResponse") && unknown.contains("InvalidAction"));
  }

  @Test
  void healthAndMetricsArePublicWithoutNames() {
    buckets.put(Samples.bucket(NAME));
    send(ROOT, "GET", "/" + NAME + "?encryption");
    var open = new HashMap<String, String>();
    assertEquals(200, send(gateway(false), "GET", "/-/live", open, NOTHING).status());
    assertEquals(200, send(gateway(false), "GET", "/-/ready", open, NOTHING).status());
    var text = text(send(gateway(false), "GET", "/-/metrics", open, NOTHING));
    assertTrue(
        text.contains("coffer_requests_total{operation=\"GetBucketEncryption\",status=\"200\"} 1"));
    assertFalse(text.contains(NAME) || text.contains("AKID"));
    assertEquals(404, send(gateway(false), "GET", "/-/config", open, NOTHING).status());
    assertEquals(403, send(gateway(false), "GET", "/" + NAME, open, NOTHING).status());
  }

  @Test
  void healthChecksForMinioAreAnsweredUnlessSigned() {
    var open = new HashMap<String, String>();
    for (var page : List.of("live", "ready", "cluster", "cluster/read")) {
      var target = "/minio/health/" + page;
      assertEquals(200, send(gateway(false), "GET", target, open, NOTHING).status(), page);
      assertEquals(200, send(gateway(false), "HEAD", target, open, NOTHING).status(), page);
      assertEquals("NoSuchBucket", code(send(ROOT, "GET", target)), page);
    }
  }

  private int unsigned(String target, String... authorization) {
    var headers = new HashMap<String, String>();
    List.of(authorization).forEach(value -> headers.put("authorization", value));
    return send(gateway(false), "GET", target, headers, NOTHING).status();
  }

  @Test
  void clusterProbesFollowTheStore() {
    assertEquals(200, unsigned("/minio/health/cluster?maintenance=true"));
    granted.remove(Probe.NODE_MAY_STOP);
    assertEquals(200, unsigned("/-/restartable"));
    granted.retainAll(Set.of(Probe.READABLE));
    assertEquals(503, unsigned("/-/restartable"));
    assertEquals(412, unsigned("/minio/health/cluster?maintenance=true"));
    assertEquals(503, unsigned("/minio/health/cluster?maintenance=false"));
    assertEquals(200, unsigned("/minio/health/cluster/read"));
    granted.clear();
    assertEquals(503, unsigned("/minio/health/cluster/read"));
    assertEquals(200, unsigned("/minio/health/live?maintenance=true"));
    assertEquals(200, unsigned("/minio/health/ready"));
  }

  @Test
  void privateBucketNamedMinioFailsNoProbe() {
    assertEquals(200, send(ROOT, "PUT", "/minio").status());
    assertEquals(
        "live\n",
        text(send(gateway(false), "GET", "/minio/health/live", new HashMap<>(), NOTHING)));
    assertEquals(403, unsigned("/minio/health/other"));
    assertEquals(
        403, send(gateway(false), "PUT", "/minio/health/live", new HashMap<>(), NOTHING).status());
  }

  @Test
  void publicBucketNamedMinioFailsNoProbe() {
    assertEquals(200, send(ROOT, "PUT", "/minio").status());
    assertEquals(204, send(ROOT, "DELETE", "/minio?publicAccessBlock").status());
    var open =
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
          "Action": ["s3:GetObject", "s3:ListBucket"],
          "Resource": ["arn:aws:s3:::minio", "arn:aws:s3:::minio/*"]}]}\
        """;
    assertEquals(204, send(ROOT, "PUT", "/minio?policy", Map.of(), bytes(open)).status());
    assertNotEquals(403, unsigned("/minio/health/other"));
    assertEquals(200, unsigned("/minio/health/live"));
  }

  @Test
  void bucketNamedMinioStoresNoCallOfTheAdminClient() {
    assertEquals(200, send(ROOT, "PUT", "/minio").status());
    var client = Map.of("user-agent", "MinIO (linux; amd64) madmin-go/3.0.70 mc/DEVELOPMENT");
    var refusal = send(ROOT_S3, "PUT", "/minio/admin/v3/add-user", client, bytes("bob"));
    assertTrue(text(refusal).contains("aws iam"), text(refusal));
  }

  @Test
  void statusAndMetricsCanRequireAuthentication() {
    monitoring =
        new Monitoring(Monitoring.OpenTo.NOBODY, Optional.of("the-token"), monitoring.store());
    for (var page : List.of("/-/status", "/-/metrics")) {
      var refusal = send(gateway(false), "HEAD", page, new HashMap<>(), NOTHING);
      assertEquals(401, refusal.status());
      assertEquals("Bearer", refusal.headers().get("WWW-Authenticate"));
      for (var wrong : List.of("Bearer ", "Bearer the-toke", "Bearer the-token2", "the-token")) {
        assertEquals(401, unsigned(page, wrong), wrong);
      }
      assertEquals(400, unsigned(page, "AWS4-HMAC-SHA256 nonsense"));
      assertEquals(200, unsigned(page, "bearer the-token"));
      assertEquals(200, send(ROOT_S3, "GET", page).status());
      assertEquals(403, send(new Signer("AKIDROOT", "wrong", "s3"), "GET", page).status());
      assertEquals(403, send(new Signer("AKIDALL", "all-secret", "s3"), "GET", page).status());
    }
    var scraper = new Signer("AKIDSCRAPER", "scraper-secret", "coffer");
    assertEquals(200, send(scraper, "GET", "/-/metrics").status());
    assertEquals(403, send(scraper, "GET", "/-/status").status());
    assertEquals(4, unsigned("/-/admin/v1/nodes", "Bearer the-token") / 100);
    for (var probe : List.of("/-/live", "/-/ready", "/minio/health/cluster")) {
      assertEquals(200, unsigned(probe));
    }
    monitoring = new Monitoring(Monitoring.OpenTo.NOBODY, Optional.empty(), monitoring.store());
    assertEquals(401, unsigned("/-/metrics", "Bearer "));
  }

  @Test
  void apisOfMinioAreRefusedByName() {
    for (var method : List.of("GET", "PUT", "POST")) {
      var refusal = send(ROOT, method, "/minio/admin/v3/service");
      assertEquals("NotImplemented", code(refusal), method);
      assertTrue(text(refusal).contains("mc admin"), method);
    }
    assertTrue(
        text(send(ROOT, "GET", "/minio/admin/v3/info?metrics=false")).contains("coffer status"));
    assertTrue(text(send(ROOT, "GET", "/minio/admin/v3/user-info")).contains("aws iam"));
    assertTrue(text(send(ROOT, "GET", "/minio/v2/metrics/cluster")).contains("/-/metrics"));
    assertEquals("NoSuchBucket", code(send(ROOT, "GET", "/minio/other")));
    assertEquals("NoSuchBucket", code(send(ROOT, "GET", "/other/admin/v3/service")));
  }

  @Test
  void auditLogRecordsSessionsAndChangesWithoutSecrets() {
    var session = open(ROOT);
    send(session, "PUT", "/" + NAME, CREATE);
    send(session, "GET", "/" + NAME + "?policy", "");
    assertEquals(
        List.of("CreateSession", "CreateBucket", "GetBucketPolicy"),
        audited.stream().map(record -> record.get("eventName")).toList());
    assertEquals("s3express.amazonaws.com", audited.get(1).get("eventSource"));
    assertEquals("NoSuchBucketPolicy", audited.get(2).get("errorCode"));
    assertEquals(
        Map.of(
            "credentials",
            Map.of(
                "accessKeyId",
                session.signer().accessKeyId(),
                "expiration",
                "2026-01-01T00:05:00Z")),
        audited.get(0).get("responseElements"));
    var all = audited.toString();
    assertTrue(all.contains(session.signer().accessKeyId()));
    assertFalse(all.contains(session.token()) || all.contains(session.signer().secret()));
  }
}
