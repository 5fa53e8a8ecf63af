package coffer.node.object.lifecycle;

import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.object.Objects.ListedVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The selection of older versions and delete markers that a rule expires, from a version listing. A
 * version counts as older since the next newer one was created. The caller applies the rule's
 * filter.
 */
final class VersionExpiry {
  private final Rule rule;
  private final Age age;

  private Optional<ListedVersion> newer = Optional.empty();
  private int olderOnes;

  /** A test whether a state has lasted for a number of days. */
  interface Age {
    boolean reached(Instant since, int days);
  }

  VersionExpiry(Rule rule, Age age) {
    this.rule = rule;
    this.age = age;
  }

  Rule rule() {
    return rule;
  }

  /** Whether the rule expires any versions or delete markers. */
  static boolean asked(Rule rule) {
    return rule.older().isPresent() || rule.deleteMarkers() || rule.expirationDays().isPresent();
  }

  /** Adds the next listed version; returns the versions to delete that are known by now. */
  List<ListedVersion> next(ListedVersion version) {
    var gone = new ArrayList<ListedVersion>();
    if (newer.filter(before -> before.key().equals(version.key())).isEmpty()) {
      gone.addAll(end());
    }
    newer.ifPresent(
        before -> {
          olderOnes++;
          if (isDue(before.lastModified())) {
            gone.add(version);
          }
        });
    newer = Optional.of(version);
    return gone;
  }

  private boolean isDue(Instant since) {
    return rule.older()
        .filter(older -> olderOnes > older.newerKept() && age.reached(since, older.days()))
        .isPresent();
  }

  /** Ends the current key; returns its delete marker if that is to be deleted. */
  List<ListedVersion> end() {
    var alone =
        newer
            .filter(last -> last.latest() && last.object().isEmpty() && markerExpires(last))
            .stream();
    newer = Optional.empty();
    olderOnes = 0;
    return alone.toList();
  }

  /** By the AWS page, rules with a number of days also delete expired delete markers. */
  private boolean markerExpires(ListedVersion marker) {
    OptionalInt days = rule.expirationDays();
    return rule.deleteMarkers()
        || (days.isPresent() && age.reached(marker.lastModified(), days.getAsInt()));
  }
}
