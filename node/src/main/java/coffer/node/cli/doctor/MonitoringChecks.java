package coffer.node.cli.doctor;

import coffer.kms.stage.Reason;
import coffer.node.config.NodeSettings;
import coffer.node.config.StartException;

/** The check of who can read a node's status and metrics. */
final class MonitoringChecks {
  private static final String SUBJECT = "monitoring";
  private static final String LOOPBACK = "localhost|127(\\.\\d+){3}|\\[?::1]?";

  private MonitoringChecks() {}

  static Finding of(NodeSettings settings) {
    var monitoring = settings.clients().monitoring();
    try {
      var _ = monitoring.readToken();
    } catch (StartException unusable) {
      return Finding.problem(SUBJECT, Reason.of(unusable));
    }
    if (monitoring.requireAuthentication()) {
      return Finding.ok(SUBJECT, "status and metrics require authentication");
    }
    var advice = "set monitoring.require-authentication = true";
    return settings.host().matches(LOOPBACK) && settings.clients().proxies().blocks().isEmpty()
        ? Finding.ok(SUBJECT, "before you expose the port, " + advice)
        : Finding.warning(
            SUBJECT,
            "whoever reaches the port can read status and metrics, with names of drives and"
                + " buckets: "
                + advice);
  }
}
