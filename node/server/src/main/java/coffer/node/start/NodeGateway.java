package coffer.node.start;

import coffer.http.KeyServiceGateway;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.node.cluster.health.HealthMetrics;
import coffer.node.peer.tls.EndpointTls;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Phase 5 of a start: the protocols over the services. No port is open for them yet.
 *
 * @param keyProtocols what KMS, IAM, STS, the admin API and the monitoring pages are served from
 * @param s3 empty for a standalone node without S3
 * @param tls of the port for clients; empty for plain HTTP
 * @param keyAge whether this node's copy of the keys is recent enough to be obeyed
 */
record NodeGateway(
    NodeServices services,
    KeyServiceGateway.Dependencies keyProtocols,
    Optional<RunningParts.S3> s3,
    Optional<EndpointTls> tls,
    NodeKeys keyAge,
    NodeDeclarations declarations) {

  static NodeGateway assemble(NodeServices services) {
    var store = services.store();
    var settings = store.settings();
    var health = services.health();
    var metrics = services.telemetry().metrics();
    var declarations = new NodeDeclarations(store);
    var keyAge = NodeKeys.of(store, health);
    // A node whose log has failed may still reach a leader.
    BooleanSupplier ready =
        () ->
            store.run().isReady()
                && declarations.inPlace()
                && store.index().writable()
                && health.ready()
                && !keyAge.expired();
    HealthMetrics.register(metrics, health, ready);

    var tls =
        store
            .role()
            .authority()
            .filter(_ -> settings.tls())
            .map(
                authority ->
                    new EndpointTls(
                        authority,
                        EndpointHosts.of(settings.domains(), settings.host()),
                        settings.clients().certificate()));
    NodeMetrics.registerKeys(metrics, store, tls);
    var keyProtocols = KeyProtocols.assemble(services, ready);
    var s3 = services.s3().map(of -> S3Protocol.assemble(services, of, keyProtocols));
    return new NodeGateway(services, keyProtocols, s3, tls, keyAge, declarations);
  }

  /** What answers clients. A member without S3 stores objects for the others, but serves none. */
  Function<S3Request, CompletionStage<S3Response>> handler() {
    return s3.isPresent() && services.store().settings().s3()
        ? s3.get().gateway()::handle
        : new KeyServiceGateway(keyProtocols)::handle;
  }

  /** Begins to apply the declarations, through the same operations as a client would. */
  void startDeclarations() {
    declarations.start(
        services.keys().accounts()::ids,
        host ->
            s3.map(of -> of.gateway().declarer(host))
                .orElseGet(() -> new KeyServiceGateway(keyProtocols).declarer(host)));
  }

  RunningParts parts() {
    var store = services.store();
    return new RunningParts(
        store.system(),
        store.index(),
        store.drives(),
        store.workers(),
        keyProtocols.admin(),
        services.keys().revocations(),
        services.events().outboxes(),
        declarations::apply,
        s3);
  }
}
