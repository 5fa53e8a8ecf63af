package coffer.clients;

import static coffer.clients.Traces.Kind.AUDITED;
import static coffer.clients.Traces.Kind.CONTENT;
import static coffer.clients.Traces.Kind.DIGEST;
import static coffer.clients.Traces.Kind.METADATA;
import static coffer.clients.Traces.Kind.SECRET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.reader.StoreReader;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Objects, metadata and secrets of each kind, and the {@link Traces} that they must not leave. */
final class KnownContent {
  static final String BUCKET = "known";

  /** The smallest object, which a copy of the index has whole. */
  static final String SMALL_KEY = "s3-0";

  /** These lengths are stored in the index, as copies, and as shards where there is a code. */
  private static final List<Integer> SIZES = List.of(16, 40_000, 2_100_000);

  private static final List<ChecksumAlgorithm> ALGORITHMS =
      List.of(ChecksumAlgorithm.CRC32, ChecksumAlgorithm.SHA1, ChecksumAlgorithm.SHA256);

  final Traces traces = new Traces();
  private final List<Stored> objects = new ArrayList<>();
  private final String metadata = traces.text(METADATA, "user metadata", "a-value-of-metadata");
  private AwsBasicCredentials root;
  private AwsBasicCredentials user;

  private record Stored(GetObjectRequest request, int bytes) {}

  KnownContent() {
    traces.text(
        CONTENT, "content", new String(StoreReader.plaintext("", 16), UTF_8).substring(0, 8));
    traces.text(SECRET, "passphrase", ShapedStore.PASSPHRASE);
    traces.bytes(SECRET, "customer's key", Base64.getDecoder().decode(CustomerKeys.ONE));
    traces.text(DIGEST, "MD5 of the customer's key", CustomerKeys.md5(CustomerKeys.ONE));
  }

  /** Adds the traces of what {@code stored_data.py} has put into the saved store of a release. */
  void expectSaved(String release) throws IOException {
    var description = Files.readString(StoredData.RESOURCES.resolve("data-" + release + ".json"));
    var digests =
        Pattern.compile("\"(ETag|Checksum(?:CRC|SHA)\\w+)\": \"(?:\\\\\")?([\\w+/=]+)")
            .matcher(description);
    while (digests.find()) {
      var value = digests.group(2);
      traces.bytes(
          DIGEST,
          "saved " + digests.group(1),
          digests.group(1).equals("ETag")
              ? HexFormat.of().parseHex(value)
              : Base64.getDecoder().decode(value));
    }
    traces.text(METADATA, "saved user metadata", "somebody");
    traces.text(METADATA, "saved header", "attachment; filename");
    traces.text(AUDITED, "saved context", "department");
    traces.text(AUDITED, "saved policy", "configured/public/*");
    traces.text(AUDITED, "saved key policy", "kms:DescribeKey");
    traces.text(SECRET, "saved root secret", StartedServer.SECRET);
  }

  void putInto(ShapedStore store) throws Exception {
    var endpoint = store.server().endpoint();
    root = store.credentials();
    traces.text(SECRET, "root secret", root.secretAccessKey());
    try (var s3 = client(S3Client.builder(), endpoint, root);
        var kms = client(KmsClient.builder(), endpoint, root);
        var sqs = client(SqsClient.builder(), endpoint, root)) {
      var description = traces.text(AUDITED, "description of a key", "a-description-of-a-key");
      var arn = kms.createKey(key -> key.description(description)).keyMetadata().arn();
      var dataKey = kms.generateDataKey(generate -> generate.keyId(arn).numberOfBytes(32));
      traces.bytes(SECRET, "data key", dataKey.plaintext().asByteArray());
      sqs.createQueue(queue -> queue.queueName(BUCKET));
      createBucket(s3);
      createUser(endpoint);
      putObjects(s3, arn);
      uploadParts(s3, "parts", arn, true);
      uploadParts(s3, "open", arn, false);
    }
  }

  private void createBucket(S3Client s3) {
    s3.createBucket(bucket -> bucket.bucket(BUCKET));
    var tag =
        Tag.builder()
            .key("k")
            .value(traces.text(AUDITED, "tag of a bucket", "a-tag-of-a-bucket"))
            .build();
    s3.putBucketTagging(put -> put.bucket(BUCKET).tagging(tagging -> tagging.tagSet(tag)));
    var policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Sid": "%s", "Effect": "Deny", "Principal": "*",
          "Action": "s3:GetObject", "Resource": "arn:aws:s3:::known/none"}]}\
        """
            .formatted(traces.text(AUDITED, "bucket policy", "AStatementOfABucket"));
    s3.putBucketPolicy(put -> put.bucket(BUCKET).policy(policy));
    var rule =
        QueueConfiguration.builder()
            .queueArn(
                "arn:aws:sqs:%s:%s:%s"
                    .formatted(StartedServer.REGION, StartedServer.ACCOUNT, BUCKET))
            .events(Event.S3_OBJECT_CREATED)
            .build();
    s3.putBucketNotificationConfiguration(
        put ->
            put.bucket(BUCKET).notificationConfiguration(rules -> rules.queueConfigurations(rule)));
    traces.text(METADATA, "waiting event", "ObjectCreated:Put");
  }

  private void createUser(URI endpoint) throws Exception {
    iam(endpoint, "CreateUser");
    var statement = traces.text(AUDITED, "user's policy", "AStatementOfAUser");
    var policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Sid": "%s", "Effect": "Allow", "Action": ["s3:*", "kms:*"], "Resource": "*"}]}\
        """
            .formatted(statement);
    iam(
        endpoint,
        "PutUserPolicy&PolicyName=all&PolicyDocument=" + URLEncoder.encode(policy, UTF_8));
    var key = iam(endpoint, "CreateAccessKey");
    user =
        AwsBasicCredentials.create(
            RawClient.element(key, "AccessKeyId"),
            traces.text(SECRET, "user's secret", RawClient.element(key, "SecretAccessKey")));
  }

  private String iam(URI endpoint, String action) throws Exception {
    var answer =
        new RawClient(endpoint)
            .signed(
                root.accessKeyId(),
                root.secretAccessKey(),
                "iam",
                "POST",
                "/",
                Map.of("Content-Type", "application/x-www-form-urlencoded"),
                ("Version=2010-05-08&UserName=known&Action=" + action).getBytes(UTF_8));
    assertEquals(200, answer.statusCode(), answer.body());
    return answer.body();
  }

  private void putObjects(S3Client s3, String arn) throws Exception {
    var pair =
        "{\"k\": \"%s\"}"
            .formatted(traces.text(AUDITED, "encryption context", "a-value-of-a-context"));
    var context = Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
    var md5 = CustomerKeys.md5(CustomerKeys.ONE);
    for (int form = 0; form < SIZES.size(); form++) {
      put(s3, "s3-", form, put -> put);
      put(
          s3,
          "kms-",
          form,
          put ->
              put.serverSideEncryption("aws:kms")
                  .ssekmsKeyId(arn)
                  .ssekmsEncryptionContext(context));
      put(s3, "dsse-", form, put -> put.serverSideEncryption("aws:kms:dsse").ssekmsKeyId(arn));
      put(
          s3,
          "own-",
          form,
          put ->
              put.sseCustomerAlgorithm("AES256")
                  .sseCustomerKey(CustomerKeys.ONE)
                  .sseCustomerKeyMD5(md5));
    }
  }

  private void put(
      S3Client s3, String mode, int form, UnaryOperator<PutObjectRequest.Builder> encryption)
      throws Exception {
    var key = mode + form;
    var request =
        encryption
            .apply(PutObjectRequest.builder())
            .bucket(BUCKET)
            .key(key)
            .checksumAlgorithm(ALGORITHMS.get(form))
            .metadata(Map.of("k", metadata))
            .contentDisposition(traces.text(METADATA, "header", "a-value-of-a-header"))
            .tagging("k=" + traces.text(METADATA, "tag of an object", "a-tag-of-an-object"))
            .build();
    var stored = s3.putObject(request, body(key, SIZES.get(form)));
    if (stored.checksumCRC32() != null) {
      traces.text(DIGEST, "CRC32 of " + key, stored.checksumCRC32());
    }
    var get =
        GetObjectRequest.builder()
            .bucket(BUCKET)
            .key(key)
            .checksumMode("ENABLED")
            .sseCustomerAlgorithm(request.sseCustomerAlgorithm())
            .sseCustomerKey(request.sseCustomerKey())
            .sseCustomerKeyMD5(request.sseCustomerKeyMD5());
    objects.add(new Stored(get.build(), SIZES.get(form)));
  }

  private void uploadParts(S3Client s3, String key, String arn, boolean complete) throws Exception {
    var id =
        s3.createMultipartUpload(
                create ->
                    create
                        .bucket(BUCKET)
                        .key(key)
                        .metadata(Map.of("k", metadata))
                        .checksumAlgorithm(ChecksumAlgorithm.SHA256)
                        .serverSideEncryption("aws:kms")
                        .ssekmsKeyId(arn))
            .uploadId();
    var part =
        s3.uploadPart(
            upload ->
                upload
                    .bucket(BUCKET)
                    .key(key)
                    .uploadId(id)
                    .partNumber(1)
                    .checksumAlgorithm(ChecksumAlgorithm.SHA256),
            body(key, 1600));
    if (complete) {
      var listed =
          CompletedPart.builder()
              .partNumber(1)
              .eTag(part.eTag())
              .checksumSHA256(part.checksumSHA256())
              .build();
      var done =
          s3.completeMultipartUpload(
              end ->
                  end.bucket(BUCKET)
                      .key(key)
                      .uploadId(id)
                      .multipartUpload(parts -> parts.parts(listed)));
      traces.bytes(
          DIGEST,
          "checksum of all parts",
          Base64.getDecoder().decode(done.checksumSHA256().replace("-1", "")));
      objects.add(new Stored(GetObjectRequest.builder().bucket(BUCKET).key(key).build(), 1600));
    }
  }

  private RequestBody body(String key, int bytes) throws Exception {
    var content = StoreReader.plaintext(key, bytes);
    for (var algorithm : List.of("MD5", "SHA-1", "SHA-256")) {
      traces.bytes(
          DIGEST, algorithm + " of " + key, MessageDigest.getInstance(algorithm).digest(content));
    }
    return RequestBody.fromBytes(content);
  }

  /** Reads all objects as the user, and lists them as the root user. */
  void assertHeldBy(StartedServer server) {
    try (var s3 = client(S3Client.builder(), server.endpoint(), user)) {
      for (var object : objects) {
        var key = object.request().key();
        var read = s3.getObjectAsBytes(object.request());
        assertArrayEquals(StoreReader.plaintext(key, object.bytes()), read.asByteArray(), key);
        assertEquals(Map.of("k", metadata), read.response().metadata(), key);
      }
    }
    try (var s3 = client(S3Client.builder(), server.endpoint(), root)) {
      assertEquals(objects.size(), s3.listObjectsV2(list -> list.bucket(BUCKET)).keyCount());
    }
  }

  void assertRootIs(AwsBasicCredentials credentials) {
    assertEquals(root, credentials);
  }

  private static <B extends AwsClientBuilder<B, C>, C> C client(
      B builder, URI endpoint, AwsBasicCredentials credentials) {
    return builder
        .endpointOverride(endpoint)
        .region(Region.of(StartedServer.REGION))
        .credentialsProvider(StaticCredentialsProvider.create(credentials))
        .build();
  }
}
