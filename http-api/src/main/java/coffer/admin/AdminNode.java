package coffer.admin;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A node to which calls can go.
 *
 * @param id 32 hex digits
 * @param address host and port between nodes; empty for a standalone node
 * @param url of its S3 port; empty for a standalone node
 */
public record AdminNode(String id, String zone, String address, String url) {
  private static final int SHOWN_CHARS = 8;

  /** The name in the status, for example {@code zone1-az1/3fa85f64}. */
  public String name() {
    return zone + "/" + id.substring(0, Math.min(SHOWN_CHARS, id.length()));
  }

  /**
   * Finds a node by any word that Coffer prints for it: its id or at least its first 8 digits, with
   * or without the zone, its address or its URL.
   *
   * @throws AdminException unless exactly one node fits
   */
  public static AdminNode named(String word, List<AdminNode> nodes) {
    var fitting = nodes.stream().filter(node -> node.isNamed(word)).toList();
    if (fitting.size() > 1) {
      throw AdminException.invalid(word + " fits several nodes: " + list(fitting, AdminNode::id));
    }
    if (fitting.isEmpty()) {
      throw new AdminException(
          404,
          "NoSuchNode",
          "there is no node " + word + "; the nodes are " + list(nodes, AdminNode::name));
    }
    return fitting.getFirst();
  }

  private static String list(List<AdminNode> nodes, Function<AdminNode, String> shown) {
    return nodes.stream().map(shown).collect(Collectors.joining(", "));
  }

  private boolean isNamed(String word) {
    var digits = word.startsWith(zone + "/") ? word.substring(zone.length() + 1) : word;
    return id.equals(digits)
        // The status calls a standalone node so.
        || (digits.equals("self") && address.isEmpty() && url.isEmpty())
        || (digits.length() >= SHOWN_CHARS && id.startsWith(digits))
        || (!word.isEmpty() && (word.equals(address) || word.equals(url)));
  }
}
