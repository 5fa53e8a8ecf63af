package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.http.admin.IamDelegation;
import coffer.node.admin.CredentialRoutes;
import coffer.node.admin.DropRoutes;
import coffer.node.admin.JobRoutes;
import coffer.node.admin.PauseRoutes;
import coffer.node.admin.StatusRoutes;
import coffer.node.admin.WorkerRoutes;
import coffer.node.admin.storage.CheckRoutes;
import coffer.node.admin.storage.ClockRoutes;
import coffer.node.admin.storage.DecommissionRoutes;
import coffer.node.admin.storage.DriveRoutes;
import coffer.node.admin.storage.IndexRoutes;
import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.admin.storage.PaceRoutes;
import coffer.node.admin.storage.QuarantineRoutes;
import coffer.node.admin.storage.StopRoutes;
import coffer.node.backup.service.KeyExports;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.object.Reencryptor;
import coffer.node.rekey.NodeSteps;
import coffer.node.rekey.RekeyRoutes;
import coffer.node.storage.drive.RemoteFolders;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import java.util.function.Supplier;

/** The wiring of the admin API's operations to the parts of a node. */
final class AdminOperations {
  private AdminOperations() {}

  static void addTo(AdminApi api, NodeGateway gateway, BackgroundTasks background) {
    var services = gateway.services();
    var store = services.store();
    IamDelegation.addTo(api, gateway.keyProtocols().iam());
    addAboutKeys(api, services, background);
    StatusRoutes.addTo(api, services.health()::status);
    WorkerRoutes.addTo(api, store.workers());
    PauseRoutes.addTo(api, services.events().pause());
    addAboutStorage(api, store, services.health());
    if (gateway.s3().isPresent()) {
      new DropRoutes(
              services.events().outboxes(), new Targets<>(store.index().keyRing(), Site.class))
          .addTo(api);
      gateway.s3().get().gateway().serveAdminApi();
      new JobRoutes(gateway.s3().get().stores().jobs(), store.time().dates()).addTo(api);
    }
  }

  private static void addAboutKeys(
      AdminApi api, NodeServices services, BackgroundTasks background) {
    var store = services.store();
    var index = store.index();
    CredentialRoutes.addTo(
        api, services.keys()::rotateRootCredentials, RekeyRoutes::allObeyKeyRing);
    KeyExports.addTo(
        api,
        store.data().path(),
        index.keyRing(),
        store.folder().rootKey().fingerprint(),
        store.workers());
    var objects =
        services
            .s3()
            .map(
                s3 ->
                    new NodeSteps.ObjectServices(
                        new Reencryptor(index.index(), s3.streams()),
                        s3.buckets(),
                        background.collectGarbage().orElseThrow()));
    new NodeRekey(store, services.keys(), NodeAuthority.addTo(api, store)).addTo(api, objects);
  }

  private static void addAboutStorage(AdminApi api, OpenedStore store, NodeHealth health) {
    Supplier<ClusterStatus> status = () -> health.status().toCompletableFuture().join();
    var settings = store.settings();
    var layouts = store.layouts();
    new DriveRoutes(
            store.drives(),
            settings.drives(),
            new RemoteFolders(settings.fileSystems().values()),
            status,
            layouts::objectionToDraining)
        .addTo(api);
    new LayoutRoutes(layouts::answer).addTo(api);
    new DecommissionRoutes(store.index(), status, layouts::objectionToLeaving).addTo(api);
    new IndexRoutes(store.index(), status).addTo(api);
    new StopRoutes(status).addTo(api);
    new CheckRoutes(health.check()).addTo(api);
    new PaceRoutes(health::pace).addTo(api);
    new QuarantineRoutes(store.quarantine()).addTo(api);
    new ClockRoutes(store.time()).addTo(api);
  }
}
