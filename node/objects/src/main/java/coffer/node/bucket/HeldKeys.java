package coffer.node.bucket;

import coffer.cache.Caches;
import coffer.kms.envelope.SealedKey;
import coffer.node.bucket.BucketState.HeldKey;
import coffer.node.bucket.BucketState.KeyUse;
import com.github.benmanes.caffeine.cache.Cache;
import java.time.Instant;
import java.util.Optional;

/**
 * The live bucket keys of one actor. All actors share one bound of bytes; a key that has had to
 * leave costs one additional key, nothing else.
 */
final class HeldKeys {
  private static final int HEAP_DIVISOR = 256;

  private static final Cache<Slot, HeldKey> ALL =
      Caches.<Slot, HeldKey>ofHeap(HEAP_DIVISOR, (slot, _) -> slot.use.bytes())
          .expireAfterWrite(BucketState.KEY_LIFE)
          .build();

  private record Slot(HeldKeys owner, KeyUse use) {}

  Optional<HeldKey> key(KeyUse use, Instant now) {
    return Optional.ofNullable(ALL.getIfPresent(new Slot(this, use)))
        .filter(held -> now.isBefore(held.until()));
  }

  /** Stores {@code key} unless there is a live one; the first wins. */
  void offer(KeyUse use, SealedKey key, Instant now) {
    if (key(use, now).isEmpty()) {
      ALL.put(new Slot(this, use), new HeldKey(key, now.plus(BucketState.KEY_LIFE)));
    }
  }
}
