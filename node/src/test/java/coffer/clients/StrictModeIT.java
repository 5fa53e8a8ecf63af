package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.leniency.BothModes;
import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.Delete;
import software.amazon.awssdk.services.s3.model.LifecycleExpiration;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The same requests to a node with the defaults, and to one in strict mode. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StrictModeIT {
  private static final byte[] NONE = new byte[0];

  private final Map<Strictness, StartedServer> servers = new EnumMap<>(Strictness.class);

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    var settings =
        """
        trusted-proxies = ["127.0.0.1"]
        lifecycle { interval = 200ms, day = 1s }
        accounts = [{ id = "000000000000", users = [%s] }]
        """
            .formatted(UserClients.entry("reader", UserClients.allow("s3:GetObject", "*")));
    var file = Files.writeString(folder.resolve("coffer.conf"), settings).toString();
    servers.put(Strictness.LENIENT, StartedServer.embedded("--config", file));
    servers.put(Strictness.STRICT, StartedServer.embedded("--config", file, "--strict"));
  }

  @AfterAll
  void stop() throws IOException {
    for (var server : servers.values()) {
      server.close();
    }
  }

  private StartedServer server(Strictness mode) {
    return Objects.requireNonNull(servers.get(mode));
  }

  private RawClient raw(Strictness mode) {
    return new RawClient(server(mode).endpoint());
  }

  /** Asserts success by default, and in strict mode an error such as {@code 403 AccessDenied}. */
  private static void assertRefusedIfStrict(
      Strictness mode, String error, HttpResponse<String> answer) {
    if (mode == Strictness.LENIENT) {
      assertEquals(2, answer.statusCode() / 100, answer.body());
    } else {
      assertEquals(error, answer.statusCode() + " " + RawClient.element(answer.body(), "Code"));
      assertTrue(answer.body().contains("strict mode"), answer.body());
    }
  }

  @BothModes(Leniency.COPY_IN_SESSION)
  void copiesNeedIamCredentials(Strictness mode) throws Exception {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "copies");
      s3.putObject(put -> put.bucket(bucket).key("a"), RequestBody.fromString("data"));
      var upload = s3.createMultipartUpload(create -> create.bucket(bucket).key("b")).uploadId();
      var raw = raw(mode);
      var session = raw.createSession(bucket, Map.of());
      var source = Map.of("x-amz-copy-source", bucket + "/a");
      for (var query : new String[] {"", "?partNumber=1&uploadId=" + upload}) {
        var target = "/" + bucket + "/b" + query;
        assertRefusedIfStrict(
            mode, "403 AccessDenied", raw.inSession(session, "PUT", target, source, NONE));
        assertEquals(200, raw.root("PUT", target, source, NONE).statusCode());
      }
    }
  }

  /** The same for a call of an SDK. */
  private static void assertRefusedIfStrict(Strictness mode, String error, Runnable call) {
    if (mode == Strictness.LENIENT) {
      call.run();
    } else {
      var message = assertRefused(error, call);
      assertTrue(message.contains("strict mode"), message);
    }
  }

  /** Returns the message of the error. */
  private static String assertRefused(String error, Runnable call) {
    var refused = assertThrows(AwsServiceException.class, call::run);
    assertEquals(error, refused.statusCode() + " " + refused.awsErrorDetails().errorCode());
    return String.valueOf(refused.getMessage());
  }

  private HttpResponse<String> asRoot(
      Strictness mode,
      String service,
      String method,
      String target,
      Map<String, String> headers,
      String body)
      throws Exception {
    return raw(mode)
        .signed(
            StartedServer.ACCESS_KEY,
            StartedServer.SECRET,
            service,
            method,
            target,
            headers,
            body.getBytes(StandardCharsets.UTF_8));
  }

  private static String policy(String principal, String action, String resource) {
    return """
    {"Version": "2012-10-17", "Statement": [
      {"Effect": "Allow", "Principal": %s, "Action": "%s", "Resource": "%s"}]}
    """
        .formatted(principal, action, resource);
  }

  private static void assertSortedIfLenient(
      Strictness mode, List<String> sorted, List<String> seen) {
    assertEquals(sorted, seen.stream().sorted().toList());
    assertEquals(mode == Strictness.LENIENT, seen.equals(sorted), seen::toString);
  }

  @BothModes(Leniency.SORTED_OBJECTS)
  void directoryListingHasEachKeyOnce(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "listing");
      var logs = IntStream.range(100, 235).mapToObj(number -> "a/log/" + number).toList();
      var keys = new ArrayList<>(List.of("a/1", "a/2", "a/3"));
      keys.addAll(logs);
      keys.addAll(List.of("a/old/1", "b"));
      keys.forEach(key -> UserClients.put(s3, bucket, key));
      s3.createMultipartUpload(create -> create.bucket(bucket).key("a/new/1"));

      for (int size : new int[] {1, 7, 1000}) {
        var all = s3.listObjectsV2Paginator(list -> list.bucket(bucket).maxKeys(size));
        assertSortedIfLenient(mode, keys, all.contents().stream().map(S3Object::key).toList());
        var folder =
            s3.listObjectsV2Paginator(
                list -> list.bucket(bucket).prefix("a/").delimiter("/").maxKeys(size));
        assertSortedIfLenient(
            mode, keys.subList(0, 3), folder.contents().stream().map(S3Object::key).toList());
        assertSortedIfLenient(
            mode,
            List.of("a/log/", "a/new/", "a/old/"),
            folder.commonPrefixes().stream().map(CommonPrefix::prefix).toList());
      }

      s3.createBucket(create -> create.bucket("listing"));
      keys.subList(0, 5).forEach(key -> UserClients.put(s3, "listing", key));
      var general = s3.listObjectsV2(list -> list.bucket("listing")).contents();
      assertEquals(keys.subList(0, 5), general.stream().map(S3Object::key).toList());
    }
  }

  /** The token of a strict node holds no more than names, so another store can stand in. */
  @Test
  void lenientNodeGoesOnFromTheTokenOfAStrictOne() {
    try (var strict = server(Strictness.STRICT).s3();
        var lenient = server(Strictness.LENIENT).s3()) {
      var keys = List.of("a", "b", "c", "d", "e");
      var bucket = DirectoryBuckets.name("turns");
      for (var s3 : List.of(strict, lenient)) {
        DirectoryBuckets.create(s3, "turns");
        keys.forEach(key -> UserClients.put(s3, bucket, key));
      }
      var first = strict.listObjectsV2(list -> list.bucket(bucket).maxKeys(2));
      var rest =
          lenient.listObjectsV2(
              list -> list.bucket(bucket).continuationToken(first.nextContinuationToken()));
      var seen = Stream.concat(first.contents().stream(), rest.contents().stream());
      assertEquals(keys, seen.map(S3Object::key).sorted().toList());
    }
  }

  @BothModes(Leniency.SORTED_UPLOADS)
  void directoryListingHasEachUploadOnce(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "uploads");
      var uploads =
          Stream.of("a", "b", "b", "b", "c/1", "d")
              .map(
                  key ->
                      key
                          + " "
                          + s3.createMultipartUpload(create -> create.bucket(bucket).key(key))
                              .uploadId())
              .sorted()
              .toList();
      for (int size : new int[] {1, 4, 1000}) {
        var pages = s3.listMultipartUploadsPaginator(list -> list.bucket(bucket).maxUploads(size));
        assertSortedIfLenient(
            mode,
            uploads,
            pages.uploads().stream().map(one -> one.key() + " " + one.uploadId()).toList());
        var top =
            s3.listMultipartUploadsPaginator(
                list -> list.bucket(bucket).delimiter("/").maxUploads(size));
        assertEquals(5, top.uploads().stream().count());
        assertEquals(
            List.of("c/"), top.commonPrefixes().stream().map(CommonPrefix::prefix).toList());
      }
    }
  }

  private static void expire(
      S3Client s3, String bucket, Consumer<LifecycleExpiration.Builder> when) {
    var rule =
        LifecycleRule.builder()
            .status("Enabled")
            .filter(all -> all.prefix(""))
            .expiration(when)
            .build();
    s3.putBucketLifecycleConfiguration(
        put -> put.bucket(bucket).lifecycleConfiguration(all -> all.rules(rule)));
  }

  private static void awaitEmpty(S3Client s3, String bucket) throws InterruptedException {
    while (s3.listObjectsV2(list -> list.bucket(bucket)).keyCount() > 0) {
      Thread.sleep(100);
    }
  }

  @BothModes(Leniency.LIFECYCLE_WITHOUT_POLICY)
  @Timeout(120)
  void lifecycleWaitsForTheBucketPolicy(Strictness mode) throws InterruptedException {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "expiry");
      s3.createBucket(create -> create.bucket("expiry"));
      // The second expiry shows that a run began after the first object was due.
      for (var name : List.of(bucket, "expiry")) {
        UserClients.put(s3, name, "old");
        expire(s3, name, after -> after.days(1));
      }
      awaitEmpty(s3, "expiry");
      if (mode == Strictness.STRICT) {
        UserClients.put(s3, "expiry", "old");
        awaitEmpty(s3, "expiry");
        assertEquals(1, s3.listObjectsV2(list -> list.bucket(bucket)).keyCount());
        var policy =
            policy(
                "{\"Service\": \"lifecycle.s3.amazonaws.com\"}",
                "s3express:CreateSession",
                "arn:aws:s3express:us-east-1:000000000000:bucket/" + bucket);
        s3.putBucketPolicy(put -> put.bucket(bucket).policy(policy));
      }
      awaitEmpty(s3, bucket);
    }
  }

  @BothModes(Leniency.EXPIRATION_DATE)
  void onlyGeneralPurposeBucketsExpireAtADate(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var date = Instant.parse("2090-01-01T00:00:00Z");
      s3.createBucket(create -> create.bucket("date"));
      expire(s3, "date", at -> at.date(date));
      var bucket = DirectoryBuckets.create(s3, "date");
      assertRefusedIfStrict(
          mode, "501 NotImplemented", () -> expire(s3, bucket, at -> at.date(date)));
    }
  }

  @BothModes(Leniency.RENAME_OF_FOLDER_KEY)
  void keysOfFoldersAreNotRenamed(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "rename");
      List.of("old/", "file", "other").forEach(key -> UserClients.put(s3, bucket, key));
      s3.renameObject(rename -> rename.bucket(bucket).renameSource("other").key("old/other"));
      assertRefusedIfStrict(
          mode,
          "400 InvalidRequest",
          () -> s3.renameObject(rename -> rename.bucket(bucket).renameSource("old/").key("x")));
      assertRefusedIfStrict(
          mode,
          "400 InvalidRequest",
          () -> s3.renameObject(rename -> rename.bucket(bucket).renameSource("file").key("y/")));
    }
  }

  @BothModes(Leniency.BULK_DELETION_OF_BLANK_KEY)
  void blankKeyFailsTheWholeDeletion(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "blank");
      var keys = List.of("file", " ");
      keys.forEach(key -> UserClients.put(s3, bucket, key));
      var objects = keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
      assertRefusedIfStrict(
          mode,
          "400 InvalidRequest",
          () -> s3.deleteObjects(all -> all.bucket(bucket).delete(its -> its.objects(objects))));
      int left = s3.listObjectsV2(list -> list.bucket(bucket)).keyCount();
      assertEquals(mode == Strictness.STRICT ? 2 : 0, left);
    }
  }

  @BothModes(Leniency.BULK_DELETION_OF_CONTROL_CHARACTER)
  void controlCharacterFailsTheWholeDeletion(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "control");
      var keys = List.of("with\ttab", "with\u007f");
      keys.forEach(key -> UserClients.put(s3, bucket, key));
      var objects = keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
      assertRefusedIfStrict(
          mode,
          "400 InvalidRequest",
          () -> s3.deleteObjects(all -> all.bucket(bucket).delete(its -> its.objects(objects))));
      int left = s3.listObjectsV2(list -> list.bucket(bucket)).keyCount();
      assertEquals(mode == Strictness.STRICT ? 2 : 0, left);
      s3.deleteObjects(all -> all.bucket(bucket).delete(its -> its.objects(objects.getFirst())));
    }
  }

  @BothModes(Leniency.ENCODING_OF_COPY_OR_UPLOAD)
  void copiesAndUploadsHaveNoContentEncoding(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.create(s3, "encoding");
      UserClients.put(s3, bucket, "a");
      s3.createMultipartUpload(one -> one.bucket(bucket).key("b").contentEncoding("aws-chunked"));
      assertRefusedIfStrict(
          mode,
          "501 NotImplemented",
          () ->
              s3.createMultipartUpload(one -> one.bucket(bucket).key("b").contentEncoding("gzip")));
      assertRefusedIfStrict(
          mode,
          "501 NotImplemented",
          () ->
              s3.copyObject(
                  copy ->
                      copy.sourceBucket(bucket)
                          .sourceKey("a")
                          .destinationBucket(bucket)
                          .destinationKey("c")
                          .metadataDirective("REPLACE")
                          .contentEncoding("gzip")));
    }
  }

  @BothModes(Leniency.EXPRESS_OPERATIONS_IN_LOCAL_ZONE)
  void localZonesHaveNoRenamesOrAppends(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      var bucket = DirectoryBuckets.name("local");
      s3.createBucket(
          create ->
              create
                  .bucket(bucket)
                  .createBucketConfiguration(
                      its ->
                          its.location(at -> at.type("LocalZone").name("zone1-az1"))
                              .bucket(
                                  kind ->
                                      kind.type("Directory").dataRedundancy("SingleLocalZone"))));
      var data = RequestBody.fromString("data");
      s3.putObject(put -> put.bucket(bucket).key("a"), data);
      assertRefusedIfStrict(
          mode,
          "501 NotImplemented",
          () -> s3.putObject(put -> put.bucket(bucket).key("a").writeOffsetBytes(4L), data));
      assertRefusedIfStrict(
          mode,
          "501 NotImplemented",
          () -> s3.renameObject(rename -> rename.bucket(bucket).renameSource("a").key("b")));
    }
  }

  @BothModes(Leniency.SSE_C_IN_NEW_BUCKET)
  void newBucketBlocksCustomerKeysUntilTheyAreAllowed(Strictness mode) throws Exception {
    assertEquals(200, asRoot(mode, "s3", "PUT", "/customer", Map.of(), "").statusCode());
    boolean strict = mode == Strictness.STRICT;
    var shown = asRoot(mode, "s3", "GET", "/customer?encryption", Map.of(), "").body();
    assertEquals(strict ? "SSE-C" : "", RawClient.element(shown, "EncryptionType"));
    var put = asRoot(mode, "s3", "PUT", "/customer/k", CustomerKeys.headers(), "data");
    assertEquals(strict ? 403 : 200, put.statusCode());
    assertEquals(strict, put.body().contains("blocked"), put.body());

    var rule =
        "<ServerSideEncryptionConfiguration><Rule><BlockedEncryptionTypes><EncryptionType>NONE</EncryptionType></BlockedEncryptionTypes></Rule></ServerSideEncryptionConfiguration>";
    assertEquals(
        200, asRoot(mode, "s3", "PUT", "/customer?encryption", Map.of(), rule).statusCode());
    assertEquals(
        200, asRoot(mode, "s3", "PUT", "/customer/k", CustomerKeys.headers(), "data").statusCode());
  }

  @BothModes({Leniency.UPDATE_OF_DSSE, Leniency.UPDATE_OF_LOCKED_VERSION})
  void dualLayerAndLockedVersionsMoveToAnotherKey(Strictness mode) throws Exception {
    try (var s3 = server(mode).s3();
        var kms = server(mode).kms()) {
      s3.createBucket(create -> create.bucket("moved").objectLockEnabledForBucket(true));
      var old = kms.createKey().keyMetadata().arn();
      var next = kms.createKey().keyMetadata().arn();
      var update =
          "<ObjectEncryption><SSE-KMS><KMSKeyArn>%s</KMSKeyArn></SSE-KMS></ObjectEncryption>"
              .formatted(next);
      boolean strict = mode == Strictness.STRICT;
      for (var algorithm : List.of("aws:kms", "aws:kms:dsse")) {
        s3.putObject(
            put ->
                put.bucket("moved")
                    .key("k")
                    .serverSideEncryption(algorithm)
                    .ssekmsKeyId(old)
                    .objectLockLegalHoldStatus("ON"),
            RequestBody.fromString("data"));
        var answer = asRoot(mode, "s3", "PUT", "/moved/k?encryption", Map.of(), update);
        int refusal = algorithm.equals("aws:kms") ? 403 : 400;
        assertEquals(strict ? refusal : 200, answer.statusCode(), answer.body());
        var read = s3.getObjectAsBytes(get -> get.bucket("moved").key("k"));
        assertEquals("data", read.asUtf8String());
        assertEquals(algorithm, read.response().serverSideEncryptionAsString());
        assertEquals(strict ? old : next, read.response().ssekmsKeyId());
      }
    }
  }

  @BothModes(Leniency.KMS_WITHOUT_TLS)
  void kmsObjectsNeedTlsExceptOnThisHost(Strictness mode) throws Exception {
    var plain = Map.of("X-Forwarded-For", "192.0.2.1", "X-Forwarded-Proto", "http");
    var secure = Map.of("X-Forwarded-For", "192.0.2.1", "X-Forwarded-Proto", "https");
    var kms = Map.of("x-amz-server-side-encryption", "aws:kms");
    asRoot(mode, "s3", "PUT", "/tls", Map.of(), "");
    assertEquals(200, asRoot(mode, "s3", "PUT", "/tls/default", plain, "data").statusCode());
    assertEquals(200, asRoot(mode, "s3", "PUT", "/tls/k", kms, "data").statusCode());
    assertEquals("data", asRoot(mode, "s3", "GET", "/tls/k", Map.of(), "").body());
    assertEquals("data", asRoot(mode, "s3", "GET", "/tls/k", secure, "").body());

    var error = "400 InvalidArgument";
    assertRefusedIfStrict(mode, error, asRoot(mode, "s3", "GET", "/tls/k", plain, ""));
    var write = new HashMap<>(plain);
    write.putAll(kms);
    assertRefusedIfStrict(mode, error, asRoot(mode, "s3", "PUT", "/tls/k", write, "data"));
    assertRefusedIfStrict(mode, error, asRoot(mode, "s3", "POST", "/tls/k?uploads", write, ""));
    var copy = new HashMap<>(plain);
    copy.put("x-amz-copy-source", "tls/k");
    assertRefusedIfStrict(mode, error, asRoot(mode, "s3", "PUT", "/tls/copy", copy, ""));
  }

  @BothModes(Leniency.ACL_WITHOUT_EFFECT)
  void bucketWithoutAclsTakesNone(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      s3.createBucket(create -> create.bucket("acl"));
      UserClients.put(s3, "acl", "k");
      var error = "400 AccessControlListNotSupported";
      assertRefusedIfStrict(
          mode, error, () -> s3.putBucketAcl(put -> put.bucket("acl").acl("private")));
      assertRefusedIfStrict(
          mode, error, () -> s3.putObjectAcl(put -> put.bucket("acl").key("k").acl("private")));
    }
  }

  @BothModes(Leniency.BYPASS_WITHOUT_OBJECT_LOCK)
  void onlyBucketsWithObjectLockTakeTheBypass(Strictness mode) {
    try (var s3 = server(mode).s3()) {
      s3.createBucket(create -> create.bucket("locked").objectLockEnabledForBucket(true));
      s3.deleteObject(delete -> delete.bucket("locked").key("k").bypassGovernanceRetention(true));
      s3.createBucket(create -> create.bucket("unlocked"));
      var error = "400 InvalidArgument";
      assertRefusedIfStrict(
          mode,
          error,
          () ->
              s3.deleteObject(
                  delete -> delete.bucket("unlocked").key("k").bypassGovernanceRetention(false)));
      var keys = Delete.builder().objects(ObjectIdentifier.builder().key("k").build()).build();
      assertRefusedIfStrict(
          mode,
          error,
          () ->
              s3.deleteObjects(
                  delete ->
                      delete.bucket("unlocked").delete(keys).bypassGovernanceRetention(true)));
    }
  }

  @BothModes(Leniency.TAG_COUNT_FOR_ALL_READERS)
  void numberOfTagsIsForThoseWhoMayReadThem(Strictness mode) {
    try (var s3 = server(mode).s3();
        var reader = new UserClients(server(mode).endpoint(), "reader").s3()) {
      s3.createBucket(create -> create.bucket("tags"));
      s3.putObject(put -> put.bucket("tags").key("k").tagging("a=b"), RequestBody.empty());
      assertEquals(1, s3.headObject(head -> head.bucket("tags").key("k")).tagCount());
      var count = reader.getObjectAsBytes(get -> get.bucket("tags").key("k")).response().tagCount();
      assertEquals(mode == Strictness.LENIENT, count != null);
    }
  }

  private SqsClient sqs(Strictness mode) {
    return SqsClient.builder()
        .endpointOverride(server(mode).endpoint())
        .region(Region.US_EAST_1)
        .credentialsProvider(StartedServer.credentials())
        .build();
  }

  @BothModes({Leniency.EVENTS_WITHOUT_QUEUE_POLICY, Leniency.EVENT_NAMES_BEYOND_AWS})
  void queueTakesTheEventsOfAwsThatItsPolicyAllows(Strictness mode) {
    try (var s3 = server(mode).s3();
        var sqs = sqs(mode)) {
      s3.createBucket(create -> create.bucket("events"));
      var url = sqs.createQueue(create -> create.queueName("events")).queueUrl();
      var arn = "arn:aws:sqs:us-east-1:000000000000:events";
      Consumer<String> notify =
          event -> {
            var rule = QueueConfiguration.builder().queueArn(arn).eventsWithStrings(event).build();
            s3.putBucketNotificationConfiguration(
                put ->
                    put.bucket("events")
                        .notificationConfiguration(all -> all.queueConfigurations(rule)));
          };
      assertRefusedIfStrict(mode, "400 InvalidArgument", () -> notify.accept("s3:ObjectCreated:*"));

      var policy = policy("{\"Service\": \"s3.amazonaws.com\"}", "sqs:SendMessage", arn);
      sqs.setQueueAttributes(
          set -> set.queueUrl(url).attributesWithStrings(Map.of("Policy", policy)));
      List.of("s3:ObjectCreated:*", "s3:ObjectTagging:Put").forEach(notify);
      for (var event : List.of("s3:ObjectLegalHold:*", "s3:ObjectCreated:PutTagging")) {
        assertRefusedIfStrict(mode, "400 InvalidArgument", () -> notify.accept(event));
      }
    }
  }

  private HttpResponse<String> iam(Strictness mode, String... form) throws Exception {
    var body = new StringBuilder("Version=2010-05-08");
    for (int at = 0; at < form.length; at += 2) {
      body.append('&')
          .append(form[at])
          .append('=')
          .append(URLEncoder.encode(form[at + 1], StandardCharsets.UTF_8));
    }
    var type = Map.of("Content-Type", "application/x-www-form-urlencoded");
    return asRoot(mode, "iam", "POST", "/", type, body.toString());
  }

  private static String aws(String arn) {
    return "{\"AWS\": \"" + arn + "\"}";
  }

  @ParameterizedTest
  @EnumSource(Strictness.class)
  void policiesAndGrantsNameOnlyIdentitiesThatExist(Strictness mode) throws Exception {
    var here = "arn:aws:iam::000000000000:";
    var missing = here + "role/missing";
    try (var s3 = server(mode).s3();
        var kms = server(mode).kms();
        var sqs = sqs(mode)) {
      s3.createBucket(create -> create.bucket("principals"));
      Consumer<String> admit =
          arn ->
              s3.putBucketPolicy(
                  put ->
                      put.bucket("principals")
                          .policy(policy(aws(arn), "s3:ListBucket", "arn:aws:s3:::principals")));
      iam(mode, "Action", "CreateUser", "UserName", "stored");
      Stream.of(
              "root",
              "user/stored",
              "user/reader",
              "role/coffer:replication",
              "role/CofferSignOn",
              "role/aws-service-role/ecs.amazonaws.com/AWSServiceRoleForECS")
          .forEach(name -> admit.accept(here + name));
      admit.accept("arn:aws:iam::111122223333:role/elsewhere");
      var user =
          RawClient.element(iam(mode, "Action", "CreateUser", "UserName", "gone").body(), "UserId");
      iam(mode, "Action", "DeleteUser", "UserName", "gone");
      for (var arn :
          List.of(
              missing,
              here + "user/gone",
              user,
              "arn:aws:sts::000000000000:assumed-role/missing/one")) {
        assertRefused("400 MalformedPolicy", () -> admit.accept(arn));
      }

      var key = kms.createKey(create -> {}).keyMetadata().keyId();
      var keyPolicy = policy(aws(missing), "kms:*", "*");
      assertRefused(
          "400 MalformedPolicyDocumentException",
          () ->
              kms.createKey(
                  create -> create.policy(keyPolicy).bypassPolicyLockoutSafetyCheck(true)));
      Consumer<String> grant =
          arn ->
              kms.createGrant(
                  create ->
                      create.keyId(key).granteePrincipal(arn).operationsWithStrings("Decrypt"));
      grant.accept(here + "user/stored");
      assertRefused("400 InvalidArnException", () -> grant.accept(missing));

      var ofQueue = Map.of("Policy", policy(aws(missing), "sqs:ReceiveMessage", "*"));
      assertRefused(
          "400 InvalidAttributeValue",
          () ->
              sqs.createQueue(create -> create.queueName("named").attributesWithStrings(ofQueue)));
    }
    var trust = policy(aws(missing), "sts:AssumeRole", "*").replace(", \"Resource\": \"*\"", "");
    var role =
        iam(
            mode,
            "Action",
            "CreateRole",
            "RoleName",
            "trusting",
            "AssumeRolePolicyDocument",
            trust);
    assertEquals("MalformedPolicyDocument", RawClient.element(role.body(), "Code"));
  }

  @ParameterizedTest
  @EnumSource(Strictness.class)
  void statusShowsTheMode(Strictness mode) throws Exception {
    var status = raw(mode).send("GET", "/-/status", Map.of(), NONE).body();
    assertTrue(status.contains("LIFECYCLE_DAY_SHORTENED"), status);
    assertEquals(mode == Strictness.STRICT, status.contains("\"STRICT_MODE\""), status);
  }

  @BothModes(Leniency.NUL_IN_KEY)
  void nulInAKey(Strictness mode) throws Exception {
    try (var s3 = server(mode).s3()) {
      s3.createBucket(create -> create.bucket("nul"));
      var answer = asRoot(mode, "s3", "PUT", "/nul/a%00b", Map.of(), "data");
      boolean strict = mode == Strictness.STRICT;
      assertEquals(strict ? 400 : 200, answer.statusCode());
      assertEquals("", answer.body());
      assertEquals(strict, answer.headers().firstValue("x-amz-error-message").isPresent());
      var listed = asRoot(mode, "s3", "GET", "/nul?encoding-type=url", Map.of(), "");
      assertEquals(!strict, listed.body().contains("<Key>a%00b</Key>"), listed.body());
    }
  }
}
