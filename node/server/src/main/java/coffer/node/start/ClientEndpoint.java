package coffer.node.start;

import coffer.http.ReadOnlyGate;
import coffer.http.RevocationGate;
import coffer.http.observe.accesslog.AccessLog;
import coffer.http.server.ExchangeListener;
import coffer.http.server.HttpServer;
import coffer.node.admin.AdminSocket;
import coffer.node.admin.EndpointRoutes;
import coffer.node.admin.PeerForwarding;
import coffer.node.config.AccessLogSettings;
import coffer.node.config.StartException;
import coffer.node.peer.tls.EndpointTls;
import coffer.stage.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Phase 7 of a start: the node opens its port for clients, and its sockets for commands. A
 * standalone node applies its declarations first, so that no client sees it without them.
 */
final class ClientEndpoint {
  private ClientEndpoint() {}

  static HttpServer.Bound open(NodeGateway gateway, BackgroundTasks background) {
    var services = gateway.services();
    var store = services.store();
    var stops = store.stops();
    var admin = gateway.keyProtocols().admin();
    AdminOperations.addTo(admin, gateway, background);
    var trace = NodeTrace.addTo(admin, store);
    gateway.startDeclarations();
    store.run().platform().observer().accept(gateway.parts());

    var port = listen(gateway, listener(services, trace));
    stops.addStep("HTTP", () -> store.run().drain().finish(port));
    EndpointRoutes.addTo(
        admin, store.settings().withPort(port.port()), gateway.keyProtocols().ready());

    // These end their streams before the port closes, which would wait for them.
    store.role().answer(List.of(PeerForwarding.responder(admin)));
    AdminSocket.listen(store.data().path(), admin, store.run().platform().ports())
        .ifPresent(socket -> stops.add("admin socket", socket));
    stops.add("admin API", admin);
    if (services.s3().isPresent()) {
      stops.add("listeners", services.s3().get().listeners());
      stops.add("long polls", services.events().queues().queues().polls());
    }
    NodeBackups.start(store, services.backupHold());
    return port;
  }

  /** All that hear of each request: the trace of the admin API, access logs and OpenTelemetry. */
  private static ExchangeListener listener(NodeServices services, NodeTrace trace) {
    ExchangeListener listener = trace;
    if (services.s3().isPresent()) {
      listener =
          ExchangeListener.both(
              listener, new Deliveries(services, services.s3().get()).startLogs());
    }
    var accessLog = services.store().settings().accessLog();
    if (accessLog.isPresent()) {
      listener = ExchangeListener.both(listener, openAccessLog(services, accessLog.get()));
    }
    var traces = services.telemetry().traces();
    return traces.isPresent() ? traces.get().listener(Optional.of(listener)) : listener;
  }

  private static AccessLog openAccessLog(NodeServices services, AccessLogSettings configured) {
    var store = services.store();
    try {
      boolean isDataFolder = configured.folder().equals(store.settings().data());
      var log =
          new AccessLog(configured.folder(), isDataFolder, configured.rotation(), store.clock());
      services
          .telemetry()
          .metrics()
          .counter(
              "coffer_access_log_lost_total",
              "Requests that are missing from the access log because its queue or the disk was"
                  + " full.",
              log::lost);
      return store.stops().add("access log", log);
    } catch (IOException failed) {
      throw new StartException("cannot open the access log: " + Reason.of(failed));
    }
  }

  private static HttpServer.Bound listen(NodeGateway gateway, ExchangeListener listener) {
    var store = gateway.services().store();
    var settings = store.settings();
    var metrics = gateway.services().telemetry().metrics();
    var handler = gateway.handler();
    var gate =
        new RevocationGate(
            store.index().isReadOnly() ? new ReadOnlyGate(handler, metrics)::handle : handler,
            gateway.keyAge(),
            metrics,
            store.system().executionContext());
    var where =
        new HttpServer.Settings(
            settings.host(),
            settings.port(),
            settings.domains(),
            gateway.tls().map(EndpointTls::context),
            settings.clients().proxies());
    try {
      var ports = store.run().platform().ports();
      return StartupFutures.on(
          ports
              .openToClients(store.system(), where, gate::handle, Optional.of(listener))
              .toCompletableFuture());
    } catch (RuntimeException failed) {
      throw ListenFailure.of(settings.host(), settings.port(), failed);
    }
  }
}
