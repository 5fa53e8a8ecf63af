package coffer.node.index.decision;

import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Locale;

/**
 * The number of buckets in one group, whose outlines each of its nodes keeps in memory. They may
 * take an eighth of the heap. The last quarter of that is for accounts with few buckets, so that
 * large ones do not keep the others from their first.
 *
 * @param ofAccount the most buckets of one account
 */
record BucketLimits(int ofAccount, long heapBytes) {
  /** AWS has the same default. */
  static final BucketLimits OF_NODE =
      new BucketLimits(
          Integer.getInteger("coffer.buckets-per-account", 10_000),
          Runtime.getRuntime().maxMemory());

  private static final int HEAP_DIVISOR = 8;
  private static final int OUTLINE_BYTES = 1024;
  private static final int FEW = 100;

  /** Fails with TooManyBuckets unless an account that has {@code own} may have one more. */
  void requireRoom(int own, int all) {
    if (own >= ofAccount) {
      throw new StoreException(
          Failure.TOO_MANY_BUCKETS,
          String.format(
              Locale.ROOT,
              "You have attempted to create more buckets than allowed: an account can have %,d."
                  + " The operator can raise that limit.",
              ofAccount));
    }
    long allMax = heapBytes / HEAP_DIVISOR / OUTLINE_BYTES;
    if (all >= (own < FEW ? allMax : allMax / 4 * 3)) {
      throw new StoreException(
          Failure.TOO_MANY_BUCKETS,
          "The memory for the buckets of all accounts is used up. Delete some, or ask the operator"
              + " for larger nodes.");
    }
  }
}
