package coffer.http.s3.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.Samples;
import coffer.http.wire.Headers;
import coffer.store.acl.Acl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.identity.CanonicalId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestedAclTest {
  private static final String OWNER = CanonicalId.of("000000000000");
  private static final String OTHER = CanonicalId.of("111111111111");
  private static final String LOGS = "http://acs.amazonaws.com/groups/s3/LogDelivery";

  private static Headers headers(String name, String value) {
    return Headers.of(Map.of(name, value));
  }

  private static String stored(Headers headers) {
    return RequestedAcl.of(headers).orElseThrow().of("a", "b").text();
  }

  @ParameterizedTest
  @CsvSource({
    "private, a FULL_CONTROL:a",
    "public-read, a FULL_CONTROL:a READ:AllUsers",
    "public-read-write, a FULL_CONTROL:a READ:AllUsers WRITE:AllUsers",
    "authenticated-read, a FULL_CONTROL:a READ:AuthenticatedUsers",
    "log-delivery-write, a FULL_CONTROL:a WRITE:LogDelivery READ_ACP:LogDelivery",
    "bucket-owner-read, a FULL_CONTROL:a READ:b",
    "bucket-owner-full-control, a FULL_CONTROL:a FULL_CONTROL:b"
  })
  void cannedAclsAreThoseOfS3(String name, String text) {
    assertEquals(text, stored(headers("x-amz-acl", name)));
    assertEquals(text, Acl.parse(text).text());
  }

  @Test
  void grantsReplaceThoseOfTheOwner() {
    var grants = "id=\"" + OTHER + "\", uri=" + LOGS;
    assertEquals(
        "a READ_ACP:" + OTHER + " READ_ACP:LogDelivery",
        stored(headers("x-amz-grant-read-acp", grants)));
  }

  @ParameterizedTest
  @CsvSource({
    "x-amz-acl, fake-acl, InvalidArgument",
    "x-amz-grant-write, uri=http://acs.amazonaws.com/groups/s3/FakeGroup, InvalidArgument",
    "x-amz-grant-write, fakekey=1234, InvalidArgument",
    "x-amz-grant-write, id=wrong-id, InvalidArgument",
    "x-amz-grant-write, '', InvalidArgument",
    "x-amz-grant-all, id=wrong-id, InvalidArgument",
    "x-amz-grant-read, emailAddress=a@example.com, MethodNotAllowed"
  })
  void invalidHeadersAreRefused(String name, String value, S3Error error) {
    assertRefused(error, () -> RequestedAcl.of(headers(name, value)));
  }

  private static void assertRefused(S3Error error, Runnable check) {
    assertEquals(error, assertThrows(S3Exception.class, check::run).error());
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', MissingSecurityHeader",
    "private, <AccessControlPolicy/>, UnexpectedContent",
    "'', <AccessControlPolicy/>, MalformedACLError",
    "'', <AccessControlPolicy><AccessControlList/></AccessControlPolicy>, MalformedACLError"
  })
  void requestsHaveOneAcl(String canned, String body, S3Error error) {
    var headers = canned.isEmpty() ? Headers.of(Map.of()) : headers("x-amz-acl", canned);
    assertRefused(error, () -> AclBody.of(headers, body.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void documentsCannotChangeTheOwner() {
    var acl = new Acl(OWNER, Acl.parse("x READ:AllUsers WRITE:" + OTHER).grants());
    var asked = AclBody.of(Headers.of(Map.of()), acl.xml());
    assertEquals(acl, asked.of(OWNER, OWNER));
    assertRefused(S3Error.AccessDenied, () -> asked.of(OTHER, OWNER));
  }

  /** Unless ACLs were switched off, ACLs that change nothing are accepted. */
  @Test
  void bucketsWithoutAclsAcceptWhatHoldsAnyway() {
    var bucket = Samples.bucket(Samples.GENERAL);
    var disabled =
        ObjectOwnership.BUCKET_OWNER_ENFORCED.in(ObjectOwnership.OBJECT_WRITER.in(bucket));
    assertEquals(bucket, ObjectOwnership.BUCKET_OWNER_ENFORCED.in(bucket));
    RequestedAcl.requireNone(bucket, headers("x-amz-acl", "private"));
    RequestedAcl.requireNone(disabled, headers("x-amz-acl", "bucket-owner-full-control"));
    assertUnsupported(bucket, "public-read");
    assertUnsupported(disabled, "private");
  }

  private static void assertUnsupported(Bucket bucket, String canned) {
    assertRefused(
        S3Error.AccessControlListNotSupported,
        () -> RequestedAcl.requireNone(bucket, headers("x-amz-acl", canned)));
  }
}
