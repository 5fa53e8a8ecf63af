package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.node.admin.storage.CheckRoutes;
import coffer.node.admin.storage.ClockRoutes;
import coffer.node.admin.storage.DecommissionRoutes;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.admin.storage.IndexRoutes;
import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.admin.storage.PaceRoutes;
import coffer.node.admin.storage.QuarantineRoutes;
import coffer.node.admin.storage.StopRoutes;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.NodeConfiguration;
import coffer.node.storage.drive.RemoteFolders;
import coffer.node.storage.quarantine.Quarantine;
import java.util.function.Supplier;

/** The wiring of the admin API's operations about nodes and their storage. */
final class StorageRoutes {
  private StorageRoutes() {}

  static void addTo(
      AdminApi api,
      NodeConfiguration settings,
      NodeComponents base,
      NodeHealth health,
      Quarantine quarantine) {
    Supplier<ClusterStatus> status = () -> health.status().toCompletableFuture().join();
    var layouts = base.layouts();
    new DriveRoutes(
            base.disk(),
            settings.drives(),
            new RemoteFolders(settings.fileSystems().values()),
            status,
            layouts::objectionToDraining)
        .addTo(api);
    new LayoutRoutes(layouts::answer).addTo(api);
    new DecommissionRoutes(base.index(), status, layouts::objectionToLeaving).addTo(api);
    new IndexRoutes(base.index(), status).addTo(api);
    new StopRoutes(status).addTo(api);
    new CheckRoutes(health.check()).addTo(api);
    new PaceRoutes(health::pace).addTo(api);
    new QuarantineRoutes(quarantine).addTo(api);
    new ClockRoutes(base.time()).addTo(api);
  }
}
