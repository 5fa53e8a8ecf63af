package coffer.http.s3.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test of the policies of browser uploads. */
final class PostPolicyTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String EXPIRATION = "\"expiration\": \"2026-01-01T00:00:01Z\"";

  private static PostPolicy parse(String json) {
    return PostPolicy.parse(
        Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)));
  }

  private static PostPolicy of(String conditions) {
    return parse("{" + EXPIRATION + ", \"conditions\": [{\"bucket\": \"b\"}" + conditions + "]}");
  }

  private static void check(String conditions, Map<String, String> fields) {
    of(conditions).check(new Form(fields, "f.txt"), "b", NOW);
  }

  private static void refuse(String message, String conditions, Map<String, String> fields) {
    var refused = assertThrows(S3Exception.class, () -> check(conditions, fields));
    assertEquals(S3Error.AccessDenied, refused.error());
    assertEquals("Invalid according to Policy: " + message, refused.getMessage());
  }

  @Test
  void everyFieldNeedsACondition() {
    var fields = Map.of("key", "a/${filename}", "x-ignore-me", "1", "x-amz-signature", "s");
    check(", [\"Starts-With\", \"$Key\", \"a/f.\"]", fields);
    check(", {\"KEY\": \"a/f.txt\"},", fields);
    refuse("Extra input fields: key", "", fields);
    refuse(
        "Policy Condition failed: [\"eq\",\"$key\",\"a\"]", ", [\"eq\", \"$key\", \"a\"]", fields);
    refuse(
        "Policy Condition failed: [\"starts-with\",\"$acl\",\"\"]",
        ", [\"starts-with\", \"$key\", \"\"], [\"starts-with\", \"$acl\", \"\"]",
        fields);
  }

  @Test
  void bucketIsThatOfTheRequest() {
    var policy = of(", [\"starts-with\", \"$key\", \"\"]");
    var form = new Form(Map.of("key", "a", "bucket", "b"), "");
    var refused = assertThrows(S3Exception.class, () -> policy.check(form, "other", NOW));
    assertEquals(S3Error.AccessDenied, refused.error());
    var silent = parse("{" + EXPIRATION + ", \"conditions\": [{\"key\": \"a\"}]}");
    assertThrows(S3Exception.class, () -> silent.check(form, "b", NOW));
  }

  @Test
  void eachContentTypeOfAListMustMatch() {
    var images = ", {\"key\": \"a\"}, [\"starts-with\", \"$Content-Type\", \"image/\"]";
    check(images, Map.of("key", "a", "content-type", "image/png, image/gif"));
    var mixed = Map.of("key", "a", "content-type", "image/png,text/html");
    assertThrows(S3Exception.class, () -> check(images, mixed));
  }

  @Test
  void policyExpires() {
    var form = new Form(Map.of("key", "a"), "");
    var policy = of(", {\"key\": \"a\"}");
    policy.check(form, "b", NOW);
    assertThrows(S3Exception.class, () -> policy.check(form, "b", NOW.plusSeconds(1)));
  }

  @Test
  void sizesAreLimited() {
    var range =
        of(", [\"content-length-range\", 2, \"5\"], [\"content-length-range\", 0, 4]").size();
    assertEquals(new SizeRange(2, 4), range);
    range.require(4);
    var small = assertThrows(S3Exception.class, () -> range.require(1));
    assertEquals(S3Error.EntityTooSmall, small.error());
    var large = assertThrows(S3Exception.class, () -> range.requireNotAbove(5));
    assertEquals(S3Error.EntityTooLarge, large.error());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{}",
        "{\"conditions\": []}",
        "{\"EXPIRATION\": \"2026-01-01T00:00:01Z\", \"conditions\": []}",
        "{\"expiration\": \"tomorrow\", \"conditions\": []}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\"}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [], \"conditions\": []}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [{}]}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [{\"a\": \"1\", \"b\":"
            + " \"2\"}]}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [{\"a\": 1}]}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [[\"eq\", \"a\", \"b\"]]}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [[\"is\", \"$a\", \"b\"]]}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [[\"content-length-range\","
            + " 0]]}",
        "{\"expiration\": \"2026-01-01T00:00:01Z\", \"conditions\": [[\"content-length-range\", -1,"
            + " 0]]}",
      })
  void invalidPoliciesAreRefused(String json) {
    var refused = assertThrows(S3Exception.class, () -> parse(json));
    assertEquals(S3Error.InvalidPolicyDocument, refused.error());
  }
}
