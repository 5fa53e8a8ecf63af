package coffer.node.start;

import coffer.node.config.StartException;
import coffer.stage.Reason;

/** The explanation of a port that cannot be opened, with its remedy. */
final class ListenFailure {
  private ListenFailure() {}

  static StartException of(String host, int port, Throwable failed) {
    var root = failed;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    var message = Reason.of(root);
    return new StartException(
        "cannot listen on " + host + ":" + port + ": " + message + remedy(message));
  }

  private static String remedy(String message) {
    if (message.contains("already in use")) {
      return ": stop the process that uses it (ss -ltnp), or choose another port";
    }
    if (message.contains("Cannot assign")) {
      return ": choose an address of this machine (ip address)";
    }
    return message.contains("Permission denied")
        ? ": choose a port above 1023, or start the node with CAP_NET_BIND_SERVICE"
        : "";
  }
}
