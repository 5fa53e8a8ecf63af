package coffer.node.cluster.health;

import coffer.node.cluster.report.Reports;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * How a node comes by the reports of all nodes, and when it counts blobs: {@link MemberSurvey} in a
 * cluster, {@link StandaloneSurvey} if it is the only one. No method blocks.
 */
sealed interface HealthSurvey extends AutoCloseable permits MemberSurvey, StandaloneSurvey {
  void start();

  /**
   * Asks for new reports.
   *
   * @param waits whether to wait a moment for those that are late
   */
  CompletionStage<Reports> ask(boolean waits);

  /** The last reports, which are seconds old; empty until all nodes have been asked. */
  Optional<Reports> recent();

  /** Whether this node can serve any bucket. */
  boolean ready();

  /** Number of copies that this node lacks, and that it has counted for nodes that are down. */
  long missingCopies();

  /** Empty on a standalone node, whose keys are always current. */
  Optional<KeyFreshness> keys();

  /** Tells the other nodes not to count on this one, which is about to stop. */
  void announceStop();

  @Override
  void close();
}
