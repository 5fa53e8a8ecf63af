package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.node.cluster.status.ClusterStatus;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The operations of the admin API that tell the state of a store. */
public final class StatusRoutes {
  /** The document of {@code /-/status}. */
  public static final AdminRoute<AdminRoute.None, ClusterStatus> STATUS =
      AdminRoute.get("status", "GetStatus", AdminRoute.None.class, ClusterStatus.class);

  private StatusRoutes() {}

  public static void addTo(AdminApi api, Supplier<CompletionStage<ClusterStatus>> status) {
    api.add(STATUS, (_, _) -> status.get().toCompletableFuture().join());
  }
}
