package coffer.http.auth.admission;

import coffer.cache.AccountShare;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The memory of the buckets with long configurations that requests are using. A request keeps its
 * bucket for as long as its client takes, and a configuration can have megabytes. The buckets of
 * each owner must fit into its {@link AccountShare} of a room. Thread-safe.
 */
public final class HeldBuckets {
  /** A shorter configuration is small beside what a connection holds. */
  private static final int LENGTH_MIN = 8 * 1024;

  private static final int HEAP_DIVISOR = 16;

  public static final HeldBuckets OF_NODE =
      new HeldBuckets(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);

  private record Held(Bucket bucket, int requests) {}

  private final long roomBytes;

  @GuardedBy("this")
  private final Map<Bucket, Held> held = new HashMap<>();

  @GuardedBy("this")
  private final Map<String, Long> bytesByOwner = new HashMap<>();

  @GuardedBy("this")
  private long bytes;

  public HeldBuckets(long roomBytes) {
    this.roomBytes = roomBytes;
  }

  /** The buckets of one request. */
  public final class Hold {
    @GuardedBy("this")
    private final List<Bucket> buckets = new ArrayList<>();

    @GuardedBy("this")
    private boolean released;

    /** Fails with SlowDown if the bucket is not held yet, and its owner has no room for it. */
    public synchronized void add(Bucket bucket) {
      if (!released && bucket.documentLength() >= LENGTH_MIN) {
        take(bucket);
        buckets.add(bucket);
      }
    }

    /** Returns the response, with whose end the hold is released. */
    public synchronized S3Response untilSent(S3Response response) {
      released = buckets.isEmpty();
      return released ? response : response.whenSent(this::release);
    }

    public synchronized void release() {
      released = true;
      buckets.forEach(HeldBuckets.this::giveBack);
      buckets.clear();
    }
  }

  public Hold hold() {
    return new Hold();
  }

  /** The equal bucket that is held, if there is one. A lookup may have made a copy of its own. */
  public Bucket shared(Bucket bucket) {
    if (bucket.documentLength() < LENGTH_MIN) {
      return bucket;
    }
    synchronized (this) {
      var known = held.get(bucket);
      return known == null ? bucket : known.bucket();
    }
  }

  /**
   * An owner's first bucket may exceed its share while the room is not full, so that each can be
   * served.
   */
  private synchronized void take(Bucket bucket) {
    if (!held.containsKey(bucket)) {
      long own = bytesByOwner.getOrDefault(bucket.account(), 0L);
      if (own == 0
          ? bytes >= roomBytes
          : own + bucket.bytes() > AccountShare.of(roomBytes, bytes - own)) {
        throw RateRefusal.ofBucket(
            bucket.name(), "Too many buckets with long configurations are in use at once.");
      }
      count(bucket.account(), bucket.bytes());
    }
    held.merge(
        bucket, new Held(bucket, 1), (known, _) -> new Held(known.bucket(), known.requests() + 1));
  }

  private synchronized void giveBack(Bucket bucket) {
    var left =
        held.computeIfPresent(
            bucket,
            (_, known) ->
                known.requests() == 1 ? null : new Held(known.bucket(), known.requests() - 1));
    if (left == null) {
      count(bucket.account(), -bucket.bytes());
    }
  }

  @GuardedBy("this")
  private void count(String owner, long more) {
    bytes += more;
    bytesByOwner.merge(owner, more, (own, _) -> own + more == 0 ? null : own + more);
  }
}
