package coffer.node.admin;

import coffer.admin.AdminReader;
import coffer.admin.AdminRoute;
import java.util.Map;

/** A way from a client to a node's admin API. */
interface AdminTransport extends AutoCloseable {
  /**
   * Sends a request, and blocks until its answer begins.
   *
   * @throws AdminException if it is refused, or no node answers
   */
  AdminReader open(AdminRoute<?, ?> route, Map<String, String> query, byte[] body);

  @Override
  default void close() {}
}
