package coffer.node.object.lifecycle;

import coffer.kms.key.KmsCallListener;
import coffer.node.index.ObjectIndex;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.Objects;
import coffer.store.object.Objects.ListedVersion;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The warning that locked objects depend on a KMS key whose deletion was scheduled. Object Lock
 * keeps their data, but without the key nobody can read it.
 */
public final class LockedObjectKeys implements KmsCallListener {
  private static final Logger LOG = LoggerFactory.getLogger(LockedObjectKeys.class);
  private static final int PAGE = 1000;

  private final Set<String> scheduled = ConcurrentHashMap.newKeySet();

  @Override
  public void onCall(Call call) {
    if (call.operation().equals("ScheduleKeyDeletion") && call.error().isEmpty()) {
      call.keyArn().ifPresent(scheduled::add);
    }
  }

  /**
   * Looks for objects under the keys that were scheduled since the last check, in one listing for
   * all of them. Blocks.
   */
  public void check(ObjectIndex index, Set<String> accounts, Instant now) {
    var keys = Set.copyOf(scheduled);
    if (keys.isEmpty()) {
      return;
    }
    new AccountBuckets(index, () -> accounts)
        .forEach(
            List.of(BucketKind.GENERAL_PURPOSE),
            bucket -> {
              if (ObjectLockConfiguration.isOn(bucket)) {
                check(index, bucket, new HashSet<>(keys), now);
              }
            });
    // Only now: after a failure the next check looks again.
    scheduled.removeAll(keys);
  }

  /** Warns once for each key, and takes it out of {@code open}. */
  private static void check(ObjectIndex index, Bucket bucket, Set<String> open, Instant now) {
    var after = Optional.of("");
    var version = Optional.<String>empty();
    while (after.isPresent() && !open.isEmpty()) {
      var query = new Objects.VersionQuery(bucket, "", "", after.get(), version, PAGE);
      var page = index.listVersions(query).toCompletableFuture().join();
      for (var each : page.versions()) {
        keyIfLocked(each, now).filter(open::remove).ifPresent(key -> warn(key, bucket, each));
      }
      after = page.next();
      version = page.nextVersionId();
    }
  }

  private static Optional<String> keyIfLocked(ListedVersion version, Instant now) {
    return version
        .object()
        .filter(object -> ObjectLock.of(object.headers()).isInForce(now))
        .flatMap(object -> object.encryption().kmsKeyArn());
  }

  private static void warn(String key, Bucket bucket, ListedVersion found) {
    LOG.warn(
        "the deletion of {} is scheduled, but locked objects in bucket {} are encrypted under it,"
            + " for example {} (version {}): once the key is deleted, nobody can read them."
            + " CancelKeyDeletion prevents that",
        key,
        bucket.name(),
        found.key(),
        found.versionId());
  }
}
