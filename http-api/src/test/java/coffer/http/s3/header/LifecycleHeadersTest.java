package coffer.http.s3.header;

import static coffer.http.s3.operation.object.Fixtures.DIRECTORY;
import static coffer.http.s3.operation.object.Fixtures.GENERAL;
import static coffer.http.s3.operation.object.Fixtures.object;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.s3.operation.object.Fixtures;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Uploads.Upload;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifecycleHeadersTest {
  private static final Bucket BUCKET =
      with(
          rule("later", "<Filter><Prefix></Prefix></Filter>", "<Days>9</Days>")
              + rule("a b", "<Filter><Prefix>logs/</Prefix></Filter>", "<Days>3</Days>")
              + rule("same", "<Filter><Prefix>logs/</Prefix></Filter>", "<Days>3</Days>")
              + rule(
                  "dated",
                  "<Filter><Tag><Key>t</Key><Value>1</Value></Tag></Filter>",
                  "<Date>2026-11-23T00:00:00Z</Date>")
              + rule(
                  "big",
                  "<Filter><ObjectSizeGreaterThan>99</ObjectSizeGreaterThan></Filter>",
                  "<Days>1</Days>"));

  private static String rule(String id, String filter, String expiration) {
    return "<Rule><ID>%s</ID>%s<Status>Enabled</Status><Expiration>%s</Expiration></Rule>"
        .formatted(id, filter, expiration);
  }

  private static Bucket with(String rules) {
    return GENERAL.withLifecycle(
        Optional.of("<LifecycleConfiguration>" + rules + "</LifecycleConfiguration>"));
  }

  private static LifecycleHeaders of(Bucket bucket, String key) {
    return LifecycleHeaders.of(bucket, key).toCompletableFuture().join();
  }

  /** The object was created at 06:00 on 21 November; S3 rounds up to the next midnight. */
  @ParameterizedTest
  @CsvSource({
    "other, 1, '', 'Tue, 01 Dec 2026', later",
    "logs/a, 1, '', 'Wed, 25 Nov 2026', a%20b",
    "other, 1, t=1, 'Mon, 23 Nov 2026', dated",
    "other, 1, t=2, 'Tue, 01 Dec 2026', later",
    "other, 100, '', 'Mon, 23 Nov 2026', big",
  })
  void reportEarliestExpiration(String key, long size, String tags, String day, String rule) {
    var headers = new HashMap<String, String>();
    var info = object(key, size, tags.isEmpty() ? Map.of() : Map.of("x-amz-tagging", tags));
    of(BUCKET, key).addExpiration(headers, info);
    assertEquals(
        "expiry-date=\"" + day + " 00:00:00 GMT\", rule-id=\"" + rule + '"',
        headers.get("x-amz-expiration"));
  }

  @Test
  void omitHeaderWithoutMatchingRule() {
    var headers = new HashMap<String, String>();
    of(GENERAL, "a").addExpiration(headers, object("a", 1, Map.of()));
    var disabled =
        rule("off", "<Filter></Filter>", "<Days>1</Days>").replace("Enabled", "Disabled");
    of(with(disabled), "a").addExpiration(headers, object("a", 1, Map.of()));
    assertEquals(Map.of(), headers);
    of(DIRECTORY, "a").addExpiration(headers, object("a", 1, Map.of()));
    assertEquals(Map.of("x-amz-expiration", "NotImplemented"), headers);
  }

  @Test
  void reportAbortDate() {
    var upload =
        new Upload(
            "logs/a",
            "id",
            Fixtures.MODIFIED,
            Map.of(),
            ObjectEncryption.SSE_S3,
            EtagRule.MD5,
            Optional.empty(),
            Optional.empty(),
            "");
    var abort =
        "<Rule><ID>ends</ID><Filter><Prefix>logs/</Prefix></Filter><Status>Enabled</Status>"
            + "<AbortIncompleteMultipartUpload><DaysAfterInitiation>7</DaysAfterInitiation>"
            + "</AbortIncompleteMultipartUpload></Rule>";
    assertEquals(
        Map.of("x-amz-abort-date", "Sun, 29 Nov 2026 00:00:00 GMT", "x-amz-abort-rule-id", "ends"),
        of(with(abort), upload.key()).ofUpload(upload));
    assertEquals(Map.of(), of(BUCKET, upload.key()).ofUpload(upload));
  }
}
