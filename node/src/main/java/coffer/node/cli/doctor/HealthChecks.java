package coffer.node.cli.doctor;

import coffer.admin.AdminException;
import coffer.node.admin.AdminClient;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.peer.FolderSocket;
import java.nio.file.Path;
import java.util.List;

/** The health of the store, as the node that serves a data folder sees it. */
final class HealthChecks {
  private static final String SUBJECT = "health";

  /** The conditions that ask nothing of the operator. */
  private static final List<ConditionKind> HARMLESS =
      List.of(
          ConditionKind.BLOBS_MOVING,
          ConditionKind.BLOBS_QUARANTINED,
          ConditionKind.DRIVES_DRAINING,
          ConditionKind.DATA_FOLDER_RESTORED,
          ConditionKind.ERASURE_PENDING,
          ConditionKind.STRICT_MODE);

  private HealthChecks() {}

  static List<Finding> of(Path data) {
    if (!FolderSocket.BACKUP.isServed(data)) {
      return List.of(
          Finding.warning(SUBJECT, "unknown, because no node is running on this folder"));
    }
    try {
      return of(AdminClient.statusOf(data).conditions());
    } catch (AdminException silent) {
      return List.of(
          Finding.warning(
              SUBJECT, "unknown: the node is starting, or has stopped. Try coffer status"));
    }
  }

  static List<Finding> of(List<HealthCondition> conditions) {
    return conditions.isEmpty()
        ? List.of(Finding.ok(SUBJECT, "healthy"))
        : conditions.stream().map(HealthChecks::finding).toList();
  }

  private static Finding finding(HealthCondition condition) {
    var text = condition.name() + ": " + condition.summary() + " " + condition.next();
    return switch (condition.severity()) {
      case INFO ->
          HARMLESS.stream().anyMatch(kind -> kind.name().equals(condition.name()))
              ? Finding.ok(SUBJECT, text)
              : Finding.warning(SUBJECT, text);
      case UNKNOWN, WARNING -> Finding.warning(SUBJECT, text);
      case ERROR -> Finding.problem(SUBJECT, text);
    };
  }
}
