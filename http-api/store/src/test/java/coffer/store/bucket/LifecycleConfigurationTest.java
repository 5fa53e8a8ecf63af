package coffer.store.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.StoreException;
import coffer.store.bucket.LifecycleConfiguration.OlderVersions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LifecycleConfigurationTest {
  private static String configuration(String rule) {
    return "<LifecycleConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><Rule>"
        + rule
        + "</Rule></LifecycleConfiguration>";
  }

  @Test
  void parsesAllElementsOfRule() {
    var parsed =
        LifecycleConfiguration.parse(
            configuration(
                "<ID>old</ID><Status>Enabled</Status><Filter><And><Prefix>logs/</Prefix>"
                    + "<Tag><Key>a</Key><Value>b</Value></Tag>"
                    + "<ObjectSizeGreaterThan>10</ObjectSizeGreaterThan>"
                    + "<ObjectSizeLessThan>99</ObjectSizeLessThan></And></Filter>"
                    + "<Expiration><Days>30</Days></Expiration>"));
    assertEquals(
        List.of(
            new LifecycleConfiguration.Rule(
                "old",
                true,
                "logs/",
                Map.of("a", "b"),
                OptionalLong.of(10),
                OptionalLong.of(99),
                OptionalInt.of(30),
                Optional.empty(),
                false,
                Optional.empty(),
                OptionalInt.empty())),
        parsed.rules());
  }

  @Test
  void addsMissingRuleIds() {
    var rule = "<Status>Enabled</Status><Filter><Prefix>a&amp;b</Prefix></Filter>";
    var action = "<Expiration><Days>1</Days></Expiration>";
    var named = configuration("<ID>mine</ID>" + rule + action);
    assertEquals(named, LifecycleConfiguration.withIds(named, () -> "made"));
    var made = LifecycleConfiguration.withIds(configuration(rule + action), () -> "made");
    assertEquals(
        LifecycleConfiguration.parse(configuration("<ID>made</ID>" + rule + action)),
        LifecycleConfiguration.parse(made));
  }

  @Test
  void parsesNoncurrentVersionExpiration() {
    var rule =
        LifecycleConfiguration.parse(
                configuration(
                    "<Status>Enabled</Status><Filter/>"
                        + "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker>"
                        + "</Expiration><NoncurrentVersionExpiration><NoncurrentDays>3"
                        + "</NoncurrentDays><NewerNoncurrentVersions>2</NewerNoncurrentVersions>"
                        + "</NoncurrentVersionExpiration><AbortIncompleteMultipartUpload>"
                        + "<DaysAfterInitiation>7</DaysAfterInitiation>"
                        + "</AbortIncompleteMultipartUpload>"))
            .rules()
            .getFirst();
    assertTrue(rule.deleteMarkers());
    assertEquals(OptionalInt.of(7), rule.abortDays());
    assertEquals(Optional.of(new OlderVersions(3, 2)), rule.older());
  }

  @Test
  void parsesEmptyFilterAndDate() {
    var rule =
        LifecycleConfiguration.parse(
                configuration(
                    "<Status>Disabled</Status><Filter/>"
                        + "<Expiration><Date>2026-01-02T00:00:00.000Z</Date></Expiration>"))
            .rules()
            .getFirst();
    assertEquals("", rule.prefix());
    assertEquals(Optional.of(Instant.parse("2026-01-02T00:00:00Z")), rule.expirationDate());
  }

  @ParameterizedTest
  @CsvSource({
    "<Status>Enabled</Status><Filter/>, InvalidArgument",
    "<Status>On</Status><Filter/><Expiration><Days>1</Days></Expiration>, MalformedXML",
    "<Status>Enabled</Status><Expiration><Days>1</Days></Expiration>, MalformedXML",
    "<Status>Enabled</Status><Filter/><Expiration><Days>0</Days></Expiration>, InvalidArgument",
    "<Status>Enabled</Status><Filter/><Expiration><Days>x</Days></Expiration>, MalformedXML",
    "<Status>Enabled</Status><Filter/><Expiration/>, MalformedXML",
    "<Status>Enabled</Status><Filter/><Expiration><Days>1</Days><ExpiredObjectDeleteMarker>true"
        + "</ExpiredObjectDeleteMarker></Expiration>, MalformedXML",
    "<Status>Enabled</Status><Filter/><NoncurrentVersionExpiration/>, MalformedXML",
    "<Status>Enabled</Status><Filter/><Expiration><Date>2026-01-02T01:00:00Z</Date></Expiration>,"
        + " InvalidArgument",
    "<Status>Enabled</Status><Filter><Tag/></Filter><Expiration><Days>1</Days></Expiration>,"
        + " MalformedXML",
    "<Status>Enabled</Status><Filter/><Transition><Days>1</Days></Transition>, NotImplemented"
  })
  void rejectsUnsupportedActions(String rule, String code) {
    var refused =
        assertThrows(StoreException.class, () -> LifecycleConfiguration.parse(configuration(rule)));
    assertEquals(code, refused.failure().wireName());
  }
}
