package coffer.node.cluster.health;

import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.status.Background;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.OverloadReport;
import coffer.node.storage.SuspectChunks;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The health of a store as one of its nodes sees it. No method but {@link #close} blocks. */
public interface NodeHealth extends AutoCloseable {
  /** Asks all nodes now; for those that take more than a moment, their last answers count. */
  CompletionStage<ClusterStatus> status();

  /** By the last answers of the nodes, which are seconds old; empty until all have been asked. */
  Optional<ClusterStatus> recent();

  /** Adds this node's overload to its reports from now on; the source must not block. */
  void watchOverload(Supplier<Optional<OverloadReport>> source);

  /** Whether this node can serve any bucket. */
  boolean ready();

  /** Number of copies that this node lacks, and that it has counted for nodes that are down. */
  long missingCopies();

  /** Number of different copies that were found damaged on this node since its start. */
  long damagedCopies();

  /** What this node does in the background. */
  Background background();

  /** Tells the pace of that work, after changing it if the question says so. */
  CompletionStage<NodePace.All> pace(Question.Pace asked);

  /** The memory of what reads have found. */
  SuspectChunks suspects();

  /** The search for unreadable objects. */
  StoreCheck check();

  @Override
  void close();
}
