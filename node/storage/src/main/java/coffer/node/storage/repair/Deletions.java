package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Slot;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.Intervals;
import coffer.node.storage.Invariant;
import coffer.node.storage.repair.Confirmation.Evidence;
import coffer.stage.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of pieces that this node should not hold, once that is safe. It has a thread of its
 * own, so that it follows a conversion or a move that takes days, instead of waiting for its end.
 */
final class Deletions {
  private static final Logger LOG = LoggerFactory.getLogger(Deletions.class);
  private static final Duration PAUSE_MIN = Intervals.seconds(2);
  private static final Backoff PAUSES = new Backoff(PAUSE_MIN, Intervals.seconds(60));

  /** The factor between the duration of a round of deletions and the least pause after it. */
  private static final int REST = 2;

  private static final int REST_IN_VAIN = 20;
  private static final Duration REST_IN_VAIN_MAX = Duration.ofMinutes(10);

  private final Healing.Parts node;
  private final Confirmation confirmation;
  private final RepairHandler own;
  private final ComparisonSchedule schedule;
  private final InstantSource clock;

  /** The partitions that have surplus pieces. */
  private final NavigableSet<Integer> partitions = new ConcurrentSkipListSet<>();

  private final AtomicLong deleted = new AtomicLong();
  private final AtomicBoolean hopeful = new AtomicBoolean();
  private Duration pause = PAUSE_MIN;
  private Instant earliest = Instant.MIN;
  private Instant next = Instant.MIN;

  Deletions(
      Healing.Parts node,
      Confirmation confirmation,
      RepairHandler own,
      ComparisonSchedule schedule,
      InstantSource clock) {
    this.node = node;
    this.confirmation = confirmation;
    this.own = own;
    this.schedule = schedule;
    this.clock = clock;
  }

  /** Notes that a partition has surplus pieces; from any thread. */
  void noticed(int partition) {
    partitions.add(partition);
  }

  /**
   * Shortens the pause before the next round, because more blobs may have their wanted pieces by
   * now. Any thread may call it.
   */
  void soon() {
    hopeful.set(true);
  }

  /** Looks at all surplus pieces, if it is time to. Blocks. */
  void run() throws InterruptedException {
    var begun = clock.instant();
    var share = Share.of(node.view());
    if (partitions.isEmpty()
        || node.local().violations().contains(Invariant.SURPLUS_IS_REPLACED)
        || begun.isBefore(hopeful.get() ? earliest : next)
        || !mayDelete(share)
        || !node.list().complete()
        || !node.local().catalogue().complete()) {
      return;
    }
    hopeful.set(false);
    long before = count();
    try {
      walk(Differences.of(node.list(), node.local().catalogue(), share), share);
    } finally {
      long more = count() - before;
      if (more > 0) {
        LOG.info("deleted {} whose blobs are in place", Count.of(more, "surplus piece"));
      }
      rest(begun, more > 0);
    }
  }

  private void rest(Instant begun, boolean progressed) {
    var now = clock.instant();
    var took = Duration.between(begun, now);
    pause = progressed ? PAUSE_MIN : PAUSES.after(pause);
    var inVain = Collections.min(List.of(took.multipliedBy(REST_IN_VAIN), REST_IN_VAIN_MAX));
    earliest = now.plus(Collections.max(List.of(PAUSE_MIN, took.multipliedBy(REST))));
    next =
        progressed
            ? earliest
            : Collections.max(List.of(earliest, now.plus(pause), now.plus(inVain)));
  }

  /**
   * Whether this node may delete surplus pieces now. The map and the drives must have settled. A
   * leaving node deletes nothing, because it serves its pieces until it is removed. Nor does a node
   * that is marked out, because it will get its slots back and need the pieces again.
   */
  private boolean mayDelete(Share share) {
    var now = clock.instant();
    schedule.mapIs(node.view().map(), now);
    return schedule.settled(share.map(), now)
        && share.node().state() != Member.State.LEAVING
        && !share.map().out().contains(share.node().nodeId());
  }

  private void walk(Differences found, Share share) throws InterruptedException {
    var page = new ArrayList<BlobPieces>();
    for (int partition : List.copyOf(partitions)) {
      for (var blob : surplus(found, partition, share)) {
        page.add(blob);
        if (page.size() == RepairSources.PAGE && !delete(page, share)) {
          return;
        }
      }
    }
    delete(page, share);
  }

  /**
   * Returns the surplus pieces of a partition. The partition stays noted for the next round, unless
   * it has none and the map and the drives are still settled.
   */
  private List<BlobPieces> surplus(Differences found, int partition, Share share) {
    partitions.remove(partition);
    boolean clean = false;
    try {
      var surplus = BlobPieces.of(found.in(partition), Difference.Kind.SURPLUS);
      clean = surplus.isEmpty() && mayDelete(share);
      return surplus;
    } finally {
      if (!clean) {
        partitions.add(partition);
      }
    }
  }

  /** Deletes what may go, and empties the page; false if the round is out of date. */
  private boolean delete(List<BlobPieces> page, Share share) throws InterruptedException {
    var blobs = page.stream().filter(blob -> !node.local().isOpen(blob.blobId())).toList();
    page.clear();
    own.withdrawing(
        blobs.stream().flatMap(blob -> blob.texts().stream()).toList(),
        () -> {
          var going =
              confirmation.of(blobs, share.map(), Evidence::mayGo).stream()
                  .flatMap(blob -> going(blob, share))
                  .toList();
          if (!going.isEmpty() && mayDelete(share)) {
            node.local().delete(going).toCompletableFuture().join();
            going.forEach(node.copies()::forget);
            deleted.addAndGet(going.size());
          }
        });
    return mayDelete(share);
  }

  private Stream<String> going(Evidence blob, Share share) {
    var going = blob.surplus().stream().filter(blob::mayGo).toList();
    for (var piece : going) {
      var objection =
          SurplusCheck.objection(
              new Slot(piece, share.node().nodeId()),
              own.isWithdrawn(piece),
              share.map().slots(blob.found().blob().scope(), piece.blobId()),
              blob.confirmed());
      if (objection.isPresent()) {
        throw node.local()
            .violations()
            .report(
                Invariant.SURPLUS_IS_REPLACED,
                "piece " + piece.text() + " would be deleted, but " + objection.get());
      }
    }
    return going.stream().map(PieceId::text);
  }

  /** Number of deletions since the start. */
  long count() {
    return deleted.get();
  }
}
