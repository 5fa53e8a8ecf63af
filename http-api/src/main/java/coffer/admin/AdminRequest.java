package coffer.admin;

import coffer.store.text.PercentCoding;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request to the admin API, from whichever transport.
 *
 * @param path below {@link AdminRoute#PREFIX}
 * @param query decoded, without {@link AdminRoute#NODE}
 * @param node the word for the node that is to answer; null for the one that is asked
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AdminRequest(
    String method,
    String path,
    Map<String, String> query,
    byte[] body,
    @Nullable String node,
    AdminCaller caller) {

  /** Limit of the body, in bytes. */
  public static final int BODY_BYTES_MAX = 1 << 20;

  /**
   * Parses a request.
   *
   * @param target path and query, as they were sent
   * @throws AdminException if the target is malformed or outside the API
   */
  public static AdminRequest of(String method, String target, byte[] body, AdminCaller caller) {
    if (!target.startsWith(AdminRoute.PREFIX)) {
      throw AdminException.notSupported(
          "the paths of the admin API begin with " + AdminRoute.PREFIX);
    }
    var parts = target.substring(AdminRoute.PREFIX.length()).split("\\?", 2);
    var query = new HashMap<String, String>();
    for (var pair : (parts.length == 2 ? parts[1] : "").split("&", -1)) {
      var sides = pair.split("=", 2);
      var name = decoded(sides[0]);
      if (!pair.isEmpty() && query.put(name, sides.length == 2 ? decoded(sides[1]) : "") != null) {
        throw AdminException.invalid("the parameter " + name + " is given twice");
      }
    }
    var node = query.remove(AdminRoute.NODE);
    return new AdminRequest(method, parts[0], query, body, node, caller);
  }

  private static String decoded(String raw) {
    return PercentCoding.decode(raw, true)
        .orElseThrow(() -> AdminException.invalid("the query is not percent-encoded UTF-8"));
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
