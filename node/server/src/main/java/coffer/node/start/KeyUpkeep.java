package coffer.node.start;

import coffer.kms.service.KmsService;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.tls.EndpointTls;
import coffer.node.runtime.clock.CutOffTime;
import coffer.node.runtime.clock.Intervals;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The start of the periodic work on keys, identities and the certificate for clients. */
final class KeyUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(KeyUpkeep.class);

  /** Tests shorten this, so that they need not wait for the deletion of a key. */
  private static final Duration DEADLINES_INTERVAL =
      Duration.ofMillis(Long.getLong("coffer.key-deadlines.ms", 60_000));

  private static final Duration KEY_USES_INTERVAL = Duration.ofSeconds(30);
  private static final Duration CERTIFICATE_INTERVAL = Duration.ofHours(1);

  private KeyUpkeep() {}

  static void start(NodeGateway gateway, Workers workers) {
    var services = gateway.services();
    var keys = services.keys();
    var kms = keys.kms();
    gateway
        .keyAge()
        .cutOff()
        .ifPresent(time -> workers.every(CutOffTime.TICK, "contact with the region", time::tick));
    workers.every(
        DEADLINES_INTERVAL, "key rotation and deletion", deadlines(services.store(), kms));
    workers.every(
        KEY_USES_INTERVAL,
        "last use of access keys",
        () -> keys.uses().store().toCompletableFuture().join());
    workers.every(
        KEY_USES_INTERVAL,
        "last use of KMS keys",
        () -> kms.uses().store().toCompletableFuture().join());
    workers.every(
        Duration.ofMinutes(1),
        "count of anonymous calls",
        services.telemetry().audit()::countOmitted);
    gateway.tls().ifPresent(tls -> keepCertificate(tls, workers));
    workers
        .once("review of key policies", () -> reviewPolicies(kms, services.telemetry().crashes()))
        .quietly()
        .wakeIn(Intervals.seconds(2));
  }

  /** The leader of the region rotates and deletes what is due by the trusted time. */
  private static Workers.Task deadlines(OpenedStore store, KmsService kms) {
    var deadlines = kms.deadlines();
    var importExpiry = kms.importExpiry();
    return () -> {
      if (!store.index().index().leads(new Scope.Region().id())) {
        return;
      }
      var due = store.time().agreed();
      if (due.isPresent()) {
        deadlines.rotateDue(due.get()).toCompletableFuture().join();
        deadlines.deleteDue(due.get()).toCompletableFuture().join();
        importExpiry.deleteDue(due.get()).toCompletableFuture().join();
      }
    };
  }

  private static void keepCertificate(EndpointTls tls, Workers workers) {
    var renewal =
        workers.every(
            CERTIFICATE_INTERVAL, "renewal of the certificate for clients", () -> renewIfDue(tls));
    tls.onInvalidCertificate(() -> renewal.wakeIn(Duration.ofSeconds(1)));
  }

  private static void renewIfDue(EndpointTls tls) {
    if (tls.renewIfDue()) {
      LOG.info(
          "renewed the certificate for clients, valid until {}",
          tls.certificate().getNotAfter().toInstant());
    }
  }

  private static void reviewPolicies(KmsService kms, CrashCounts crashes) throws Exception {
    crashes
        .run("key policies", "the review", kms::invalidPolicies)
        .forEach((key, wrong) -> LegacyConfigurations.report("the policy of key " + key, wrong));
  }
}
