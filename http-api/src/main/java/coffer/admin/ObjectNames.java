package coffer.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/**
 * Keeps the names of objects out of the answers that the policy for monitoring allows. The node
 * that a client has reached does this, since only that node knows the caller's permissions.
 */
final class ObjectNames {
  /** Whoever has this action can see the names of all tenants' objects anyway. */
  private static final String ACTION = "coffer:CheckStore";

  private static final String HIDDEN = "(hidden without " + ACTION + ")";

  /** The members that can name an object, at any depth, by the name of their operation. */
  private static final Map<String, List<String>> MEMBERS =
      Map.of("GetBucketReplicationStatus", List.of("lastRefusal", "lastOutage"));

  private ObjectNames() {}

  /** Returns the answer as a caller with these permissions may see it. */
  static byte[] redact(AdminRoute<?, ?> route, AdminApi.Permissions permissions, byte[] json) {
    var members = MEMBERS.get(route.name());
    if (members == null || permissions.denial(ACTION).isEmpty()) {
      return json;
    }
    var answer = AdminJson.output(json, ObjectNode.class);
    for (var member : members) {
      answer.findParents(member).forEach(parent -> ((ObjectNode) parent).put(member, HIDDEN));
    }
    return AdminJson.bytes(answer);
  }
}
