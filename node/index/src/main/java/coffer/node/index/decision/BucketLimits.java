package coffer.node.index.decision;

import coffer.cache.AccountShare;
import coffer.node.index.call.IndexCall;
import coffer.node.index.row.BucketOutlines;
import coffer.node.index.row.IndexView;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Buckets;
import java.util.Locale;

/**
 * The number of buckets in one group, whose outlines each of its nodes keeps in memory.
 *
 * @param ofAccount the most buckets of one account
 * @param ofAll the most of all accounts, of which each gets its {@link AccountShare}
 */
public record BucketLimits(int ofAccount, long ofAll) {

  public static final BucketLimits DEFAULT = ofHeap(Runtime.getRuntime().maxMemory());

  private static final int HEAP_DIVISOR = 8;
  private static final long OUTLINE_BYTES = 1024;

  /** An account alone can have the default, however small the heap is. */
  static BucketLimits ofHeap(long heapBytes) {
    return new BucketLimits(
        Buckets.PER_ACCOUNT_DEFAULT,
        Math.max(heapBytes / HEAP_DIVISOR / OUTLINE_BYTES, 2L * Buckets.PER_ACCOUNT_DEFAULT));
  }

  public BucketLimits withOfAccount(int buckets) {
    return new BucketLimits(buckets, ofAll);
  }

  /** How much of the quota these buckets take. */
  public AccountShare.Use use(BucketOutlines buckets) {
    return new AccountShare.Use(
        ofAll * OUTLINE_BYTES,
        buckets.count() * OUTLINE_BYTES,
        buckets.countOfLargestAccount() * OUTLINE_BYTES);
  }

  /** Fails with TooManyBuckets if the write would add a bucket beyond a limit. */
  public void check(IndexView view, IndexCall.Write write) {
    if (write instanceof IndexCall.CreateBucket(var bucket)
        && BucketDecisions.isNewHere(view, bucket)) {
      view.outlines().ifPresent(known -> requireRoom(known.count(bucket.account()), known.count()));
    }
  }

  /** Fails with TooManyBuckets unless an account that has {@code own} may have one more. */
  void requireRoom(int own, int all) {
    if (own >= ofAccount) {
      throw new StoreException(
          Failure.TOO_MANY_BUCKETS,
          String.format(
              Locale.ROOT,
              "You have attempted to create more buckets than allowed: an account can have %,d."
                  + " The operator can raise that limit with the setting buckets-per-account.",
              ofAccount));
    }
    long share = AccountShare.of(ofAll, all - own);
    if (own >= share) {
      throw new StoreException(
          Failure.TOO_MANY_BUCKETS,
          String.format(
              Locale.ROOT,
              "The account's quota of memory holds %,d buckets, which is half of what other"
                  + " accounts leave. Delete some, or ask the operator for larger nodes.",
              share));
    }
  }
}
