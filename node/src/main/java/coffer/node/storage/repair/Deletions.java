package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.Placement;
import coffer.node.runtime.Count;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.repair.Comparison.Blob;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of local blobs that belong on other nodes, once that is safe; until then it requests
 * further comparisons. Blocks.
 */
final class Deletions {
  private static final Logger LOG = LoggerFactory.getLogger(Deletions.class);

  private final LocalBlobs local;
  private final Members members;
  private final Confirmation confirmation;
  private final ComparisonSchedule schedule;
  private final AtomicLong deleted = new AtomicLong();

  Deletions(
      LocalBlobs local, Members members, Confirmation confirmation, ComparisonSchedule schedule) {
    this.local = local;
    this.members = members;
    this.confirmation = confirmation;
    this.schedule = schedule;
  }

  /** Deletes blobs that belong on other nodes, once these hold them and the members are settled. */
  void deleteSurplus(List<Blob> surplus, Instant now) {
    if (surplus.isEmpty() || members.self().state() == Member.State.LEAVING) {
      return;
    }
    var all = members.all();
    schedule.membersAre(all, now);
    if (!schedule.settled(now)) {
      schedule.onceSettled();
      return;
    }
    var elsewhere = surplus.stream().filter(blob -> belongsElsewhere(blob, all)).toList();
    var kept = confirmation.confirmed(elsewhere, all);
    if (kept.size() < surplus.size()) {
      schedule.soon();
    }
    if (!kept.isEmpty()) {
      local.delete(kept.stream().map(Blob::blobId).toList()).toCompletableFuture().join();
      deleted.addAndGet(kept.size());
      LOG.info("deleted {} that other nodes hold", Count.of(kept.size(), "blob"));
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

  /** Number of deletions since the start. */
  long count() {
    return deleted.get();
  }
}
