package coffer.http;

import coffer.admin.AdminApi;
import coffer.admin.AdminNode;
import coffer.admin.AdminNodes;
import coffer.audit.Audit;
import coffer.audit.AuditTrail;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.admission.Admission;
import coffer.http.fakes.EmptyServices;
import coffer.http.fakes.FakeKeys;
import coffer.http.fakes.InMemorySessions;
import coffer.http.fakes.Samples;
import coffer.http.server.load.LoadControl;
import coffer.leniency.Strictness;
import coffer.metrics.Metrics;
import coffer.store.bucket.Buckets;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.job.Jobs;
import coffer.store.job.MemoryJobRows;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The parts of a gateway that tests choose. The root user has the key AKIDROOT, root-secret. */
record GatewayParts(
    List<ConfiguredIdentities.User> users,
    Buckets buckets,
    Objects objects,
    Uploads uploads,
    FakeKeys keys,
    Audit audit,
    Metrics metrics) {
  Gateway gateway(Gateway.Settings settings) {
    return gateway(
        settings,
        new Monitoring(
            Monitoring.OpenTo.EVERYBODY,
            Optional.empty(),
            _ -> CompletableFuture.completedFuture(true)));
  }

  Gateway gateway(Gateway.Settings settings, Monitoring monitoring) {
    var clock = Clock.fixed(Samples.NOW, ZoneOffset.UTC);
    var identities =
        new ConfiguredIdentities(
            List.of(
                new ConfiguredIdentities.Account(
                    Samples.ACCOUNT,
                    List.of(new ConfiguredIdentities.Credentials("AKIDROOT", "root-secret")),
                    users)));
    var random = new SecureRandom();
    return new Gateway(
        new Gateway.Dependencies(
            new KeyServiceGateway.Dependencies(
                identities,
                Admission.OPEN,
                new SessionTickets(new byte[32], random, clock),
                EmptyServices.kms(clock),
                EmptyServices.iam(clock),
                audit,
                new AuditTrail(Map::of, "000000000000"),
                metrics,
                clock,
                "us-east-1",
                () -> true,
                () -> CompletableFuture.completedFuture("{}"),
                monitoring,
                Optional.empty(),
                Strictness.LENIENT,
                new AdminApi(
                    Samples.ACCOUNT,
                    new AdminNodes.Standalone(new AdminNode("node", "zone", "", "")),
                    call -> {})),
            buckets,
            new InMemorySessions(),
            objects,
            uploads,
            EmptyServices.sites(),
            EmptyServices.replications(clock),
            keys,
            random,
            settings,
            EmptyServices.notifications(buckets, clock),
            EmptyServices.queues(),
            EmptyServices.points(),
            Optional.empty(),
            new LoadControl(new LoadControl.Resources(2, 1 << 29, 1024), Runnable::run),
            new Jobs(new MemoryJobRows())));
  }
}
