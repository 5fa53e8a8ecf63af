package coffer.node.index.quota;

import coffer.node.index.database.BucketCounters;
import coffer.node.index.database.BucketOwners.Owned;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import java.util.HashMap;
import java.util.Map;

/**
 * The check of one batch of writes against the quotas. The counters show all earlier entries, since
 * only one is in flight at a time; this adds the batch's earlier writes. The quotas are those
 * stored before the batch: a write in the same entry as a new quota comes before it. For one
 * thread.
 */
final class QuotaCheck implements WriteLimits {
  private final GroupQuotas group;
  private final BucketCounters counters;
  private final Map<String, Quota> ofAccounts;
  private final Map<BucketId, QuotaUse> buckets = new HashMap<>();
  private final Map<String, QuotaUse> accounts = new HashMap<>();

  /** Read once: figures that were still growing must not pass for complete later in the batch. */
  private final boolean counted;

  QuotaCheck(GroupQuotas group, BucketCounters counters, Map<String, Quota> ofAccounts) {
    this.group = group;
    this.counters = counters;
    this.ofAccounts = ofAccounts;
    this.counted = counters.knowsUse();
  }

  @Override
  public void admit(IndexView before, RowChanges changes) {
    var found = UseChange.bucketOf(changes).flatMap(counters.owners()::find).filter(this::limits);
    if (found.isEmpty()) {
      return;
    }
    var bucket = found.get();
    var change = UseChange.of(before, changes);
    require(bucket, change.limited());
    buckets.put(bucket.id(), useOf(bucket).plus(change.total()));
    if (ofAccounts.containsKey(bucket.account())) {
      accounts.put(bucket.account(), useOf(bucket.account()).plus(change.total()));
    }
  }

  boolean limits(Owned bucket) {
    return bucket.quota().limits() || ofAccounts.containsKey(bucket.account());
  }

  /** Fails unless the bucket and its account have room. */
  void require(Owned bucket, QuotaUse added) {
    if (added.bytes() <= 0 && added.objects() <= 0) {
      return;
    }
    if (!counted) {
      throw new StoreException(
          Failure.UNAVAILABLE,
          "A quota applies to this bucket, and its use has not been counted yet. Try again.");
    }
    require(GroupQuotas.BUCKET, bucket.name(), bucket.quota(), useOf(bucket), added);
    var quota = ofAccounts.get(bucket.account());
    if (quota != null) {
      if (group.isDivided(bucket.account())) {
        // The quota was set while the account's first bucket here was being created.
        group.refused(GroupQuotas.ACCOUNT);
        throw DividedAccounts.refusal(bucket.account());
      }
      require(GroupQuotas.ACCOUNT, bucket.account(), quota, useOf(bucket.account()), added);
    }
  }

  private void require(String scope, String name, Quota quota, QuotaUse use, QuotaUse added) {
    try {
      quota.require(scope + " " + name, use, added);
    } catch (StoreException exceeded) {
      group.refused(scope);
      throw exceeded;
    }
  }

  private QuotaUse useOf(Owned bucket) {
    return buckets.computeIfAbsent(bucket.id(), counters::use);
  }

  private QuotaUse useOf(String account) {
    return accounts.computeIfAbsent(account, group::useEverywhere);
  }
}
