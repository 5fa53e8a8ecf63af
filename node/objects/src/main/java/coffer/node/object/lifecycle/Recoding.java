package coffer.node.object.lifecycle;

import coffer.metrics.Metrics;
import coffer.node.index.GroupRows;
import coffer.node.index.GroupRows.BlobRow;
import coffer.node.index.IndexNode;
import coffer.node.index.ObjectIndex;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.clock.Intervals;
import coffer.node.runtime.pace.Throttle;
import coffer.node.storage.store.BlobRewrites;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * The conversion of a group's small objects from copies to shards, on its leader. Repair cannot do
 * that, since their blobs need other ids. Objects of several parts stay: their download may outlast
 * the time for which the old blob is kept. Nothing is stored, and a new leader begins again.
 * Blocks.
 */
public final class Recoding {
  private static final Duration PAUSE_MIN = Intervals.seconds(30);

  /** The pause grows with the blobs that a pass has listed: to a day for 86 million. */
  private static final Duration PAUSE_PER_BLOB = Duration.ofMillis(1);

  private static final int AT_ONCE = 4;

  /** So many in a row end a pass, since their cause is hardly in their blobs. */
  private static final int FAILURES_MAX = 16;

  private record Parts(
      ObjectIndex index,
      BlobRewrites rewrites,
      BooleanSupplier held,
      Throttle throttle,
      LongAdder recoded) {}

  private final Parts parts;
  private final GroupRows rows;
  private final Scope scope;

  /** The digest of the uncoded blobs of each partition in which there was nothing to do. */
  private final Map<Integer, Digest> settled = new HashMap<>();

  private final Queue<Future<?>> running = new ArrayDeque<>();

  /** The ids of the buckets that keep copies. */
  private Set<String> keeping = Set.of();

  private int partition;
  private int failures;

  private Recoding(Parts parts, GroupRows rows) {
    this.parts = parts;
    this.rows = rows;
    scope = rows.scope();
  }

  /**
   * Adds a worker for each group.
   *
   * @param held whether garbage must stay, for a backup or restore
   */
  public static void start(
      Workers workers,
      IndexNode index,
      BlobRewrites rewrites,
      BooleanSupplier held,
      Throttle throttle,
      Metrics metrics) {
    var parts = new Parts(index.index(), rewrites, held, throttle, new LongAdder());
    metrics.counter(
        "coffer_recoded_objects_total",
        "Small objects that this node has converted from copies to shards.",
        parts.recoded::sum);
    for (var rows : GroupRows.of(index)) {
      workers
          .add("coding small objects of " + rows.group(), new Recoding(parts, rows)::pass)
          .wakeIn(PAUSE_MIN);
    }
  }

  private boolean mayGoOn() {
    return failures < FAILURES_MAX
        && parts.index.leads(rows.group())
        && !parts.held.getAsBoolean()
        && parts.rewrites.arePossible(scope);
  }

  /** Goes round the partitions from where the last pass ended, and returns the next pause. */
  private Duration pass() throws InterruptedException {
    failures = 0;
    if (!mayGoOn()) {
      return PAUSE_MIN;
    }
    var digests = rows.splitDigests();
    long listed = 0;
    readBuckets();
    for (int left = Partitions.COUNT; left > 0 && mayGoOn(); left--) {
      partition = (partition + 1) % Partitions.COUNT;
      var split = digests.get(partition);
      var uncoded = split.all().minus(split.codable());
      if (uncoded.count() > 0 && !uncoded.equals(settled.get(partition))) {
        Worker.recordPosition(Partitions.position(partition));
        listed += split.all().count();
        if (!convertPartition()) {
          settled.put(partition, uncoded);
        }
      }
    }
    awaitAllBut(0);
    return mayGoOn() ? PAUSE_MIN.plus(PAUSE_PER_BLOB.multipliedBy(listed)) : PAUSE_MIN;
  }

  private void readBuckets() {
    var found = new HashSet<String>();
    var pages = rows.buckets();
    for (var page = pages.next(); page.isPresent(); page = pages.next()) {
      page.get().stream()
          .flatMap(row -> row.bucket().stream())
          .filter(bucket -> bucket.configuration().keepsCopies())
          .forEach(bucket -> found.add(bucket.id()));
    }
    if (!found.containsAll(keeping)) {
      settled.clear();
    }
    keeping = found;
  }

  /** Returns whether there was anything to do. */
  private boolean convertPartition() throws InterruptedException {
    boolean any = false;
    var pages = rows.blobsIn(List.of(partition));
    for (var page = pages.next(); page.isPresent(); page = pages.next()) {
      parts.throttle.take(Throttle.STEP_BYTES_MIN);
      if (page.get().stream().anyMatch(this::isDue)) {
        // A pass may take days.
        readBuckets();
      }
      for (var blob : page.get()) {
        if (isDue(blob)) {
          any = true;
          parts.throttle.take(blob.storedBytes());
          awaitAllBut(AT_ONCE - 1);
          if (!mayGoOn()) {
            return true;
          }
          running.add(convert(blob));
        }
      }
    }
    return any;
  }

  private boolean isDue(BlobRow blob) {
    return BlobRewrites.suits(blob.blobId(), blob.storedBytes())
        && !keeping.contains(blob.bucketId())
        && rows.isSoleExtent(blob);
  }

  /** If the index gives no answer, the new blob stays: the row or the sweep takes it. */
  private Future<?> convert(BlobRow blob) {
    return parts
        .rewrites
        .rewrite(scope, blob.blobId(), blob.storedBytes())
        .thenCompose(
            coded ->
                parts
                    .index
                    .replaceBlob(rows.group(), blob, coded)
                    .thenAccept(taken -> replaced(coded, taken)))
        .toCompletableFuture();
  }

  private void replaced(String coded, boolean taken) {
    if (taken) {
      parts.recoded.increment();
    } else {
      parts.rewrites.discard(scope, coded);
    }
  }

  private void awaitAllBut(int count) throws InterruptedException {
    while (running.size() > count) {
      try {
        running.remove().get();
        failures = 0;
      } catch (ExecutionException failed) {
        failures++;
        Worker.recordFailure(failed);
      }
    }
  }
}
