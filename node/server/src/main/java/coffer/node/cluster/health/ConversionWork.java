package coffer.node.cluster.health;

import coffer.node.cluster.report.Activity;
import coffer.node.cluster.report.Activity.Kind;
import coffer.node.index.conversion.ConversionProgress;
import coffer.node.index.conversion.ConversionProgress.Stage;
import java.util.List;
import java.util.Optional;

/** What a node has yet to do to the data of earlier releases, by the progress of its replicas. */
final class ConversionWork {
  private ConversionWork() {}

  static Optional<Activity> encryption(List<ConversionProgress> replicas) {
    if (replicas.stream().noneMatch(replica -> replica.stage() == Stage.ENCRYPTING)) {
      return Optional.empty();
    }
    long seen = replicas.stream().mapToLong(ConversionProgress::seen).sum();
    long all = replicas.stream().mapToLong(ConversionProgress::estimated).sum();
    Integer percent = all == 0 ? null : (int) Math.min(99, 100.0 * seen / all);
    return Optional.of(new Activity(Kind.ROW_ENCRYPTION.label(), percent, null, null, null));
  }

  static Optional<Activity> erasure(List<ConversionProgress> replicas) {
    return replicas.stream().anyMatch(replica -> replica.stage() == Stage.ERASING)
        ? Optional.of(new Activity(Kind.PLAINTEXT_ERASURE.label(), null, null, null, null))
        : Optional.empty();
  }
}
