package coffer.node.start;

import coffer.admin.AdminApi;
import coffer.audit.AuditTrail;
import coffer.http.KeyServiceGateway;
import coffer.http.Monitoring;
import coffer.http.admin.AdminAccess;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.admission.Admission;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.s3.access.UserPolicies;
import coffer.iam.operation.IamHosts;
import coffer.iam.operation.IamService;
import coffer.iam.operation.KeyImportHost;
import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.status.StoreProbes;
import coffer.node.object.dependents.KeyDependents;
import coffer.node.peer.route.WireJson;
import coffer.store.identity.ReplicatedIdentities;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The assembly of the protocols that need no objects: KMS, IAM, STS, admin API and monitoring. */
final class KeyProtocols {
  private KeyProtocols() {}

  static KeyServiceGateway.Dependencies assemble(NodeServices services, BooleanSupplier ready) {
    var store = services.store();
    var settings = store.settings();
    var keys = services.keys();
    var telemetry = services.telemetry();
    var health = services.health();

    var records = new AuditRecords(telemetry.audit(), store.clock(), settings.region());
    var admin =
        new AdminApi(
            settings.account(),
            store.role().adminNodes(),
            call -> records.recordAdminCall(call, settings.account()));
    var iam = iam(services, admin);
    var admission = new Admission(keys.directory()::known, settings.account(), System::nanoTime);
    admission.register(telemetry.metrics());
    var monitoring = settings.clients().monitoring();
    return new KeyServiceGateway.Dependencies(
        new ReplicatedIdentities(keys.configured(), iam, keys.uses()),
        admission,
        tickets(store, keys),
        keys.kms(),
        iam,
        telemetry.audit(),
        new AuditTrail(telemetry.auditLogs()::holders, settings.account()),
        telemetry.metrics(),
        store.clock(),
        settings.region(),
        ready,
        () -> health.status().thenApply(WireJson::text),
        new Monitoring(
            settings.endpoint().exposure().monitoring(monitoring),
            monitoring.readToken(),
            probe -> answer(probe, health, store.data().nodeId())),
        settings.clients().signOn(),
        settings.clients().strictness(),
        admin);
  }

  private static IamService iam(NodeServices services, AdminApi admin) {
    var store = services.store();
    var keys = services.keys();
    var keyImport =
        new KeyImportHost(
            store.settings().account(), id -> keys.configured().accessKey(id).isPresent());
    var hosts =
        services
            .s3()
            .map(
                s3 ->
                    new IamHosts(
                        keyImport,
                        s3.targets().operations(),
                        new KeyDependents(store.index().index(), keys.kms().forS3())))
            .orElseGet(() -> IamHosts.withoutS3(keyImport));
    return new IamService(
        store.index().keyRing(),
        keys.identities(),
        store.folder().rootKey(),
        policy -> UserPolicies.check(policy, AdminAccess.table(admin)),
        keys.random(),
        store.clock(),
        store.settings().region(),
        hosts);
  }

  /** The tickets follow the root key that all nodes have. */
  private static SessionTickets tickets(OpenedStore store, KeyServices keys) {
    var rootKey = store.folder().rootKey();
    Function<RootKey, byte[]> key =
        shared -> shared.derive("coffer/session-ticket/v1", RootKey.BYTES);
    var tickets =
        new SessionTickets(
            key.apply(rootKey.shared()), keys.random(), store.clock(), keys.revocations()::current);
    rootKey.onShared(shared -> tickets.rekey(key.apply(shared)));
    return tickets;
  }

  /** Load balancers ask often, so only the question about a stop causes calls to other nodes. */
  private static CompletionStage<Boolean> answer(
      Monitoring.Probe probe, NodeHealth health, String nodeId) {
    return switch (probe) {
      case READABLE ->
          CompletableFuture.completedStage(
              health.recent().filter(StoreProbes::readable).isPresent());
      case WRITABLE ->
          CompletableFuture.completedStage(
              health.recent().filter(StoreProbes::writable).isPresent());
      case NODE_MAY_STOP ->
          health.status().thenApply(status -> StoreProbes.mayStop(status, nodeId));
      case NODE_MAY_RESTART ->
          health.status().thenApply(status -> StoreProbes.mayRestart(status, nodeId));
    };
  }
}
