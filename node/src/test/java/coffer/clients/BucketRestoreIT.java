package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.LiveFolder;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** {@code coffer restore --bucket} into a store that is in use. */
@Tag("slow")
final class BucketRestoreIT {
  private static final byte[] SHORT = Bytes.of(1, 100);
  private static final byte[] PACKED = Bytes.of(2, 100_000);
  private static final byte[] LONG = Bytes.of(3, 2_500_000);
  private static final byte[] CUSTOMER_KEY = Bytes.of(4, 32);
  private static final String DIRECTORY = "log--zone1-az1--x-s3";

  @TempDir private static Path folder = Path.of("");
  private static StartedServer server;
  private static S3Client s3;
  private static String kmsKey;
  private static byte[] appended = {};

  @BeforeAll
  static void backUp() throws Exception {
    server = StartedServer.embedded();
    s3 = server.s3();
    kmsKey = server.kms().createKey().keyMetadata().arn();
    s3.createBucket(bucket -> bucket.bucket("all").objectLockEnabledForBucket(true));
    put("all", "versions", PACKED, put -> {});
    put("all", "versions", SHORT, put -> put.metadata(Map.of("a", "b")).tagging("c=d"));
    put("all", "deleted", SHORT, put -> {});
    s3.deleteObject(delete -> delete.bucket("all").key("deleted"));
    put("all", "kms", LONG, put -> put.serverSideEncryption("aws:kms").ssekmsKeyId(kmsKey));
    put("all", "dsse", PACKED, put -> put.serverSideEncryption("aws:kms:dsse").ssekmsKeyId(kmsKey));
    put("all", "held", SHORT, put -> put.objectLockLegalHoldStatus("ON"));
    s3.createBucket(bucket -> bucket.bucket("plain"));
    for (var key : List.of("a/deleted", "a/changed", "a/same", "b/deleted")) {
      put("plain", key, PACKED, put -> {});
    }
    var md5 = base64(MessageDigest.getInstance("MD5").digest(CUSTOMER_KEY));
    var rule =
        ServerSideEncryptionRule.builder()
            .applyServerSideEncryptionByDefault(by -> by.sseAlgorithm("AES256"))
            .blockedEncryptionTypes(blocked -> blocked.encryptionTypeWithStrings("NONE"))
            .build();
    s3.putBucketEncryption(
        allow -> allow.bucket("all").serverSideEncryptionConfiguration(with -> with.rules(rule)));
    put(
        "all",
        "customer",
        PACKED,
        put ->
            put.sseCustomerAlgorithm("AES256")
                .sseCustomerKey(base64(CUSTOMER_KEY))
                .sseCustomerKeyMD5(md5));
    appendMoreThanABatch();
    assertDone(coffer("backup --to " + place() + " --data " + server.data()));
  }

  /** Short appends are stored in the rows of their extents. */
  private static void appendMoreThanABatch() {
    s3.createBucket(
        bucket ->
            bucket
                .bucket(DIRECTORY)
                .createBucketConfiguration(
                    with ->
                        with.location(at -> at.type("AvailabilityZone").name("zone1-az1"))
                            .bucket(
                                is ->
                                    is.type("Directory")
                                        .dataRedundancy("SingleAvailabilityZone"))));
    var all = new ByteArrayOutputStream();
    for (int number = 0; number < 80; number++) {
      var more = Bytes.of(number, 16_000);
      put(DIRECTORY, "log", more, put -> put.writeOffsetBytes((long) all.size()));
      all.writeBytes(more);
    }
    appended = all.toByteArray();
  }

  @AfterAll
  static void stop() throws Exception {
    s3.close();
    server.close();
  }

  private static Path place() {
    return folder.resolve("place");
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static void put(
      String bucket, String key, byte[] content, Consumer<PutObjectRequest.Builder> more) {
    s3.putObject(put -> more.accept(put.bucket(bucket).key(key)), RequestBody.fromBytes(content));
  }

  private static byte[] get(S3Client client, String bucket, String key) {
    return client.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray();
  }

  private static String coffer(String words) throws Exception {
    return Coffer.run(words.split(" "));
  }

  private static String restore(StartedServer into, String words) throws Exception {
    return coffer("restore --from " + place() + " --data " + into.data() + " " + words);
  }

  private static void assertDone(String output) {
    assertTrue(output.endsWith("exit 0"), output);
  }

  private static Set<Path> blobFiles() throws Exception {
    try (var files = LiveFolder.walk(server.data().resolve("chunks/blobs"))) {
      return files.filter(file -> file.toString().endsWith(".blob")).collect(Collectors.toSet());
    }
  }

  @Test
  void bucketUnderAnotherNameHasEverythingInBlobsOfItsOwn() throws Exception {
    var before = blobFiles();
    assertDone(restore(server, "--bucket all --as copy"));
    assertEquals(before.size() + 1, blobFiles().size());
    var saved = s3.listObjectVersions(list -> list.bucket("all"));
    var copied = s3.listObjectVersions(list -> list.bucket("copy"));
    assertEquals(saved.versions(), copied.versions());
    assertEquals(saved.deleteMarkers(), copied.deleteMarkers());
    assertArrayEquals(SHORT, get(s3, "copy", "versions"));
    assertArrayEquals(LONG, get(s3, "copy", "kms"));
    assertArrayEquals(PACKED, get(s3, "copy", "dsse"));
    var older = saved.versions().getLast().versionId();
    assertArrayEquals(
        PACKED,
        s3.getObjectAsBytes(get -> get.bucket("copy").key("versions").versionId(older))
            .asByteArray());
    var md5 = base64(MessageDigest.getInstance("MD5").digest(CUSTOMER_KEY));
    var customers =
        s3.getObjectAsBytes(
            get ->
                get.bucket("copy")
                    .key("customer")
                    .sseCustomerAlgorithm("AES256")
                    .sseCustomerKey(base64(CUSTOMER_KEY))
                    .sseCustomerKeyMD5(md5));
    assertArrayEquals(PACKED, customers.asByteArray());
    var head = s3.headObject(of -> of.bucket("copy").key("versions"));
    assertEquals(Map.of("a", "b"), head.metadata());
    assertEquals(1, s3.getObjectTagging(of -> of.bucket("copy").key("versions")).tagSet().size());
    var held = s3.headObject(of -> of.bucket("copy").key("held"));
    assertEquals("ON", held.objectLockLegalHoldStatusAsString());
    var again = restore(server, "--bucket all --as copy");
    assertTrue(again.contains("restored 0 objects"), again);
  }

  @Test
  void objectOfManyExtentsIsRestored() throws Exception {
    var copy = "copy--zone1-az1--x-s3";
    assertDone(restore(server, "--bucket " + DIRECTORY + " --as " + copy));
    put(copy, "log", SHORT, put -> put.writeOffsetBytes((long) appended.length));
    var both = new ByteArrayOutputStream();
    both.writeBytes(appended);
    both.writeBytes(SHORT);
    assertArrayEquals(both.toByteArray(), get(s3, copy, "log"));
  }

  @Test
  void prefixComesBackAndNothingIsOverwrittenUnasked() throws Exception {
    s3.deleteObject(delete -> delete.bucket("plain").key("a/deleted"));
    s3.deleteObject(delete -> delete.bucket("plain").key("b/deleted"));
    put("plain", "a/changed", SHORT, put -> {});
    var restored = restore(server, "--bucket plain --prefix a/");
    assertDone(restored);
    assertTrue(restored.contains("kept 1 object whose content differs"), restored);
    assertArrayEquals(PACKED, get(s3, "plain", "a/deleted"));
    assertArrayEquals(SHORT, get(s3, "plain", "a/changed"));
    assertEquals(3, s3.listObjectsV2(list -> list.bucket("plain")).keyCount());
    assertDone(restore(server, "--bucket plain --prefix a/c --overwrite"));
    assertArrayEquals(PACKED, get(s3, "plain", "a/changed"));
  }

  @Test
  void requestThatFitsNothingIsRefused() throws Exception {
    for (var words :
        List.of(
            "--bucket none",
            "--bucket plain --prefix none --as none",
            "--bucket all --as plain",
            "--bucket plain --as none--zone1-az1--x-s3",
            "--prefix a/")) {
      var refused = restore(server, words);
      assertTrue(refused.endsWith("exit 1") && !refused.contains("Exception"), refused);
    }
    assertFalse(s3.listBuckets().buckets().stream().anyMatch(made -> made.name().equals("none")));
  }

  @Test
  void newStoreGetsKmsKeysOnlyIfAsked() throws Exception {
    var data = folder.resolve("new");
    var key = " --root-key " + server.data().resolve("root-key");
    assertDone(coffer("restore --from " + place() + " --keys-only --data " + data + key));
    try (var other = StartedServer.embeddedIn(data);
        var client = other.s3()) {
      // Makes another key for SSE-S3 than the backup has.
      client.createBucket(bucket -> bucket.bucket("own"));
      client.putObject(put -> put.bucket("own").key("k"), RequestBody.fromBytes(SHORT));
      var without = restore(other, "--bucket all");
      assertTrue(without.endsWith("exit 1") && without.contains("missing: all/kms"), without);
      assertEquals(List.of(), other.kms().listKeys().keys());
      assertDone(restore(other, "--bucket all --with-keys"));
      other.restart();
      assertArrayEquals(LONG, get(client, "all", "kms"));
      assertArrayEquals(SHORT, get(client, "all", "versions"));
      assertArrayEquals(SHORT, get(client, "own", "k"));
    }
  }
}
