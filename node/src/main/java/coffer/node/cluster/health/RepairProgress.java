package coffer.node.cluster.health;

import coffer.kms.stage.Reason;
import coffer.node.cluster.status.ClusterStatusSource;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.storage.repair.Healing;
import java.time.Instant;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The progress of a node's repair, as its report to other nodes has it. */
public final class RepairProgress implements Supplier<ClusterStatusSource.Copies> {
  private static final Logger LOG = LoggerFactory.getLogger(RepairProgress.class);

  private final Healing healing;
  private final Members members;
  private volatile long unmoved = 1;

  public RepairProgress(Healing healing, Members members) {
    this.healing = healing;
    this.members = members;
  }

  /** Counts the blobs that other nodes still lack, while this node leaves. */
  public void countUnmoved() {
    if (members.self().state() == Member.State.LEAVING) {
      healing
          .unmoved()
          .thenAccept(left -> unmoved = left)
          .exceptionally(
              failed -> {
                LOG.warn("cannot count the blobs that have yet to move: {}", Reason.of(failed));
                return null;
              });
    }
  }

  @Override
  public ClusterStatusSource.Copies get() {
    var progress = healing.progress();
    return new ClusterStatusSource.Copies(
        progress.missing() + progress.lost(),
        progress.healed(),
        members.self().state() == Member.State.LEAVING ? unmoved : 0,
        progress.lastFullComparison().isPresent(),
        progress.scrubbed().map(Instant::toEpochMilli).orElse(0L));
  }
}
