package coffer.node.start;

import coffer.audit.AuditLog;
import coffer.http.server.Traffic;
import coffer.metrics.Metrics;
import coffer.node.config.StartException;
import coffer.node.start.trace.TraceSwitch;
import coffer.node.start.trace.Traces;
import coffer.stage.Reason;
import coffer.worker.CrashCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a node records about its own work.
 *
 * @param auditLogs those that the node can reach: its own, its mirrors' and other nodes'
 * @param traces empty unless a collector is configured
 * @param crashes counts the crashes during a piece of background work, so that it is given up
 */
record Telemetry(
    Metrics metrics,
    AuditLog audit,
    NodeAuditLogs auditLogs,
    Optional<Traces> traces,
    CrashCounts crashes) {

  static Telemetry start(OpenedStore store) {
    var metrics = new Metrics(store.pacing().clients());
    NodeMetrics.register(metrics, store);
    StorageMetrics.register(metrics, store);
    NodeMetrics.register(metrics, Traffic.of(store.system()));
    metrics.registerProcess();
    store.layouts().register(metrics);

    // The copies stop after the log itself, so that they get its last records.
    var auditLogs = startAuditCopies(store);
    var audit = openAudit(store, metrics);
    store
        .index()
        .events()
        .onRefusedRow(
            new RefusedRowReports(metrics, audit, store.clock(), store.settings().region()));
    var traces = startTraces(store, metrics);
    var crashes =
        new CrashCounts(store.data().path().resolve("crashes"), store.folder().wallClock());
    return new Telemetry(
        metrics, audit, auditLogs, traces, store.stops().add("crash counts", crashes));
  }

  private static NodeAuditLogs startAuditCopies(OpenedStore store) {
    var own = AuditFolder.shelf(store.data());
    var role = store.role();
    role.answer(AuditCalls.responders(own));
    var others =
        switch (role) {
          case StandaloneRole _ -> Optional.<AuditCalls>empty();
          case MemberRole member -> Optional.of(member.auditCalls());
        };
    Supplier<List<Path>> mirrors =
        () -> role.mirrors().map(all -> all.status().current()).orElse(List.of());
    var logs = new NodeAuditLogs(store.data().nodeId(), own, mirrors, others, store.clock());
    store.stops().add("copies of audit logs", logs);
    if (!store.index().isReadOnly()) {
      logs.startCopying(store.workers());
    }
    return logs;
  }

  private static AuditLog openAudit(OpenedStore store, Metrics metrics) {
    try {
      var log =
          AuditFolder.open(
              store.data(), store.folder().rootKey(), store.settings().audit(), store.clock());
      metrics.counter(
          "coffer_audit_lost_total", "Audit records that could not be written.", log::lost);
      return store.stops().add("audit log", log);
    } catch (IOException failed) {
      throw new StartException("cannot open the audit log: " + Reason.of(failed));
    }
  }

  private static Optional<Traces> startTraces(OpenedStore store, Metrics metrics) {
    if (!TraceSwitch.isOn(System.getenv())) {
      return Optional.empty();
    }
    var traces = Traces.start(store.data().nodeId(), store.settings().zone());
    metrics.counter(
        "coffer_spans_lost_total", "Spans that did not reach the collector.", traces::lost);
    return Optional.of(store.stops().add("traces", traces));
  }
}
