package coffer.http.s3.configuration;

import static coffer.http.fakes.Refusals.refusalOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.bucket.BucketKind;
import coffer.store.bucket.LifecycleConfiguration;
import coffer.store.bucket.TransitionMinimum;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LifecycleRequestTest {
  private static final String TAG = "<Tag><Key>a</Key><Value>b</Value></Tag>";
  private static final String DAYS = "<Expiration><Days>1</Days></Expiration>";
  private static final String MARKER =
      "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>";
  private static final String ABORT =
      "<AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>"
          + "</AbortIncompleteMultipartUpload>";
  private static final String OLDER =
      "<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays>"
          + "</NoncurrentVersionExpiration>";
  private static final String ABOVE = "<ObjectSizeGreaterThan>9</ObjectSizeGreaterThan>";

  private static void check(BucketKind kind, String rule) {
    var xml =
        "<LifecycleConfiguration><Rule><Status>Enabled</Status>"
            + rule
            + "</Rule></LifecycleConfiguration>";
    LifecycleRequest.check(kind, xml.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<Filter/>" + DAYS,
        "<Prefix></Prefix>" + DAYS + OLDER + ABORT,
        "<Filter>" + TAG + "</Filter>" + DAYS + OLDER,
        "<Filter><And><Prefix></Prefix>" + TAG + ABOVE + "</And></Filter>" + DAYS,
        "<Filter><ObjectSizeLessThan>1</ObjectSizeLessThan></Filter>" + OLDER,
        "<Filter><Prefix>a</Prefix></Filter>" + MARKER + ABORT
      })
  void acceptsValidRules(String rule) {
    check(BucketKind.GENERAL_PURPOSE, rule);
  }

  @ParameterizedTest
  @CsvSource({
    "<Filter><Suffix>.tmp</Suffix></Filter>" + DAYS + ", MalformedXML",
    "<Filter><Prefix>a</Prefix>" + TAG + "</Filter>" + DAYS + ", MalformedXML",
    "<Filter><Prefix>a</Prefix><And><Prefix/>" + TAG + "</And></Filter>" + DAYS + ", MalformedXML",
    "<Filter><And><Prefix>a</Prefix></And></Filter>" + DAYS + ", MalformedXML",
    "<Filter/><Prefix>a</Prefix>" + DAYS + ", MalformedXML",
    DAYS + ", MalformedXML",
    "<Filter/><Expiration><Days>1</Days><Date>2030-01-01</Date></Expiration>, MalformedXML",
    "<Filter/><Expiration><Date>01.01.2030</Date></Expiration>, MalformedXML",
    "<Filter/><Expiration><Date>2030-01-01T01:00:00Z</Date></Expiration>, InvalidArgument",
    "<Filter/><Expiration><Days>0</Days></Expiration>, InvalidArgument",
    "<Filter/>, InvalidRequest",
    "<Filter><And>" + TAG + TAG + "</And></Filter>" + DAYS + ", InvalidRequest",
    "<Filter>" + TAG + "</Filter>" + ABORT + ", InvalidRequest",
    "<Filter>" + ABOVE + "</Filter>" + ABORT + ", InvalidRequest",
    "<Filter>" + TAG + "</Filter>" + MARKER + ", InvalidRequest",
    "<Filter><And>"
        + ABOVE
        + "<ObjectSizeLessThan>9</ObjectSizeLessThan></And></Filter>"
        + DAYS
        + ", InvalidRequest",
    "<Filter/><Transition><Days>1</Days><StorageClass>GLACIER</StorageClass></Transition>,"
        + " NotImplemented",
    "<Filter/><Transition><Days>1</Days><StorageClass>TAPE</StorageClass></Transition>,"
        + " MalformedXML",
    "<Filter/><Transition><Date>2030-01-01T01:00:00Z</Date><StorageClass>GLACIER</StorageClass>"
        + "</Transition>, InvalidArgument"
  })
  void rejectsInvalidRulesWithS3Errors(String rule, String code) {
    assertRefused(BucketKind.GENERAL_PURPOSE, rule, code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"<Filter>" + TAG + "</Filter>" + DAYS, "<Filter/>" + OLDER, "<Filter/>" + MARKER})
  void directoryBucketsSupportNeitherTagsNorVersions(String rule) {
    assertRefused(BucketKind.DIRECTORY, rule, "NotImplemented");
  }

  private static void assertRefused(BucketKind kind, String rule, String code) {
    var refused = refusalOf(() -> check(kind, rule));
    assertEquals(code, refused.error().code());
  }

  @Test
  void transitionMinimumIsStoredAfterXml() {
    var xml =
        "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/>"
            + DAYS
            + "</Rule></LifecycleConfiguration>";
    for (var minimum : TransitionMinimum.values()) {
      var kept = TransitionMinimum.of(Optional.of(minimum.wireName())).appendTo(xml);
      assertEquals(minimum, TransitionMinimum.storedIn(kept));
      assertEquals(xml, TransitionMinimum.removeFrom(kept));
      assertEquals(LifecycleConfiguration.parse(xml), LifecycleConfiguration.parse(kept));
    }
    assertEquals(TransitionMinimum.ALL_128K, TransitionMinimum.of(Optional.empty()));
    refusalOf(() -> TransitionMinimum.of(Optional.of("none")));
  }
}
