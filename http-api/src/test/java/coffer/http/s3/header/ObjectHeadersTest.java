package coffer.http.s3.header;

import static coffer.http.s3.operation.object.Fixtures.DIRECTORY;
import static coffer.http.s3.operation.object.Fixtures.GENERAL;
import static coffer.http.s3.operation.object.Fixtures.assertRefused;
import static coffer.http.s3.operation.object.Fixtures.headers;
import static coffer.http.s3.operation.object.Fixtures.object;
import static coffer.http.s3.operation.object.Fixtures.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.s3.operation.object.PutObject.Parameters;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectHeadersTest {

  @Test
  void systemMetadataIsLimitedExceptInReplicas() {
    var half = "v".repeat(4100);
    ObjectHeaders.ofRequest(GENERAL, headers("Content-Disposition", "v".repeat(8100)));
    assertRefused(
        S3Error.RequestHeaderSectionTooLarge,
        () ->
            ObjectHeaders.ofRequest(
                GENERAL, headers("Content-Disposition", half, "Cache-Control", half)));
    var replica =
        headers("Content-Disposition", half + half, "x-amz-replication-status", "REPLICA");
    var stored = ObjectHeaders.ofRequest(GENERAL, replica);
    assertEquals(stored, ObjectHeaders.ofCopy(GENERAL, stored, headers()));
  }

  @Test
  void storesOnlyListedHeaders() {
    var kept =
        ObjectHeaders.ofRequest(
            GENERAL,
            headers(
                "Content-Encoding", "aws-chunked, gzip",
                "Cache-Control", "no-store",
                "x-amz-meta-a", "1",
                "x-coffer-internal", "2",
                "Authorization", "3"));
    assertEquals(
        Map.of(
            "content-type", "binary/octet-stream",
            "content-encoding", "gzip",
            "cache-control", "no-store",
            "x-amz-meta-a", "1"),
        kept);
  }

  @Test
  void removesAwsChunkedEncoding() {
    var kept = ObjectHeaders.ofRequest(GENERAL, headers("Content-Encoding", "aws-chunked"));
    assertFalse(kept.containsKey("content-encoding"));
    kept =
        ObjectHeaders.ofRequest(
            GENERAL, headers("Content-Encoding", "deflate, aws-chunked,GZIP , br"));
    assertEquals("deflate,GZIP , br", kept.get("content-encoding"));
  }

  @Test
  void limitsUserMetadataInUtf8Bytes() {
    ObjectHeaders.ofRequest(GENERAL, headers("x-amz-meta-ab", "v".repeat(2046)));
    assertRefused(
        S3Error.MetadataTooLarge,
        () -> ObjectHeaders.ofRequest(GENERAL, headers("x-amz-meta-ab", "v".repeat(2047))));
    assertRefused(
        S3Error.MetadataTooLarge,
        () -> ObjectHeaders.ofRequest(GENERAL, headers("x-amz-meta-ab", "é".repeat(1024))));
  }

  @Test
  void rejectsControlCharacters() {
    for (var name : new String[] {"x-amz-meta-a", "content-type", "cache-control"}) {
      assertRefused(
          S3Error.InvalidArgument,
          () -> ObjectHeaders.ofRequest(GENERAL, headers(name, "a\r\nSet-Cookie: b")));
    }
    assertRefused(
        S3Error.InvalidArgument,
        () -> ResponseHeaders.overrides(query("response-content-type", "a\nb")));
  }

  @ParameterizedTest
  @CsvSource({
    "x-amz-acl, private",
    "x-amz-grant-read, id=1",
    "x-amz-tagging, a=b",
    "x-amz-object-lock-mode, GOVERNANCE",
    "x-amz-website-redirect-location, /x",
    "content-md5, XrY7u+Ae7tCTyyK7j1rNww==",
  })
  void rejectsFeaturesUnsupportedByDirectoryBuckets(String name, String value) {
    var refusal =
        assertRefused(
            S3Error.NotImplemented, () -> Parameters.of(DIRECTORY, "k", headers(name, value)));
    assertTrue(String.valueOf(refusal.getMessage()).startsWith("This bucket does not support "));
  }

  @Test
  void acceptsStorageClassesOfBucketType() {
    assertEquals(
        "STANDARD_IA",
        ObjectHeaders.ofRequest(GENERAL, headers("x-amz-storage-class", "STANDARD_IA"))
            .get("x-amz-storage-class"));
    ObjectHeaders.ofRequest(DIRECTORY, headers("x-amz-storage-class", "EXPRESS_ONEZONE"));
    assertRefused(
        S3Error.InvalidStorageClass,
        () -> ObjectHeaders.ofRequest(DIRECTORY, headers("x-amz-storage-class", "STANDARD")));
    assertRefused(
        S3Error.InvalidStorageClass,
        () -> ObjectHeaders.ofRequest(GENERAL, headers("x-amz-storage-class", "GLACIER")));
  }

  @Test
  void parsesWriteOffset() {
    assertEquals(
        OptionalLong.of(5),
        Parameters.of(DIRECTORY, "k", headers("x-amz-write-offset-bytes", "5")).offset());
    assertEquals(OptionalLong.empty(), Parameters.of(DIRECTORY, "k", headers()).offset());
    assertRefused(
        S3Error.InvalidArgument,
        () -> Parameters.of(DIRECTORY, "k", headers("x-amz-write-offset-bytes", "-1")));
    assertRefused(
        S3Error.NotImplemented,
        () -> Parameters.of(GENERAL, "k", headers("x-amz-write-offset-bytes", "0")));
    assertRefused(
        S3Error.InvalidRequest,
        () ->
            Parameters.of(
                DIRECTORY, "k", headers("x-amz-write-offset-bytes", "5", "x-amz-meta-a", "b")));
  }

  @Test
  void returnsStoredHeaders() {
    var file = "attachment; filename=\"é\"";
    var stored =
        Map.of("content-type", "text/plain", "x-amz-meta-a", "é", "content-disposition", file);
    var told = ResponseHeaders.of(DIRECTORY, object("k", 1, stored), headers());
    assertEquals("text/plain", told.get("Content-Type"));
    assertEquals("=?UTF-8?B?w6k=?=", told.get("x-amz-meta-a"));
    assertEquals(file, told.get("Content-Disposition"), "for browsers to read");
    assertEquals("\"abc\"", told.get("ETag"));
    assertEquals("Sat, 21 Nov 2026 06:00:00 GMT", told.get("Last-Modified"));
    assertEquals("EXPRESS_ONEZONE", told.get("x-amz-storage-class"));
    assertEquals("AES256", told.get("x-amz-server-side-encryption"));
    assertFalse(
        ResponseHeaders.of(GENERAL, object("k", 1, stored), headers())
            .containsKey("x-amz-storage-class"));
  }
}
