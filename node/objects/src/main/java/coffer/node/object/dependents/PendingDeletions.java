package coffer.node.object.dependents;

import coffer.kms.envelope.SealedKey;
import coffer.kms.ring.Bookmarks;
import coffer.kms.ring.KeySpec;
import coffer.kms.ring.KeyTable;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.index.SealedVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the objects that will be lost with the keys whose deletion is scheduled. The leader of
 * each group counts its rows and stores the result in the key ring, where every node's status finds
 * it. While no deletion is scheduled, no object is read.
 */
public final class PendingDeletions {
  private static final Logger LOG = LoggerFactory.getLogger(PendingDeletions.class);
  private static final Duration RECOUNT_INTERVAL = Duration.ofMinutes(1);

  /**
   * After a count, the next waits so many times as long, so that tenants cannot keep it running.
   */
  private static final int REST_FACTOR = 9;

  /** The same if only the objects can have changed, and not the set of keys. */
  private static final int RECOUNT_REST_FACTOR = 99;

  private final IndexNode index;
  private final KeyTable keys;
  private final Bookmarks<Counts> stored;
  private long revision = -1;
  private Map<String, Long> deletionMillis = Map.of();
  private long countedNanos = System.nanoTime();
  private long tookNanos;
  private volatile Optional<Dependents> dependents = Optional.empty();

  /** The versions and uploads in one group, by the ARN of their key. */
  record Counts(Map<String, Long> byKey) {}

  /**
   * @param objects versions and open uploads
   * @param keys the number of keys that they need
   */
  public record Dependents(long objects, int keys, Instant firstDeletion) {}

  public PendingDeletions(IndexNode index) {
    this.index = index;
    keys = new KeyTable(index.keyRing());
    stored = new Bookmarks<>(Optional.of(index.keyRing()), "key-dependents", Counts.class);
  }

  /** Returns the result of the last counts, if they found anything. Never blocks. */
  public Optional<Dependents> dependents() {
    return dependents;
  }

  /** Counts if that is due. Blocks; for one thread. */
  public void review() {
    readKeyRing();
    if (deletionMillis.isEmpty()) {
      return;
    }
    long begun = System.nanoTime();
    var due =
        GroupRows.of(index).stream()
            .filter(
                rows ->
                    index.index().leads(rows.group()) && isDue(rows.group(), begun - countedNanos))
            .toList();
    if (due.isEmpty()) {
      return;
    }
    try {
      due.forEach(this::count);
    } finally {
      countedNanos = System.nanoTime();
      tookNanos = countedNanos - begun;
    }
    readKeyRing();
  }

  private boolean isDue(String group, long restedNanos) {
    boolean counted =
        stored
            .find(group)
            .filter(last -> last.byKey().keySet().containsAll(deletionMillis.keySet()))
            .isPresent();
    return restedNanos
        >= (counted
            ? Math.max(RECOUNT_INTERVAL.toNanos(), RECOUNT_REST_FACTOR * tookNanos)
            : REST_FACTOR * tookNanos);
  }

  private void count(GroupRows rows) {
    var byKey = new HashMap<String, Long>();
    deletionMillis.keySet().forEach(arn -> byKey.put(arn, 0L));
    Consumer<SealedVersion> add =
        version ->
            version.sealedKeys().stream()
                .map(SealedKey::keyArn)
                .distinct()
                .forEach(arn -> byKey.computeIfPresent(arn, (_, count) -> count + 1));
    rows.buckets()
        .forEach(
            row ->
                row.bucket()
                    .map(rows::sealedVersions)
                    .orElse(List.of())
                    .forEach(pages -> pages.forEach(add)));
    var counts = new Counts(byKey);
    if (!stored.find(rows.group()).equals(Optional.of(counts))) {
      stored.save(rows.group(), counts);
      byKey.entrySet().stream()
          .filter(key -> key.getValue() > 0)
          .forEach(
              key ->
                  LOG.warn(
                      "the deletion of {} is scheduled; versions and uploads in {} that need it:"
                          + " {}",
                      key.getKey(),
                      rows.group(),
                      key.getValue()));
    }
  }

  private void readKeyRing() {
    long present = index.keyRing().revision();
    if (present == revision) {
      return;
    }
    var scheduled = new HashMap<String, Long>();
    for (var key : keys.keysPendingDeletion()) {
      var date = key.value().deletionMillis();
      if (date != null && key.value().spec() == KeySpec.SYMMETRIC_DEFAULT) {
        scheduled.put(key.value().arn(), date);
      }
    }
    var needed = new HashMap<String, Long>();
    stored.names().stream()
        .flatMap(group -> stored.find(group).stream())
        .flatMap(counts -> counts.byKey().entrySet().stream())
        .filter(count -> count.getValue() > 0 && scheduled.containsKey(count.getKey()))
        .forEach(count -> needed.merge(count.getKey(), count.getValue(), Long::sum));
    long objects = needed.values().stream().mapToLong(Long::longValue).sum();
    dependents =
        scheduled.entrySet().stream()
            .filter(key -> needed.containsKey(key.getKey()))
            .map(key -> Instant.ofEpochMilli(key.getValue()))
            .min(Comparator.naturalOrder())
            .map(first -> new Dependents(objects, needed.size(), first));
    deletionMillis = scheduled;
    revision = present;
  }
}
