package coffer.node.storage.repair;

import coffer.node.peer.partition.Difference;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.placement.Partitions;
import coffer.node.runtime.Count;
import coffer.node.storage.repair.Comparison.Blob;
import coffer.node.storage.repair.Holders.Located;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work on what one comparison finds, a page at a time. A survey of all partitions copies the
 * blobs that have one copy left, and counts the others; these follow, from memory if they are few,
 * otherwise in a second walk. Nothing is saved: after a restart the digests show what is left.
 */
final class RepairPass {
  private static final Logger LOG = LoggerFactory.getLogger(RepairPass.class);
  static final int DEFERRED_MAX = 4096;

  private final Parts parts;
  private final Differences found;
  private final boolean routine;
  private final Predicate<Difference> needsNoWork;
  private final List<Located> deferred = new ArrayList<>();
  private long deferredCount;
  private long expected;
  private boolean surveyed;

  /** What lasts from one pass to the next. */
  record Parts(
      Comparison comparison,
      AppliedBlobs applied,
      MissingBlobs missing,
      Holders holders,
      Repairs repairs,
      Shortfall shortfall,
      Deletions deletions,
      InstantSource clock) {}

  /**
   * @param routine whether nothing is known to be missing
   */
  RepairPass(Parts parts, Differences found, boolean routine, Predicate<Difference> needsNoWork) {
    this.parts = parts;
    this.found = found;
    this.routine = routine;
    this.needsNoWork = needsNoWork;
  }

  /**
   * Counts what is missing, and deletes what is surplus. Blocks.
   *
   * @param outdated whether to give up, since another comparison is needed
   * @return false if it gave up
   */
  boolean survey(BooleanSupplier outdated) throws InterruptedException {
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      expected += parts.comparison().missing(found, partition);
    }
    if (!walk(outdated)) {
      return false;
    }
    parts.repairs().await();
    parts.shortfall().ahead(deferredCount);
    surveyed = true;
    return true;
  }

  /** Copies what the survey has left, and gives up as that does. Blocks. */
  boolean copyRest(BooleanSupplier outdated) throws InterruptedException {
    if (deferredCount > 0) {
      LOG.info("fetching {}", Count.of(deferredCount, "missing blob"));
    }
    if (deferredCount > DEFERRED_MAX) {
      deferred.clear();
      parts.shortfall().recount();
      return walk(outdated);
    }
    parts.repairs().copy(deferred);
    return true;
  }

  private boolean walk(BooleanSupplier outdated) throws InterruptedException {
    var missing = new ArrayList<Blob>();
    var surplus = new ArrayList<Blob>();
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      for (var difference : parts.comparison().in(found, partition, routine, needsNoWork)) {
        switch (difference.kind()) {
          case MISSING -> missing.add(Blob.of(difference));
          case SURPLUS -> surplus.add(Blob.of(difference));
          case UNNAMED, HARMLESS -> {}
        }
        if (missing.size() + surplus.size() == Holders.PAGE) {
          work(missing, surplus);
          if (outdated.getAsBoolean()) {
            return false;
          }
        }
      }
    }
    work(missing, surplus);
    return true;
  }

  /** Empties both pages. */
  private void work(List<Blob> missing, List<Blob> surplus) throws InterruptedException {
    // A write that was just committed is most likely still arriving, and is checked anyway.
    missing.removeIf(blob -> routine && isSettling(blob));
    if (!missing.isEmpty()) {
      fetch(parts.holders().locate(parts.missing().among(missing, blob -> true)));
    }
    if (!surveyed) {
      parts.deletions().deleteSurplus(surplus, parts.clock().instant());
    }
    missing.clear();
    surplus.clear();
  }

  private boolean isSettling(Blob blob) {
    parts.shortfall().stillLacks(blob.blobId());
    return parts.applied().contains(blob.blobId());
  }

  private void fetch(List<Located> page) throws InterruptedException {
    if (surveyed) {
      parts.repairs().copy(page);
      return;
    }
    if (expected >= 0 && !page.isEmpty()) {
      // Not before a blob has proved missing: the digests count writes in flight, too.
      parts.shortfall().ahead(Math.max(expected, page.size()));
      expected = -1;
    }
    var scarce = new ArrayList<Located>();
    for (var blob : page) {
      parts.shortfall().sized(blob.bytes());
      if (blob.holders().size() <= 1) {
        scarce.add(blob);
      } else if (++deferredCount <= DEFERRED_MAX) {
        deferred.add(blob);
      }
    }
    parts.repairs().copy(scarce);
  }
}
