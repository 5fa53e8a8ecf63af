package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DueRulesTest {
  @ParameterizedTest
  @CsvSource({
    // A calendar day rounds up to midnight, a shorter one does not.
    "PT24H, 2026-01-01T10:30:00Z, 2026-01-02T23:59:59Z, false",
    "PT24H, 2026-01-01T10:30:00Z, 2026-01-03T00:00:00Z, true",
    "PT24H, 2026-01-01T00:00:00Z, 2026-01-02T00:00:00Z, true",
    "PT2S, 2026-01-01T10:30:00Z, 2026-01-01T10:30:01Z, false",
    "PT2S, 2026-01-01T10:30:00Z, 2026-01-01T10:30:02Z, true"
  })
  void expiresObjectByAge(Duration day, Instant modified, Instant now, boolean expires) {
    var rule = rule(Map.of(), OptionalInt.of(1), Optional.empty(), OptionalLong.empty());
    assertEquals(expires, new DueRules(day, now).expires(List.of(rule), object(modified, 10, "")));
  }

  @ParameterizedTest
  @CsvSource({
    "2026-01-31T23:59:59Z, 10, false",
    "2026-02-01T00:00:00Z, 10, true",
    "2026-02-01T00:00:00Z, 5, false"
  })
  void expiresObjectByDateAndSize(Instant now, long size, boolean expires) {
    var date = Optional.of(Instant.parse("2026-02-01T00:00:00Z"));
    var rule = rule(Map.of(), OptionalInt.empty(), date, OptionalLong.of(5));
    var due = new DueRules(Duration.ofDays(1), now);
    assertEquals(expires, due.expires(List.of(rule), object(Instant.EPOCH, size, "")));
  }

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "kind=log, false",
    "kind=log&old=yes&more, true",
    "kind=x&old=yes, false"
  })
  void expiresObjectByTags(String tags, boolean expires) {
    var both = Map.of("kind", "log", "old", "yes");
    var rule = rule(both, OptionalInt.of(1), Optional.empty(), OptionalLong.empty());
    var due = new DueRules(Duration.ofDays(1), Instant.parse("2026-02-01T00:00:00Z"));
    assertEquals(expires, due.expires(List.of(rule), object(Instant.EPOCH, 1, tags)));
  }

  private static Rule rule(
      Map<String, String> tags,
      OptionalInt days,
      Optional<Instant> date,
      OptionalLong greaterThan) {
    return new Rule(
        "",
        true,
        "",
        tags,
        greaterThan,
        OptionalLong.empty(),
        days,
        date,
        false,
        Optional.empty(),
        OptionalInt.empty());
  }

  private static ObjectInfo object(Instant modified, long size, String tags) {
    return new ObjectInfo(
        "key",
        size,
        "etag",
        modified,
        Map.of(TagSet.HEADER, tags),
        ObjectEncryption.SSE_S3,
        Optional.empty(),
        List.of());
  }
}
