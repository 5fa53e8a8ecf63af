package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.admin.AdminReader;
import coffer.admin.AdminRequest;
import coffer.admin.AdminRoute;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.peer.Member;
import coffer.stage.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The way from the folder of a node that is stopped: the command forwards its calls as that node
 * would. It tries one node after another, so calls must be safe to repeat.
 */
final class PeerTransport implements AdminTransport {
  private final ClusterAccess access;

  /** The one that answered last comes first. */
  private final List<Member> others;

  PeerTransport(ClusterAccess access, List<Member> others) {
    this.access = access;
    this.others = new ArrayList<>(others);
  }

  @Override
  public AdminReader open(AdminRoute<?, ?> route, Map<String, String> query, byte[] body) {
    var caller = AdminSocket.caller(System.getProperty("user.name"), "coffer");
    var request = new AdminRequest(route.method(), route.path(), query, body, null, caller);
    var failure = "";
    for (int tried = 0; tried < others.size(); tried++) {
      try {
        return PeerForwarding.send(access.calls(), others.getFirst(), request);
      } catch (AdminException silent) {
        failure = Reason.of(silent);
        Collections.rotate(others, -1);
      }
    }
    throw AdminException.unreachable("no node of the cluster accepted the request: " + failure);
  }

  @Override
  public void close() {
    access.close();
  }
}
