package coffer.node.repair;

import coffer.node.blob.disk.LocalBlobs;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.placement.Placement;
import coffer.node.quarantine.Quarantine;
import coffer.node.quarantine.References;
import coffer.node.repair.Comparison.Blob;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of local blobs that do not belong here, once that is safe; until then it requests
 * further comparisons. Blocks.
 */
final class Deletions {
  private static final Logger LOG = LoggerFactory.getLogger(Deletions.class);
  private static final Duration BEHIND_GRACE = Duration.ofSeconds(15);

  private final LocalBlobs local;
  private final Members members;
  private final Confirmation confirmation;
  private final Quarantine quarantine;
  private final Duration grace;
  private final UnreferencedBlobs unreferencedBlobs;
  private final ComparisonSchedule schedule;
  private final AtomicLong deleted = new AtomicLong();

  /**
   * @param grace how long an unreferenced blob may still be committed
   */
  Deletions(
      LocalBlobs local,
      Members members,
      Confirmation confirmation,
      Quarantine quarantine,
      Duration grace,
      ComparisonSchedule schedule) {
    this.local = local;
    this.members = members;
    this.confirmation = confirmation;
    this.quarantine = quarantine;
    this.grace = grace;
    this.unreferencedBlobs = new UnreferencedBlobs(grace);
    this.schedule = schedule;
  }

  /** A quarantine without a file. */
  static Quarantine quarantine(
      LocalBlobs local,
      BlobReferences index,
      Supplier<CompletionStage<Void>> barrier,
      InstantSource steady) {
    var references =
        new References(barrier, seen -> index.forEachBlob((scope, blob) -> seen.accept(blob)));
    return new Quarantine(local, references, steady);
  }

  /** Deletes blobs that belong on other nodes, once these hold them and the members are settled. */
  void deleteSurplus(List<Blob> surplus, Instant now) {
    if (surplus.isEmpty() || members.self().state() == Member.State.LEAVING) {
      return;
    }
    if (!schedule.settled(now)) {
      schedule.onceSettled();
      return;
    }
    var all = members.all();
    var elsewhere = surplus.stream().filter(blob -> belongsElsewhere(blob, all)).toList();
    var kept = confirmation.confirmed(elsewhere, all);
    if (kept.size() < surplus.size()) {
      schedule.again();
    }
    if (!kept.isEmpty()) {
      local.delete(kept.stream().map(Blob::blobId).toList()).toCompletableFuture().join();
      deleted.addAndGet(kept.size());
      LOG.info("deleted {} blobs that other nodes hold", kept.size());
    }
  }

  /**
   * The members may have changed since the comparison: this node must not confirm its own copy, nor
   * take it for confirmed because there is nobody to ask.
   */
  private boolean belongsElsewhere(Blob blob, List<Member> all) {
    var targets = Placement.targets(blob.scope(), blob.blobId(), all);
    return !targets.isEmpty()
        && targets.stream().noneMatch(target -> Placement.same(target, members.self()));
  }

  /**
   * Hands the blobs that no row refers to, and that no write can still commit, to the quarantine.
   *
   * @param held whether a backup or restore needs such blobs
   */
  void sweep(Comparison found, BooleanSupplier held, Instant now) {
    if (held.getAsBoolean()) {
      return;
    }
    var unknown = found.unknown();
    var leftBehind = unreferencedBlobs.leftBehind(unknown, local::isOpen, now);
    long blobs = (long) found.referred() + unknown.size();
    deleted.addAndGet(quarantine.sweep(unknown, leftBehind, blobs, held).size());
    if (unreferencedBlobs.waiting(leftBehind)) {
      schedule.by(now.plus(grace).plus(BEHIND_GRACE));
    }
  }

  /** Requests a comparison if the quarantine of some blobs is over. */
  void remind(BooleanSupplier held) {
    if (!held.getAsBoolean() && quarantine.isDue()) {
      schedule.within(BEHIND_GRACE);
    }
  }

  /** Number of deletions since the start. */
  long count() {
    return deleted.get();
  }
}
