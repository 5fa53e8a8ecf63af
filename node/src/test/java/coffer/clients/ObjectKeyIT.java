package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Delete;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A key is a string of bytes: never a path, never a URI. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ObjectKeyIT {
  private StartedServer server;
  private S3Client s3;
  private String bucket;

  @BeforeAll
  void start() throws Exception {
    server = StartedServer.embedded();
    s3 = server.s3();
    bucket = DirectoryBuckets.create(s3, "keys");
  }

  @AfterAll
  void stop() throws IOException {
    s3.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../x",
        "a/../../b",
        "//",
        "/leading",
        "a//b",
        "%2F",
        "a%2Fb",
        "sp ace",
        "plus+",
        "ümlaut",
        "日本語",
        "tab\there",
        "q?x=1&y#z",
        ".",
        "..",
        "🔐",
        "'\"<>&`"
      })
  void pathLikeKeysAreStoredVerbatim(String key) {
    s3.putObject(b -> b.bucket(bucket).key("k" + key), RequestBody.fromString(key));
    assertEquals(key, s3.getObjectAsBytes(b -> b.bucket(bucket).key("k" + key)).asUtf8String());
    s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromString("plain " + key));
    assertEquals(
        "plain " + key, s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asUtf8String());
    s3.deleteObject(b -> b.bucket(bucket).key(key));
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "é", "я", "ع", "हि", "日本", "한글", "🔐", "a/", "%", " +"})
  void keyLengthIsLimitedTo1024Bytes(String script) {
    int each = script.getBytes(StandardCharsets.UTF_8).length;
    var longest = script.repeat(1024 / each) + "k".repeat(1024 % each);
    s3.putObject(b -> b.bucket(bucket).key(longest), RequestBody.fromString("x"));
    assertEquals("x", s3.getObjectAsBytes(b -> b.bucket(bucket).key(longest)).asUtf8String());
    s3.copyObject(
        b ->
            b.sourceBucket(bucket)
                .sourceKey(longest)
                .destinationBucket(bucket)
                .destinationKey(longest)
                .metadataDirective(MetadataDirective.REPLACE));
    var listed = s3.listObjectsV2Paginator(b -> b.bucket(bucket).maxKeys(1)).contents();
    assertTrue(listed.stream().anyMatch(object -> object.key().equals(longest)));
    var refusal =
        assertThrows(
            S3Exception.class,
            () ->
                s3.putObject(
                    b -> b.bucket(bucket).key(longest + "k"), RequestBody.fromString("x")));
    assertEquals("KeyTooLongError", refusal.awsErrorDetails().errorCode());
    var all = Delete.builder().objects(ObjectIdentifier.builder().key(longest).build()).build();
    assertEquals(
        longest, s3.deleteObjects(b -> b.bucket(bucket).delete(all)).deleted().getFirst().key());
  }

  @Test
  void keyWithAControlCharacterIsListedIfEncodingIsAskedFor() {
    var odd = DirectoryBuckets.create(s3, "odd");
    var keys = List.of("annual report+1", "odd\bname");
    keys.forEach(key -> s3.putObject(b -> b.bucket(odd).key(key), RequestBody.fromString("x")));

    var listed = s3.listObjectsV2(b -> b.bucket(odd).encodingType(EncodingType.URL)).contents();

    assertEquals(keys, listed.stream().map(S3Object::key).toList());
    assertThrows(SdkClientException.class, () -> s3.listObjectsV2(b -> b.bucket(odd)));
  }
}
