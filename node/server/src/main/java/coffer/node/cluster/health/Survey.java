package coffer.node.cluster.health;

import coffer.node.cluster.status.Reports;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * How a node comes by the reports of all nodes, and when it counts blobs: {@link PeerSurvey} in a
 * cluster, {@link SoleSurvey} if it is the only one. No method blocks.
 */
sealed interface Survey extends AutoCloseable permits PeerSurvey, SoleSurvey {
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

  /** Number of other nodes that are not down. */
  int reached();

  @Override
  void close();
}
