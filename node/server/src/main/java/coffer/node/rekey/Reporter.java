package coffer.node.rekey;

import coffer.admin.AdminCall;
import coffer.admin.AdminException;
import java.util.function.Consumer;

/** Sends the lines of an answer, and ends the work when nobody waits for it any more. */
record Reporter(AdminCall call, Consumer<RekeyEvent> lines) {
  void send(RekeyEvent event) {
    lines.accept(event);
  }

  void requireOpen() {
    if (!call.isOpen()) {
      throw AdminException.unavailable("the client has left, or the node is stopping");
    }
  }
}
