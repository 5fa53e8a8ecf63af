package coffer.node.cluster.status;

import coffer.node.index.erasure.Erasures;
import coffer.node.peer.Member;
import coffer.node.runtime.Count;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** What the status says about the erasure of deleted keys and rows. Pure functions. */
final class ErasureReport {
  private static final Duration DEADLINE = Duration.ofDays(1);
  private static final int NAMED_MAX = 5;

  private ErasureReport() {}

  static Stream<Condition> conditions(
      Erasures.Status erasure, List<ClusterStatus.Node> nodes, Instant now) {
    boolean overdue = now.isAfter(Instant.ofEpochMilli(erasure.requestedAt()).plus(DEADLINE));
    var pending = erasure.pending();
    var names = pending.stream().limit(NAMED_MAX).map(node -> described(node, nodes)).toList();
    return (overdue ? ConditionKind.ERASURE_OVERDUE : ConditionKind.ERASURE_PENDING)
        .of(
            pending.size(),
            "Deleted keys or rows may still be in the files of %s: %s%s."
                .formatted(
                    Count.of(pending.size(), "node"),
                    String.join(", ", names),
                    pending.size() > NAMED_MAX ? " and others" : ""));
  }

  private static String described(Erasures.Pending pending, List<ClusterStatus.Node> nodes) {
    var node =
        nodes.stream()
            .filter(
                each ->
                    each.id().equals(pending.node())
                        || each.id().equals(ClusterStatus.Node.STANDALONE))
            .findFirst();
    var name = node.map(found -> Member.label(found.zone(), found.id())).orElse(pending.node());
    if (node.filter(found -> !found.alive()).isPresent()) {
      return name + " (down)";
    }
    return pending.waitsFor().isEmpty() ? name : name + " (waits for " + pending.waitsFor() + ")";
  }

  static String text(Erasures.Status erasure) {
    return "  erasure of deleted keys: %s (last requested %s)\n"
        .formatted(
            erasure.done() ? "done" : "pending",
            Instant.ofEpochMilli(erasure.requestedAt()).truncatedTo(ChronoUnit.SECONDS));
  }
}
