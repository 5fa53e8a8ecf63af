package coffer.node.cluster.status;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Activity.Kind;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.peer.level.FeatureLevel;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether the files of a store still show what earlier releases kept in the clear: the values of
 * rows, log entries and checksums.
 *
 * @param done whether every node has just answered that its files show none of it
 * @param pending the ids of the other nodes
 */
public record Conversion(boolean done, List<String> pending) {
  private static final Set<String> WORK =
      Set.of(
          Kind.ROW_ENCRYPTION.label(),
          Kind.CHECKSUM_SEALING.label(),
          Kind.PLAINTEXT_ERASURE.label());

  static Conversion of(List<ClusterStatus.Node> nodes, @Nullable LevelStatus level) {
    // Below that level, the logs of all nodes are in the clear.
    boolean reached = level != null && level.cluster() >= FeatureLevel.SECRECY.number();
    var pending =
        nodes.stream()
            .filter(node -> !reached || !isConverted(node))
            .map(ClusterStatus.Node::id)
            .toList();
    return new Conversion(reached && pending.isEmpty(), pending);
  }

  /** A node without drives has sent no report. */
  private static boolean isConverted(ClusterStatus.Node node) {
    return !node.slow()
        && !node.drives().isEmpty()
        && node.activities().stream().map(Activity::work).noneMatch(WORK::contains);
  }
}
