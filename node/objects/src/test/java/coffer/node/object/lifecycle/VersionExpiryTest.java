package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.record.Samples;
import coffer.store.bucket.LifecycleConfiguration.OlderVersions;
import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.object.Objects.ListedVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Versions are named by the day that they were made on, 0 being today. */
final class VersionExpiryTest {
  private static final Instant NOW = Samples.NOW;

  private static Rule rule(int olderDays, int kept, boolean markers) {
    return new Rule(
        "",
        true,
        "",
        Map.of(),
        OptionalLong.empty(),
        OptionalLong.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        markers,
        olderDays == 0 ? Optional.empty() : Optional.of(new OlderVersions(olderDays, kept)),
        OptionalInt.empty());
  }

  private static ListedVersion version(String key, int daysAgo, boolean latest, boolean marker) {
    return new ListedVersion(
        key,
        key + daysAgo,
        latest,
        NOW.minus(Duration.ofDays(daysAgo)),
        marker ? Optional.empty() : Optional.of(Samples.info(key, 3, "e")));
  }

  private static List<String> gone(Rule rule, ListedVersion... versions) {
    var expiry =
        new VersionExpiry(rule, (since, days) -> !NOW.isBefore(since.plus(Duration.ofDays(days))));
    var gone = new ArrayList<ListedVersion>();
    for (var version : versions) {
      gone.addAll(expiry.next(version));
    }
    gone.addAll(expiry.end());
    return gone.stream().map(ListedVersion::versionId).toList();
  }

  @Test
  void versionAgeStartsWhenNoncurrent() {
    var versions =
        new ListedVersion[] {
          version("a", 2, true, false),
          version("a", 5, false, false),
          version("a", 9, false, true),
          version("b", 9, true, false)
        };
    assertEquals(List.of("a5", "a9"), gone(rule(2, 0, false), versions));
    assertEquals(List.of("a9"), gone(rule(3, 0, false), versions));
    assertEquals(List.of("a9"), gone(rule(2, 1, false), versions));
    assertEquals(List.of(), gone(rule(0, 0, true), versions));
  }

  @Test
  void expiredDeleteMarkerIsRemoved() {
    var hiding = version("a", 2, true, true);
    assertEquals(
        List.of("b9"),
        gone(
            rule(0, 0, true),
            hiding,
            version("a", 5, false, false),
            version("b", 9, true, true),
            version("c", 1, true, false)));
    assertEquals(List.of("a2"), gone(rule(0, 0, true), hiding));
    assertEquals(List.of(), gone(rule(1, 0, false), hiding));
  }
}
