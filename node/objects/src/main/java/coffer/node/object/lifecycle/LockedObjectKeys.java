package coffer.node.object.lifecycle;

import coffer.kms.key.KeyHolds;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.placement.BucketHome;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import coffer.store.encryption.PartKeys;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds versions in compliance mode that need a KMS key. Object Lock keeps their data, but without
 * the key nobody could read it. A search lists the buckets with Object Lock of all accounts, up to
 * the first such version, and fails if any page cannot be read. Thread-safe; never blocks.
 */
public final class LockedObjectKeys implements KeyHolds {
  private static final int PAGE = 1000;

  /** A search goes on when its client gives up and asks again. */
  private static final int SEARCHES_MAX = 16;

  private final ObjectIndex index;
  private final Supplier<Optional<Instant>> trusted;
  private final Semaphore searches = new Semaphore(SEARCHES_MAX);

  /** By key, the version that the last search found. While that holds the key, none is needed. */
  private final Map<String, Version> lastFound = new ConcurrentHashMap<>();

  private record Version(Bucket bucket, String key, String id) {}

  /**
   * @param trusted the time by which retention ends; while it is empty, none does
   */
  public LockedObjectKeys(ObjectIndex index, Supplier<Optional<Instant>> trusted) {
    this.index = index;
    this.trusted = trusted;
  }

  @Override
  public CompletionStage<Optional<Hold>> find(Set<String> keyArns) {
    if (keyArns.isEmpty()) {
      return none();
    }
    return remembered(keyArns)
        .thenCompose(
            hold -> hold.isPresent() ? CompletableFuture.completedStage(hold) : search(keyArns));
  }

  private CompletionStage<Optional<Hold>> remembered(Set<String> keyArns) {
    return keyArns.stream()
        .flatMap(arn -> Stream.ofNullable(lastFound.get(arn)))
        .findFirst()
        .map(
            last ->
                index
                    .info(last.bucket(), last.key(), Optional.of(last.id()))
                    .thenApply(found -> found.flatMap(info -> hold(info, keyArns, trusted.get())))
                    // Its bucket may be gone. The search will tell.
                    .exceptionally(_ -> Optional.empty()))
        .orElseGet(LockedObjectKeys::none);
  }

  private CompletionStage<Optional<Hold>> search(Set<String> keyArns) {
    if (!searches.tryAcquire()) {
      throw new StoreException(Failure.UNAVAILABLE, "too many searches are running");
    }
    lastFound.keySet().removeAll(keyArns);
    return none()
        .thenCompose(_ -> inBucketsAfter("", keyArns))
        .whenComplete((_, _) -> searches.release());
  }

  private CompletionStage<Optional<Hold>> inBucketsAfter(String name, Set<String> keyArns) {
    return index
        .listBucketsCompletely(BucketKind.GENERAL_PURPOSE, Buckets.ANY_ACCOUNT, name, PAGE)
        .thenComposeAsync(
            page -> {
              var locking = page.stream().filter(ObjectLockConfiguration::isOn).toList();
              return orElse(
                  inBuckets(locking, keyArns),
                  () ->
                      page.size() < PAGE ? none() : inBucketsAfter(page.getLast().name(), keyArns));
            });
  }

  private CompletionStage<Optional<Hold>> inBuckets(List<Bucket> buckets, Set<String> keyArns) {
    var found = none();
    for (var bucket : buckets) {
      found =
          orElse(
              found,
              () ->
                  obeyKeyRing(bucket)
                      .thenCompose(_ -> inVersions(bucket, "", Optional.empty(), keyArns)));
    }
    return found;
  }

  /**
   * The leader of a group on chosen nodes may not know yet that the key is out of use. It could
   * then commit a version behind the search.
   */
  private CompletionStage<Void> obeyKeyRing(Bucket bucket) {
    return BucketHome.named(bucket)
        .map(index::obeyKeyRing)
        .orElseGet(() -> CompletableFuture.completedStage(null));
  }

  private CompletionStage<Optional<Hold>> inVersions(
      Bucket bucket, String afterKey, Optional<String> afterId, Set<String> keyArns) {
    return index
        .listVersions(new Objects.VersionQuery(bucket, "", "", afterKey, afterId, PAGE))
        .thenComposeAsync(
            page -> {
              var now = trusted.get();
              for (var version : page.versions()) {
                var hold = version.object().flatMap(info -> hold(info, keyArns, now));
                if (hold.isPresent()) {
                  lastFound.put(
                      hold.get().keyArn(), new Version(bucket, version.key(), version.versionId()));
                  return CompletableFuture.completedStage(hold);
                }
              }
              return page.next()
                  .map(key -> inVersions(bucket, key, page.nextVersionId(), keyArns))
                  .orElseGet(LockedObjectKeys::none);
            });
  }

  private static Optional<Hold> hold(ObjectInfo info, Set<String> keyArns, Optional<Instant> now) {
    return ObjectLock.of(info.headers())
        .complianceAfter(now)
        .flatMap(
            until ->
                Stream.concat(
                        info.encryption().kmsKeyArn().stream(),
                        PartKeys.of(info.headers()).stream())
                    .filter(keyArns::contains)
                    .findFirst()
                    .map(arn -> new Hold(arn, until)));
  }

  private static CompletionStage<Optional<Hold>> orElse(
      CompletionStage<Optional<Hold>> first, Supplier<CompletionStage<Optional<Hold>>> next) {
    return first.thenCompose(hold -> hold.isPresent() ? first : next.get());
  }

  private static CompletionStage<Optional<Hold>> none() {
    return CompletableFuture.completedStage(Optional.empty());
  }
}
