package coffer.node.object.hold;

import coffer.store.Failure;
import coffer.store.StoreException;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * The blobs that reads on this node still need. Holds are kept only in memory, since no read
 * outlives its node. Safe for use by several threads; no method blocks.
 *
 * <p>A read of an object that still exists may take any time. {@link #LIMIT} counts from the moment
 * at which garbage collection first asks for one of its blobs. The read is then ended before the
 * blob is released, so that it never finds the blob missing and reports it as lost.
 */
public final class ReadHolds {
  /** The pause between two calls of {@link #review}. */
  public static final Duration REVIEW_INTERVAL = Duration.ofSeconds(30);

  /** How long a read may keep a blob from being deleted. */
  static final Duration LIMIT = Duration.ofHours(24);

  /** A source that has not been run after this time is given up, since its client has left. */
  static final Duration START_MAX = Duration.ofMinutes(5);

  private final LongSupplier nanoTime;
  private final Set<Hold> holds = ConcurrentHashMap.newKeySet();
  private final Map<String, Use> uses = new ConcurrentHashMap<>();

  /** The number of holds on a blob, and the time at which it was first spared for them. */
  private record Use(int holds, OptionalLong sparedAt) {
    static final Use FIRST = new Use(1, OptionalLong.empty());

    /** Returns null when no hold is left, which removes the entry from its map. */
    @Nullable Use plus(int more) {
      return holds + more == 0 ? null : new Use(holds + more, sparedAt);
    }

    Use spared(long now) {
      return sparedAt.isPresent() ? this : new Use(holds, OptionalLong.of(now));
    }

    boolean isOverdue(long now) {
      return now - sparedAt.orElse(now) >= LIMIT.toNanos();
    }
  }

  /**
   * @param nanoTime a monotonic clock
   */
  public ReadHolds(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Holds the blobs until the result is closed.
   *
   * @param onExpiry must stop further reads, and must not block
   */
  public Hold hold(List<String> blobIds, Consumer<StoreException> onExpiry) {
    var hold = open(blobIds);
    hold.start(onExpiry);
    return hold;
  }

  /** Holds the blobs for a source that has yet to be given to {@link Hold#during}. */
  public Hold open(List<String> blobIds) {
    var hold = new Hold();
    hold.add(blobIds);
    holds.add(hold);
    return hold;
  }

  /** Returns those of the blobs that must not be deleted yet, and starts their time limit. */
  public Set<String> spare(List<String> garbage) {
    long now = nanoTime.getAsLong();
    var spared = new HashSet<String>();
    for (var id : garbage) {
      if (uses.computeIfPresent(id, (_, use) -> use.spared(now)) != null) {
        spared.add(id);
      }
    }
    return spared;
  }

  /** The number of blobs that would have been deleted but for reads on this node. */
  public long spared() {
    return uses.values().stream().filter(use -> use.sparedAt().isPresent()).count();
  }

  /**
   * Ends the reads that have reached a limit. Their blobs are released by the next review, when the
   * chunks that they had asked for have arrived.
   */
  public void review() {
    long now = nanoTime.getAsLong();
    for (var hold : holds) {
      if (hold.hasExpired()) {
        hold.release();
      } else if (!hold.started && now - hold.createdAt >= START_MAX.toNanos()) {
        hold.expire("The transfer of the object did not start in time.");
      } else if (hold.isOverdue(now)) {
        hold.expire(
            "The object was replaced or deleted more than %d hours ago, while it was being read."
                .formatted(LIMIT.toHours()));
      }
    }
  }

  /** The hold of one read on its blobs. */
  public final class Hold implements AutoCloseable {
    @GuardedBy("this")
    private final List<String> blobIds = new ArrayList<>();

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final long createdAt = nanoTime.getAsLong();
    private final CompletableFuture<StoreException> expiry = new CompletableFuture<>();
    private volatile boolean started;

    private Hold() {}

    /** Holds further blobs, unless the hold has been released. */
    public synchronized void add(List<String> more) {
      if (!released.isDone()) {
        more.forEach(id -> uses.merge(id, Use.FIRST, (use, _) -> use.plus(1)));
        blobIds.addAll(more);
      }
    }

    /** Ties the hold to a source, which fails if the hold expires. */
    public <T> Source<T, NotUsed> during(Source<T, NotUsed> source) {
      return source.via(new HoldStage<>(this));
    }

    public CompletableFuture<Void> released() {
      return released.copy();
    }

    /** Notes that the read is running. The listener is called at once if it is too late. */
    void start(Consumer<StoreException> onExpiry) {
      started = true;
      expiry.thenAccept(onExpiry);
    }

    boolean hasExpired() {
      return expiry.isDone();
    }

    private synchronized boolean isOverdue(long now) {
      return blobIds.stream().anyMatch(id -> uses.getOrDefault(id, Use.FIRST).isOverdue(now));
    }

    private void expire(String why) {
      expiry.complete(new StoreException(Failure.UNAVAILABLE, why));
    }

    private synchronized void release() {
      if (holds.remove(this)) {
        released.complete(null);
        blobIds.forEach(id -> uses.computeIfPresent(id, (_, use) -> use.plus(-1)));
      }
    }

    /** Releases the blobs. Those of an expired hold are left to the next review. */
    @Override
    public void close() {
      if (!hasExpired()) {
        release();
      }
    }
  }
}
