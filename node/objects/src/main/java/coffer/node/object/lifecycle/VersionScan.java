package coffer.node.object.lifecycle;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Judged;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.lock.ObjectLock;
import coffer.store.object.LifecycleRules;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The search for expired objects, versions and delete markers in one listing. The latest version of
 * a key comes first in it, but goes last, since its older versions are judged by it. A key may span
 * any number of pages; only its latest version and a count are kept between them.
 */
final class VersionScan implements RuleScan {
  private final ObjectIndex index;
  private final Bucket bucket;
  private final RulesOfPrefix group;
  private final DueRules due;

  private final Optional<ReplicationConfiguration> replication;

  /** Those of the key that is being listed. */
  private List<VersionExpiry> expiries = List.of();

  private String expiriesKey = "";
  private String lastWhole;
  private String after;
  private Optional<String> afterVersion = Optional.empty();
  private Optional<ListedVersion> latest = Optional.empty();

  VersionScan(ObjectIndex index, Bucket bucket, RulesOfPrefix group, DueRules due, String after) {
    this.index = index;
    this.bucket = bucket;
    this.group = group;
    this.due = due;
    this.replication = ReplicationConfiguration.of(bucket);

    this.lastWhole = after;
    this.after = after;
  }

  @Override
  public Page next() {
    var query = new Objects.VersionQuery(bucket, group.prefix(), "", after, afterVersion, PAGE);
    var page = index.listVersions(query).toCompletableFuture().join();
    var older = new ArrayList<Due>();
    var newest = new ArrayList<Due>();
    for (var version : page.versions()) {
      if (version.latest()) {
        latest.filter(ended -> !ended.key().equals(version.key())).ifPresent(this::passed);
        endKey(newest);
        latest = Optional.of(version);
      }
      judge(version).ifPresent(older::add);
    }
    if (page.next().isEmpty()) {
      endKey(newest);
    }
    after = page.next().orElse(after);
    afterVersion = page.nextVersionId();
    return new Page(page.versions().size(), older, newest, lastWhole, page.next().isPresent());
  }

  private void passed(ListedVersion ended) {
    lastWhole = ended.key();
  }

  /** Every rule sees the version, since each counts them; one verdict is enough. */
  private Optional<Due> judge(ListedVersion version) {
    if (!version.key().equals(expiriesKey)) {
      expiriesKey = version.key();
      expiries =
          group.of(expiriesKey).stream()
              .filter(VersionExpiry::asked)
              .map(rule -> new VersionExpiry(rule, due::reached))
              .toList();
    }
    var rules = new ArrayList<Rule>();
    for (var expiry : expiries) {
      if (!expiry.next(version).isEmpty()) {
        rules.add(expiry.rule());
      }
    }
    Predicate<ObjectInfo> applies = object -> !LifecycleRules.matching(rules, object).isEmpty();
    if (rules.isEmpty()
        || version.object().filter(applies.negate()).isPresent()
        || version.object().filter(this::isLocked).isPresent()
        || awaits(version)) {
      return Optional.empty();
    }
    return Optional.of(
        version.object().isEmpty()
            ? marker(version)
            : new Due.Version(version.key(), version.versionId(), nameOfLatest(), applies));
  }

  /** Adds the latest version of the key if it is due, as an object or as a marker left alone. */
  private void endKey(List<Due> newest) {
    var alone = new ArrayList<ListedVersion>();
    expiries.forEach(expiry -> alone.addAll(expiry.end()));
    alone.stream()
        .findFirst()
        .filter(marker -> !awaits(marker))
        .map(this::marker)
        .ifPresent(newest::add);
    var rules = latest.map(version -> group.of(version.key())).orElse(List.of());
    latest
        .filter(version -> !awaits(version))
        .flatMap(ListedVersion::object)
        .filter(object -> due.expires(rules, object))
        .ifPresent(
            object -> newest.add(new Due.Current(object.key(), now -> due.expires(rules, now))));
  }

  private Due marker(ListedVersion marker) {
    return new Due.Marker(marker.key(), marker.versionId(), nameOfLatest(), marker.lastModified());
  }

  private String nameOfLatest() {
    var version = latest.orElseThrow();
    return Judged.latest(version.versionId(), version.lastModified());
  }

  /** Whether it has yet to be replicated, which the index would check again. */
  private boolean awaits(ListedVersion version) {
    return replication
        .filter(
            rules -> rules.awaits(version.key(), version.object(), ReplicationState.of(version)))
        .isPresent();
  }

  /** The index would refuse to delete it. */
  private boolean isLocked(ObjectInfo object) {
    return ObjectLock.of(object.headers()).isInForce(due.now());
  }
}
