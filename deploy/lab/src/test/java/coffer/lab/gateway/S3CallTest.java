package coffer.lab.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class S3CallTest {
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "GET /, ListBuckets, '', ''",
        "GET /?session=, CreateSession, '', ''",
        "PUT /b, CreateBucket, b, ''",
        "GET /b?list-type=2&prefix=a%2F, ListObjectsV2, b, ''",
        "GET /b/?uploads, ListMultipartUploads, b, ''",
        "GET /b--zone1-az1--x-s3?session, CreateSession, b--zone1-az1--x-s3, ''",
        "POST /b?delete, DeleteObjects, b, ''",
        "GET /b/k/with%20space+plus, GetObject, b, k/with space+plus",
        "PUT /b/k?x-id=PutObject, PutObject, b, k",
        "PUT /b/k?partNumber=1&uploadId=u, UploadPart, b, k",
        "POST /b/k?uploads, CreateMultipartUpload, b, k",
        "POST /b/k?uploadId=u, CompleteMultipartUpload, b, k",
        "HEAD /b/%zz, HeadObject, b, %zz",
        "PUT /b?notification, Other, b, ''",
        "DELETE /b?publicAccessBlock, Other, b, ''",
        "GET /b?inventory&id=daily, Other, b, ''",
        "PATCH /b/k, Other, b, k"
      })
  void operationBucketAndKeyAreRecognised(
      String line, String operation, String bucket, String key) {
    assertEquals(new S3Call(operation, bucket, key), call(line, "127.0.0.1:9000"));
  }

  @ParameterizedTest
  @CsvSource({
    "photos.s3.localhost:9000, photos",
    "photos.localhost, photos",
    "b--zone1-az1--x-s3.store.example, b--zone1-az1--x-s3",
    "my.photos.s3.eu-west-1.amazonaws.com, my.photos",
    "my.s3.logs.s3.amazonaws.com, my.s3.logs"
  })
  void bucketsInTheHostNameAreRecognised(String host, String bucket) {
    assertEquals(new S3Call("GetObject", bucket, "a/b"), call("GET /a/b", host));
  }

  @ParameterizedTest
  @CsvSource({"localhost:9000", "s3.localhost", "[::1]:9000", "store.example"})
  void otherHostsHaveTheBucketInThePath(String host) {
    assertEquals(new S3Call("GetObject", "a", "b"), call("GET /a/b", host));
  }

  @Test
  void callsOfS3ControlWriteNoObject() {
    var head = head("PUT /v20180820/accesspoint/a HTTP/1.1\r\nx-amz-account-id: 1\r\n\r\n");
    assertEquals(new S3Call("Other", "", ""), S3Call.of(head));
  }

  @Test
  void copiesAreNamedByTheirHeader() {
    var head = head("PUT /b/k HTTP/1.1\r\nx-amz-copy-source: b/other\r\n\r\n");
    assertEquals("CopyObject", S3Call.of(head).operation());
  }

  @Test
  void directoryBucketsNameTheirZone() {
    assertEquals("zone1-az1", new S3Call("", "a--b--zone1-az1--x-s3", "").zoneOfBucket());
    assertEquals("zone2-az1", new S3Call("", "ap--zone2-az1--xa-s3", "").zoneOfBucket());
    assertEquals("", new S3Call("", "a--b", "").zoneOfBucket());
  }

  @Test
  void filtersRefuseUnknownOperations() {
    assertThrows(IllegalArgumentException.class, () -> RequestFilter.ofOperation("GetObjekt"));
  }

  private static S3Call call(String line, String host) {
    return S3Call.of(head(line + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n"));
  }

  private static MessageHead head(String text) {
    return MessageHead.parse(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
