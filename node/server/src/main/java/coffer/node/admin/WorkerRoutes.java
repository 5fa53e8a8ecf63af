package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.worker.WorkerStatus;
import coffer.worker.Workers;
import java.util.List;

/** The operation of the admin API that lists a node's background workers. */
public final class WorkerRoutes {
  public static final AdminRoute<AdminRoute.None, Listing> LIST =
      AdminRoute.get("workers", "ListWorkers", AdminRoute.None.class, Listing.class);

  /**
   * The workers of one node.
   *
   * @param now by the node's clock, in ms since 1970
   */
  public record Listing(long now, List<WorkerStatus> workers) {}

  private WorkerRoutes() {}

  public static void addTo(AdminApi api, Workers workers) {
    api.add(LIST, (_, _) -> new Listing(System.currentTimeMillis(), workers.status()));
  }
}
