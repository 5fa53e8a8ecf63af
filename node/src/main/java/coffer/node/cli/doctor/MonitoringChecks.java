package coffer.node.cli.doctor;

import coffer.node.config.Exposure;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.stage.Reason;

/** The check of who can read a node's status and metrics. */
final class MonitoringChecks {
  private static final String SUBJECT = "monitoring";

  private MonitoringChecks() {}

  static Finding of(NodeConfiguration settings, Exposure exposure) {
    var monitoring = settings.clients().monitoring();
    try {
      var _ = monitoring.readToken();
    } catch (StartException unusable) {
      return Finding.problem(SUBJECT, Reason.of(unusable));
    }
    return switch (exposure.monitoring(monitoring)) {
      case NOBODY -> Finding.ok(SUBJECT, "status and metrics require authentication");
      case THIS_MACHINE ->
          Finding.ok(SUBJECT, "status and metrics require authentication from other machines");
      case EVERYBODY ->
          Finding.warning(
              SUBJECT,
              "whoever reaches the port can read status and metrics, with names of drives and"
                  + " buckets: remove monitoring.require-authentication = false");
    };
  }
}
