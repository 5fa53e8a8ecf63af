package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.start.trace.OtlpReceiver;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.kms.model.DataKeySpec;
import software.amazon.awssdk.services.kms.model.KmsException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * The audit log after some of everything was done; its records are CloudTrail's, see "CloudTrail
 * record contents" and "Logging with AWS CloudTrail for S3 Express One Zone".
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AuditIT {
  private static final String BUCKET = DirectoryBuckets.name("audited");
  private static final String BUCKET_ARN =
      "arn:aws:s3express:us-east-1:000000000000:bucket/" + BUCKET;
  private static final String ROOT_ARN = "arn:aws:iam::000000000000:root";

  @TempDir static Path folder;

  private final List<JsonNode> records = new ArrayList<>();
  private final List<String> secrets = new ArrayList<>();
  private String text = "";
  private String keyArn = "";
  private String permissions = "";
  private String access = "";
  private String spans = "";
  private String policyRead = "";
  private String verified = "";
  private String verifiedAfterChange = "";

  @BeforeAll
  void workAndRead() throws Exception {
    var config =
        Files.writeString(
            folder.resolve("coffer.conf"),
            "access-log { enabled = true }, accounts = [{ id = \"000000000000\", users = ["
                + UserClients.entry("nobody", UserClients.allow("sts:GetCallerIdentity", "*"))
                + "]}, { id = \"111111111111\", users = ["
                + UserClients.entry("stranger", UserClients.allow("*", "*"))
                + "]}]");
    try (var collector = new OtlpReceiver();
        var server =
            StartedServer.startWith(
                Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", collector.endpoint()),
                "--config",
                config.toString())) {
      work(server);
      server.stop();
      var file = server.data().resolve("audit.log");
      permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
      text = Files.readString(file);
      spans = collector.text();
      access = Files.readString(server.data().resolve("access.log"));
      verified = verify(server.data());
      Files.writeString(file, text.replaceFirst("CreateBucket", "DeleteBucket"));
      verifiedAfterChange = verify(server.data());
    }
    var json = new ObjectMapper();
    for (var line : text.lines().toList()) {
      records.add(json.readTree(line));
    }
  }

  /** What {@code coffer audit verify} prints, after its exit code. */
  private static String verify(Path data) throws Exception {
    var words = List.of("audit", "verify", "--data", data.toString());
    var process = Coffer.process(Map.of(), words).start();
    var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() + " " + printed;
  }

  private void work(StartedServer server) throws Exception {
    secrets.addAll(List.of(StartedServer.SECRET, "secret-of-nobody", "plain-in-the-clear"));
    try (var s3 = server.s3();
        var kms = server.kms();
        var direct = new UserClients(server.endpoint(), "stranger").s3WithoutSessions();
        var nobody = new UserClients(server.endpoint(), "nobody").kms()) {
      keyArn = kms.createKey().keyMetadata().arn();
      s3.createBucket(DirectoryBuckets.creation(BUCKET));
      DirectoryBuckets.encryptWithKms(s3, BUCKET, keyArn);
      s3.getBucketEncryption(b -> b.bucket(BUCKET));
      UserClients.put(s3, BUCKET, "k");
      s3.deleteObject(b -> b.bucket(BUCKET).key("k"));
      s3.deleteBucketEncryption(b -> b.bucket(BUCKET));
      s3.putBucketPolicy(b -> b.bucket(BUCKET).policy(policy()));
      policyRead = s3.getBucketPolicy(b -> b.bucket(BUCKET)).responseMetadata().requestId();
      s3.deleteBucketPolicy(b -> b.bucket(BUCKET));
      assertThrows(S3Exception.class, () -> direct.deleteBucket(b -> b.bucket(BUCKET)));
      direct.listDirectoryBuckets(b -> b.maxDirectoryBuckets(10));
      var raw = new RawClient(server.endpoint());
      var session = raw.createSession(BUCKET, Map.of("x-amz-create-session-mode", "ReadOnly"));
      secrets.addAll(List.of(session.secret(), session.token()));
      s3.deleteBucket(b -> b.bucket(BUCKET));
      s3.createBucket(b -> b.bucket("audited-general"));
      s3.putBucketEncryption(DirectoryBuckets.kmsDefault("audited-general", keyArn));
      s3.putObject(
          b ->
              b.bucket("audited-general")
                  .key("own")
                  .serverSideEncryption("aws:kms")
                  .ssekmsKeyId(keyArn)
                  .bucketKeyEnabled(false),
          RequestBody.fromString("x"));
      var made = kms.generateDataKey(b -> b.keyId(keyArn).keySpec(DataKeySpec.AES_256));
      secrets.add(base64(made.plaintext()));
      secrets.add(base64(made.ciphertextBlob()));
      var plain = SdkBytes.fromUtf8String("plain-in-the-clear");
      secrets.add(base64(plain));
      secrets.add(base64(kms.encrypt(b -> b.keyId(keyArn).plaintext(plain)).ciphertextBlob()));
      assertThrows(KmsException.class, () -> nobody.disableKey(b -> b.keyId(keyArn)));
    }
  }

  private static String policy() {
    return """
    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow",
     "Principal": {"AWS": "arn:aws:iam::000000000000:user/nobody"},
     "Action": "s3express:CreateSession", "Resource": "%s"}]}
    """
        .formatted(BUCKET_ARN);
  }

  private static String base64(SdkBytes bytes) {
    return java.util.Base64.getEncoder().encodeToString(bytes.asByteArray());
  }

  @AfterAll
  void forget() {
    records.clear();
  }

  @Test
  void changedRecordIsFound() {
    assertEquals("0 coffer: " + records.size() + " audit records verified\n", verified);
    assertTrue(verifiedAfterChange.startsWith("1 audit.log, line "), verifiedAfterChange);
    assertTrue(verifiedAfterChange.contains(" was changed"), verifiedAfterChange);
  }

  private JsonNode first(Predicate<JsonNode> wanted) {
    return records.stream().filter(wanted).findFirst().orElseThrow(() -> missing());
  }

  private AssertionError missing() {
    return new AssertionError("no such record in\n" + text);
  }

  private JsonNode event(String source, String name) {
    return first(r -> at(r, "eventSource").equals(source) && at(r, "eventName").equals(name));
  }

  /** The text at a path such as {@code userIdentity.arn}; numbers are places in a list. */
  private static String at(JsonNode record, String path) {
    var node = record;
    for (var name : path.split("/")) {
      node = name.matches("[0-9]+") ? node.path(Integer.parseInt(name)) : node.path(name);
    }
    return node instanceof MissingNode ? "(missing)" : node.asText();
  }

  @Test
  void everyRecordHasCommonFields() {
    assertTrue(records.size() > 15, text);
    for (var record : records) {
      assertEquals("1.09", at(record, "eventVersion"));
      assertTrue(at(record, "eventTime").matches("20..-..-..T..:..:..Z"), record.toString());
      assertTrue(at(record, "eventID").matches("[0-9a-f-]{36}"), record.toString());
      assertEquals("us-east-1", at(record, "awsRegion"));
      assertEquals("AwsApiCall", at(record, "eventType"));
      for (var field :
          List.of(
              "eventSource",
              "eventName",
              "sourceIPAddress",
              "userAgent",
              "requestParameters",
              "responseElements",
              "requestID",
              "readOnly",
              "managementEvent",
              "recipientAccountId",
              "eventCategory")) {
        assertTrue(record.has(field), field + " in " + record);
      }
      for (var field : List.of("type", "principalId", "arn", "accountId")) {
        assertFalse(at(record, "userIdentity/" + field).isEmpty(), record.toString());
      }
    }
    assertEquals(records.size(), records.stream().map(r -> at(r, "eventID")).distinct().count());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CreateBucket",
        "DeleteBucket",
        "PutBucketPolicy",
        "GetBucketPolicy",
        "DeleteBucketPolicy",
        "PutBucketEncryption",
        "GetBucketEncryption",
        "DeleteBucketEncryption"
      })
  void directoryBucketManagementIsRecorded(String name) {
    var record =
        first(
            r ->
                at(r, "eventSource").equals("s3express.amazonaws.com")
                    && at(r, "eventName").equals(name)
                    && !r.has("errorCode"));
    assertEquals("Root", at(record, "userIdentity/type"));
    assertEquals(ROOT_ARN, at(record, "userIdentity/arn"));
    assertEquals("000000000000", at(record, "userIdentity/accountId"));
    assertEquals("127.0.0.1", at(record, "sourceIPAddress"));
    assertTrue(at(record, "userAgent").contains("aws-sdk-java"), record.toString());
    assertEquals(BUCKET, at(record, "requestParameters/bucketName"));
    assertTrue(at(record, "requestParameters/host").startsWith("127.0.0.1:"));
    assertEquals(name.endsWith("Policy"), record.path("requestParameters").has("policy"));
    assertEquals(name.endsWith("Encryption"), record.path("requestParameters").has("encryption"));
    assertEquals("zone1-az1", at(record, "additionalEventData/availabilityZone"));
    assertEquals("SigV4", at(record, "additionalEventData/SignatureVersion"));
    assertEquals("AuthHeader", at(record, "additionalEventData/AuthenticationMethod"));
    assertEquals(name.startsWith("Get"), record.path("readOnly").asBoolean());
    assertEquals("Management", at(record, "eventCategory"));
    assertTrue(record.path("managementEvent").asBoolean());
    assertEquals("AWS::S3Express::Object", at(record, "resources/0/type"));
    assertEquals(BUCKET_ARN + "/", at(record, "resources/0/ARNPrefix"));
    assertEquals("AWS::S3Express::DirectoryBucket", at(record, "resources/1/type"));
    assertEquals(BUCKET_ARN, at(record, "resources/1/ARN"));
    assertEquals("000000000000", at(record, "resources/1/accountId"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3.amazonaws.com", "s3express.amazonaws.com"})
  void putBucketEncryptionRecordsSettings(String source) {
    var rule =
        "requestParameters/ServerSideEncryptionConfiguration/Rule/ApplyServerSideEncryptionByDefault/";
    var record = event(source, "PutBucketEncryption");
    assertEquals("aws:kms", at(record, rule + "SSEAlgorithm"));
    assertEquals(keyArn, at(record, rule + "KMSMasterKeyID"));
  }

  @Test
  void generalPurposeBucketsHaveS3EventSource() {
    var record = event("s3.amazonaws.com", "PutBucketEncryption");
    assertEquals("audited-general", at(record, "requestParameters/bucketName"));
    assertEquals("AWS::S3::Bucket", at(record, "resources/0/type"));
    assertEquals("arn:aws:s3:::audited-general", at(record, "resources/0/ARN"));
    assertEquals("Management", at(record, "eventCategory"));
  }

  @Test
  void listBucketsRecordsNoBucket() {
    var record = event("s3express.amazonaws.com", "ListDirectoryBuckets");
    assertEquals("IAMUser", at(record, "userIdentity/type"));
    assertEquals("stranger", at(record, "userIdentity/userName"));
    assertEquals("10", at(record, "requestParameters/max-directory-buckets"));
    assertFalse(record.has("resources"), record.toString());
    assertTrue(record.path("readOnly").asBoolean());
    assertEquals("111111111111", at(record, "recipientAccountId"));
  }

  @Test
  void createSessionIsDataEventWithAccessKey() {
    var opened =
        first(
            r ->
                at(r, "eventName").equals("CreateSession")
                    && at(r, "requestParameters/x-amz-create-session-mode").equals("ReadOnly"));
    assertEquals("s3express.amazonaws.com", at(opened, "eventSource"));
    assertEquals("Data", at(opened, "eventCategory"));
    assertFalse(opened.path("managementEvent").asBoolean());
    assertEquals(StartedServer.ACCESS_KEY, at(opened, "userIdentity/accessKeyId"));
    assertEquals("ReadOnly", at(opened, "additionalEventData/sessionModeApplied"));
    assertTrue(at(opened, "responseElements/credentials/expiration").endsWith("Z"));
    assertEquals("(missing)", at(opened, "responseElements/credentials/secretAccessKey"));
    var signed =
        at(event("s3express.amazonaws.com", "PutBucketPolicy"), "userIdentity/accessKeyId");
    first(
        r ->
            at(r, "eventName").equals("CreateSession")
                && at(r, "responseElements/credentials/accessKeyId").equals(signed));
  }

  @Test
  void failedCallRecordsErrorAndBucketOwner() {
    var record = first(r -> at(r, "eventName").equals("DeleteBucket") && r.has("errorCode"));
    assertEquals("AccessDenied", at(record, "errorCode"));
    assertEquals("Access Denied", at(record, "errorMessage"));
    assertEquals("arn:aws:iam::111111111111:user/stranger", at(record, "userIdentity/arn"));
    assertEquals("AKIDSTRANGER", at(record, "userIdentity/accessKeyId"));
    assertEquals(BUCKET_ARN, at(record, "resources/1/ARN"));
    assertEquals("000000000000", at(record, "resources/1/accountId"));
    assertEquals("111111111111", at(record, "recipientAccountId"));
  }

  @Test
  void kmsCallsByS3AreRecorded() {
    var record =
        first(
            r ->
                at(r, "eventSource").equals("kms.amazonaws.com")
                    && at(r, "eventName").equals("GenerateDataKey")
                    && r.path("userIdentity").has("invokedBy"));
    assertEquals("AWS Internal", at(record, "userIdentity/invokedBy"));
    assertEquals(ROOT_ARN, at(record, "userIdentity/arn"));
    assertEquals("AWS Internal", at(record, "sourceIPAddress"));
    assertEquals("AWS Internal", at(record, "userAgent"));
    assertEquals(keyArn, at(record, "requestParameters/keyId"));
    assertEquals("AES_256", at(record, "requestParameters/keySpec"));
    assertEquals(BUCKET_ARN, at(record, "requestParameters/encryptionContext/aws:s3express:arn"));
    assertKey(record);
  }

  @Test
  void kmsApiCallsAreRecorded() {
    var record =
        first(
            r ->
                at(r, "eventName").equals("GenerateDataKey")
                    && !r.path("userIdentity").has("invokedBy"));
    assertEquals("127.0.0.1", at(record, "sourceIPAddress"));
    assertEquals(StartedServer.ACCESS_KEY, at(record, "userIdentity/accessKeyId"));
    assertEquals("AES_256", at(record, "requestParameters/keySpec"));
    assertKey(record);
    var refused = event("kms.amazonaws.com", "DisableKey");
    assertTrue(at(refused, "errorCode").startsWith("AccessDenied"), refused.toString());
    assertEquals("nobody", at(refused, "userIdentity/userName"));
    assertFalse(refused.path("readOnly").asBoolean());
  }

  @Test
  void logsShareTheRequestIdOfTheAnswer() {
    assertEquals(policyRead, at(event("s3express.amazonaws.com", "GetBucketPolicy"), "requestID"));
    assertTrue(text.contains("audited-general/own"), text);
    assertTrue(spans.contains(policyRead), "no span has the request id");
    for (var name : List.of("S3.GetBucketPolicy", "S3.PutObject", "kms.seal", "kms.issue")) {
      assertTrue(spans.contains(name), name);
    }
    for (var record : records) {
      var id = at(record, "requestID");
      // The key of a bucket is for all its requests.
      var context = record.path("requestParameters").path("encryptionContext").toString();
      boolean shared = context.contains("audited") && !context.contains("/own");
      assertTrue(shared || access.contains(" " + id + " REST."), record.toString());
    }
  }

  @Test
  void accessLogHasALineForEachRequest() {
    var put =
        access.lines().filter(line -> line.contains(" REST.PUT.OBJECT k ")).findFirst().orElse("");
    var fields = put.split(" ");
    assertEquals(64, fields[0].length(), put);
    assertEquals(BUCKET, fields[1]);
    assertEquals("127.0.0.1", fields[4]);
    assertEquals(fields[0], fields[5], "the root user owns the bucket");
    assertTrue(put.contains(" \"PUT /" + BUCKET + "/k HTTP/1.1\" 200 - - "), put);
    var denied =
        access.lines().filter(line -> line.contains(" 403 AccessDenied ")).findFirst().orElse("");
    assertTrue(denied.contains(" arn:aws:iam::111111111111:user/stranger "), access);
    assertTrue(access.contains(" REST.POST.KMS "), access);
  }

  private void assertKey(JsonNode record) {
    assertEquals("AWS::KMS::Key", at(record, "resources/0/type"));
    assertEquals(keyArn, at(record, "resources/0/ARN"));
    assertEquals("000000000000", at(record, "resources/0/accountId"));
    assertTrue(record.path("responseElements").isNull(), record.toString());
    assertTrue(record.path("readOnly").asBoolean());
    assertEquals("Management", at(record, "eventCategory"));
  }

  @Test
  void recordsContainNoSecrets() {
    assertEquals("rw-------", permissions);
    for (var secret : secrets) {
      assertFalse(text.contains(secret), "a secret is in the audit log");
      assertFalse(access.contains(secret), "a secret is in the access log");
      assertFalse(spans.contains(secret), "a secret is in a trace");
    }
    for (var name : List.of("sessionToken", "secretAccessKey", "plaintext", "ciphertextBlob")) {
      assertFalse(
          text.toLowerCase(java.util.Locale.ROOT)
              .contains("\"" + name.toLowerCase(java.util.Locale.ROOT) + "\""),
          name);
    }
  }
}
