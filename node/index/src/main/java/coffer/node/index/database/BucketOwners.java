package coffer.node.index.database;

import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.CorruptRowException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Quota;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The account and the quota of each bucket of a group, as of the applied rows. Any thread may read
 * them; {@link BucketCounters} keeps them current.
 */
public final class BucketOwners {
  /** A bucket, as far as quotas need it. */
  public record Owned(BucketId id, String name, String account, Quota quota) {}

  private final Map<BucketId, Owned> all = new ConcurrentHashMap<>();
  private final Map<BucketId, Owned> limited = new ConcurrentHashMap<>();
  private final Map<String, Set<BucketId>> byAccount = new ConcurrentHashMap<>();

  BucketOwners() {}

  public Optional<Owned> find(BucketId bucket) {
    return Optional.ofNullable(all.get(bucket));
  }

  /** The buckets that have a quota. */
  public Collection<Owned> limited() {
    return Collections.unmodifiableCollection(limited.values());
  }

  /** Whether any bucket has a quota. */
  public boolean anyLimited() {
    return !limited.isEmpty();
  }

  /** The accounts that have a bucket. */
  public Set<String> accounts() {
    return Collections.unmodifiableSet(byAccount.keySet());
  }

  /** The buckets of an account. */
  public Set<BucketId> of(String account) {
    return Collections.unmodifiableSet(byAccount.getOrDefault(account, Set.of()));
  }

  /** Returns the bucket unless its row is damaged. */
  Optional<Bucket> put(String name, byte[] row) {
    try {
      var bucket = BucketCodec.decode(name, row);
      var owned = new Owned(BucketId.of(bucket), name, bucket.account(), Quota.of(bucket));
      all.put(owned.id, owned);
      byAccount
          .computeIfAbsent(owned.account, first -> ConcurrentHashMap.newKeySet())
          .add(owned.id);
      if (owned.quota.limits()) {
        limited.put(owned.id, owned);
      } else {
        limited.remove(owned.id);
      }
      return Optional.of(bucket);
    } catch (CorruptRowException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
      // No request can read this row, so none can write to the bucket.
      return Optional.empty();
    }
  }

  void remove(BucketId bucket) {
    limited.remove(bucket);
    var owned = all.remove(bucket);
    if (owned != null) {
      byAccount.computeIfPresent(
          owned.account, (account, ids) -> ids.remove(bucket) && ids.isEmpty() ? null : ids);
    }
  }

  void clear() {
    all.clear();
    limited.clear();
    byAccount.clear();
  }
}
