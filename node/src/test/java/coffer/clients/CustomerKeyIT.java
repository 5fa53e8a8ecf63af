package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** SSE-C through the AWS SDK: the key goes with each request, and is nowhere else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CustomerKeyIT {
  private static final String BUCKET = "own-keys";
  private static final String KEY = CustomerKeys.ONE;
  private static final String MD5 = CustomerKeys.md5(KEY);
  private static final String OTHER = CustomerKeys.OTHER;
  private static final String OTHER_MD5 = CustomerKeys.md5(OTHER);

  private StartedServer server;
  private S3Client s3;

  @BeforeAll
  void start() throws Exception {
    server = StartedServer.start();
    s3 = server.s3();
    s3.createBucket(b -> b.bucket(BUCKET));
  }

  @AfterAll
  void stop() throws IOException {
    s3.close();
    server.close();
  }

  private void put(String name, byte[] content) {
    var put =
        s3.putObject(
            b ->
                b.bucket(BUCKET)
                    .key(name)
                    .sseCustomerAlgorithm("AES256")
                    .sseCustomerKey(KEY)
                    .sseCustomerKeyMD5(MD5),
            RequestBody.fromBytes(content));
    assertEquals("AES256", put.sseCustomerAlgorithm());
    assertEquals(MD5, put.sseCustomerKeyMD5());
    assertEquals(null, put.serverSideEncryptionAsString());
  }

  private byte[] get(String name, String key, String md5) {
    return s3.getObjectAsBytes(
            b ->
                b.bucket(BUCKET)
                    .key(name)
                    .sseCustomerAlgorithm("AES256")
                    .sseCustomerKey(key)
                    .sseCustomerKeyMD5(md5))
        .asByteArray();
  }

  private static void refused(int status, String code, Executable call) {
    var refused = assertThrows(S3Exception.class, call);
    assertEquals(status, refused.statusCode(), refused.getMessage());
    if (refused.awsErrorDetails().errorCode() != null) {
      assertEquals(code, refused.awsErrorDetails().errorCode());
    }
  }

  @Test
  void objectRequiresItsCustomerKey() {
    for (int length : new int[] {0, 10, 100_000, 3_000_000}) {
      var name = "object-" + length;
      var content = Bytes.of(length, length);
      put(name, content);
      assertArrayEquals(content, get(name, KEY, MD5));
      refused(403, "AccessDenied", () -> get(name, OTHER, OTHER_MD5));
      refused(400, "InvalidRequest", () -> s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(name)));
    }
    assertEquals(
        10L,
        s3.headObject(
                b ->
                    b.bucket(BUCKET)
                        .key("object-10")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(KEY)
                        .sseCustomerKeyMD5(MD5))
            .contentLength());
    assertEquals(
        400,
        assertThrows(S3Exception.class, () -> s3.headObject(b -> b.bucket(BUCKET).key("object-10")))
            .statusCode());
    s3.putObject(b -> b.bucket(BUCKET).key("plain"), RequestBody.fromString("x"));
    refused(400, "InvalidRequest", () -> get("plain", KEY, MD5));
  }

  @Test
  void customerKeyIsNotStored() throws Exception {
    put("secret", Bytes.of(3, 100_000));
    var key = KEY.getBytes(StandardCharsets.US_ASCII);
    var raw = Base64.getDecoder().decode(KEY);
    try (var files = LiveFolder.walk(server.data())) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var content = LiveFolder.read(file);
        assertFalse(Bytes.contains(content, key) || Bytes.contains(content, raw), file.toString());
      }
    }
    assertFalse(String.join("\n", server.output()).contains(KEY));
  }

  @Test
  void partsRequireCustomerKeyOfUpload() {
    var content = Bytes.of(5, 6 << 20);
    var upload =
        s3.createMultipartUpload(
                b ->
                    b.bucket(BUCKET)
                        .key("parts")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(KEY)
                        .sseCustomerKeyMD5(MD5))
            .uploadId();
    refused(
        400,
        "InvalidRequest",
        () ->
            s3.uploadPart(
                b -> b.bucket(BUCKET).key("parts").uploadId(upload).partNumber(1),
                RequestBody.fromBytes(content)));
    var parts = new ArrayList<CompletedPart>();
    for (int number = 1; number <= 2; number++) {
      int part = number;
      var bytes =
          part == 1
              ? Arrays.copyOf(content, 5 << 20)
              : Arrays.copyOfRange(content, 5 << 20, content.length);
      refused(400, "InvalidRequest", () -> part(upload, part, bytes, OTHER, OTHER_MD5));
      var tag = part(upload, part, bytes, KEY, MD5);
      parts.add(CompletedPart.builder().partNumber(part).eTag(tag).build());
    }
    refused(
        400,
        "InvalidRequest",
        () ->
            s3.completeMultipartUpload(
                b ->
                    b.bucket(BUCKET)
                        .key("parts")
                        .uploadId(upload)
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(OTHER)
                        .sseCustomerKeyMD5(OTHER_MD5)
                        .multipartUpload(m -> m.parts(parts))));
    s3.completeMultipartUpload(
        b -> b.bucket(BUCKET).key("parts").uploadId(upload).multipartUpload(m -> m.parts(parts)));
    assertArrayEquals(content, get("parts", KEY, MD5));
    refused(403, "AccessDenied", () -> get("parts", OTHER, OTHER_MD5));
  }

  private String part(String upload, int number, byte[] bytes, String key, String md5) {
    return s3.uploadPart(
            b ->
                b.bucket(BUCKET)
                    .key("parts")
                    .uploadId(upload)
                    .partNumber(number)
                    .sseCustomerAlgorithm("AES256")
                    .sseCustomerKey(key)
                    .sseCustomerKeyMD5(md5),
            RequestBody.fromBytes(bytes))
        .eTag();
  }

  private static CopyObjectRequest.Builder fromSource(CopyObjectRequest.Builder copy) {
    return copy.sourceBucket(BUCKET)
        .sourceKey("source")
        .copySourceSSECustomerAlgorithm("AES256")
        .copySourceSSECustomerKey(KEY)
        .copySourceSSECustomerKeyMD5(MD5);
  }

  @Test
  void copyCanChangeCustomerKey() {
    var content = Bytes.of(7, 200_000);
    put("source", content);
    refused(
        400,
        "InvalidRequest",
        () ->
            s3.copyObject(
                b ->
                    b.sourceBucket(BUCKET)
                        .sourceKey("source")
                        .destinationBucket(BUCKET)
                        .destinationKey("copy")));
    s3.copyObject(
        b ->
            fromSource(b)
                .destinationBucket(BUCKET)
                .destinationKey("copy")
                .sseCustomerAlgorithm("AES256")
                .sseCustomerKey(OTHER)
                .sseCustomerKeyMD5(OTHER_MD5));
    assertArrayEquals(content, get("copy", OTHER, OTHER_MD5));
    var directory = DirectoryBuckets.create(s3, "from-own-keys");
    s3.copyObject(b -> fromSource(b).destinationBucket(directory).destinationKey("copy"));
    assertArrayEquals(
        content, s3.getObjectAsBytes(b -> b.bucket(directory).key("copy")).asByteArray());
  }
}
