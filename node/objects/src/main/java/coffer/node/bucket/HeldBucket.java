package coffer.node.bucket;

import coffer.store.bucket.Bucket;
import java.lang.ref.WeakReference;
import java.util.Optional;

/**
 * A bucket's configuration as actors and leases hold it. They do not keep a large one in memory:
 * that is left to the index's cache of lookups, which is bounded by bytes.
 */
sealed interface HeldBucket {
  static HeldBucket of(Bucket bucket) {
    return bucket.isLarge() ? new Large(new WeakReference<>(bucket)) : new Small(bucket);
  }

  /** Empty if it must be looked up again. */
  Optional<Bucket> get();

  /** An estimate of the memory that it keeps. */
  long bytes();

  record Small(Bucket bucket) implements HeldBucket {
    @Override
    public Optional<Bucket> get() {
      return Optional.of(bucket);
    }

    @Override
    public long bytes() {
      return bucket.bytes();
    }
  }

  record Large(WeakReference<Bucket> bucket) implements HeldBucket {
    @Override
    public Optional<Bucket> get() {
      return Optional.ofNullable(bucket.get());
    }

    @Override
    public long bytes() {
      return 0;
    }
  }
}
