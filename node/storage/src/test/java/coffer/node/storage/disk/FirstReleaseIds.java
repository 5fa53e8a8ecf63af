package coffer.node.storage.disk;

import coffer.node.storage.BlobId;
import coffer.node.storage.BlobId.Lane;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.OptionalLong;

/** Ids as release 0.1.0 chose them. Repairs and restores still write such blobs. */
final class FirstReleaseIds {
  private FirstReleaseIds() {}

  /** Packed below 8 MiB, and otherwise with tables of its own. */
  static BlobId forLength(OptionalLong storedBytes) {
    var lane = storedBytes.orElse(Long.MAX_VALUE) < 8 << 20 ? Lane.PACKED : Lane.LARGE;
    return BlobId.create(lane, Clock.systemUTC(), new SecureRandom());
  }
}
