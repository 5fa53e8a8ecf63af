package coffer.node.cluster.status;

import coffer.node.cluster.report.Reports;
import coffer.node.index.erasure.Erasures;
import coffer.node.peer.Member;
import coffer.node.runtime.Count;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** The conditions of the erasure of deleted keys and rows. Pure. */
final class ErasureConditions {
  private static final Duration DEADLINE = Duration.ofDays(1);

  private ErasureConditions() {}

  static Stream<HealthCondition> of(Erasures.Status erasure, Reports reports, Instant now) {
    boolean overdue = now.isAfter(Instant.ofEpochMilli(erasure.requestedAt()).plus(DEADLINE));
    var names = erasure.pending().stream().map(node -> described(node, reports)).toList();
    return (overdue ? ConditionKind.ERASURE_OVERDUE : ConditionKind.ERASURE_PENDING)
        .naming(
            names,
            "Deleted keys or rows may still be in the files of "
                + Count.of(names.size(), "node")
                + ": %s.");
  }

  private static String described(Erasures.Pending pending, Reports reports) {
    var node =
        reports
            .map()
            .member(pending.node())
            .or(() -> reports.map().member(ClusterStatus.Node.STANDALONE));
    var name = node.map(Member::label).orElse(pending.node());
    if (node.filter(found -> reports.isDown(found.nodeId())).isPresent()) {
      return name + " (down)";
    }
    return pending.waitsFor().isEmpty() ? name : name + " (waits for " + pending.waitsFor() + ")";
  }
}
