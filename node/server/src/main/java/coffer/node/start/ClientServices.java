package coffer.node.start;

import coffer.http.Gateway;
import coffer.http.KeyServiceGateway;
import coffer.http.admin.IamDelegation;
import coffer.http.s3.access.LifecycleAccess;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.operation.event.Listeners;
import coffer.http.s3.operation.event.Notifications;
import coffer.http.server.ExchangeListener;
import coffer.http.server.HttpServer;
import coffer.kms.actor.KmsActor;
import coffer.kms.actor.KmsActorClient;
import coffer.kms.actor.OpenedKeys;
import coffer.kms.envelope.DataKeys;
import coffer.kms.rootkey.RootKey;
import coffer.metrics.Metrics;
import coffer.node.admin.CredentialRoutes;
import coffer.node.admin.EndpointRoutes;
import coffer.node.admin.JobRoutes;
import coffer.node.admin.PauseRoutes;
import coffer.node.admin.StatusRoutes;
import coffer.node.admin.WorkerRoutes;
import coffer.node.backup.service.KeyExports;
import coffer.node.bucket.ShardedBucketKeys;
import coffer.node.bucket.ShardedBuckets;
import coffer.node.cluster.health.BacklogMetrics;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.health.PaceMetrics;
import coffer.node.cluster.health.ServiceSources;
import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.status.ServiceFacts;
import coffer.node.config.DataFolder;
import coffer.node.config.EndpointSettings;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.Mirrors;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.erasure.Eraser;
import coffer.node.index.quota.QuotaMetrics;
import coffer.node.object.Reencryptor;
import coffer.node.object.StoredObjects;
import coffer.node.object.StoredStreams;
import coffer.node.object.StoredUploads;
import coffer.node.object.dependents.KeyDependents;
import coffer.node.object.dependents.PendingDeletions;
import coffer.node.object.filesystem.ServedFolders;
import coffer.node.object.hold.ReadHolds;
import coffer.node.object.lifecycle.GarbageCheck;
import coffer.node.object.lifecycle.Housekeeping;
import coffer.node.object.lifecycle.Recoding;
import coffer.node.peer.Member;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.BucketHome;
import coffer.node.peer.tls.OperatorCertificate;
import coffer.node.rekey.NodeSteps;
import coffer.node.rekey.RekeyRoutes;
import coffer.node.rekey.Runs;
import coffer.node.runtime.clock.Intervals;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.node.start.event.NodeReplication;
import coffer.node.start.event.NodeTargets;
import coffer.node.storage.BlobStore;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.quarantine.Sweep;
import coffer.node.upgrade.SealingWorker;
import coffer.stage.Reason;
import coffer.store.accesspoint.FileSystems;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.job.Jobs;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.Materializer;

/**
 * The services for clients: the S3 and KMS gateway with everything behind it, and the periodic
 * tasks.
 */
final class ClientServices {
  private static final Duration LOCKED_KEYS_INTERVAL = Duration.ofSeconds(5);

  /** After a start, requests come first. */
  private static final Duration SWEEP_DELAY_MAX = Duration.ofMinutes(10);

  private final NodeConfiguration settings;
  private final EndpointSettings endpoint;
  private final Duration cutOffLimit;

  /** The time that clients see, which in a lab may be ahead of the machine's. */
  private final Clock clock;

  private final Clock machineClock;
  private final NodeComponents base;
  private final Pacing pacing;

  private final BooleanSupplier ready;
  private final BiConsumer<String, AutoCloseable> stopWith;
  private final NodeDeclarations declarations;

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   */
  ClientServices(
      NodeConfiguration settings,
      Clock clock,
      NodeComponents base,
      Pacing pacing,
      BooleanSupplier ready,
      BiConsumer<String, AutoCloseable> stopWith) {
    this.settings = settings;
    this.endpoint = settings.endpoint();
    cutOffLimit = settings.cutOffLimit();
    this.clock = base.time().lead().over(clock);
    this.machineClock = clock;
    this.base = base;
    this.pacing = pacing;

    base.index().singleNodeZones().allow(settings.singleNodeZones());
    base.index().limitBucketsPerAccount(endpoint.bucketsPerAccount());
    this.declarations =
        new NodeDeclarations(settings.declarations(), base, settings.zone(), this::zones);
    this.ready = () -> ready.getAsBoolean() && declarations.inPlace();
    this.stopWith = stopWith;
  }

  NodeDeclarations declarations() {
    return declarations;
  }

  /** Builds the gateway and starts listening; returns the port. */
  int serve(
      DataFolder folder,
      RootKey rootKey,
      HostSecrets secrets,
      Credentials rootCredentials,
      Optional<Mirrors> mirrors,
      Drain drain) {
    settings.clients().certificate().ifPresent(this::watch);
    var quarantine = base.others().map(ClusterServices::quarantine).orElseGet(this::ownQuarantine);
    // Work that cannot record its progress would be repeated without end.
    boolean readOnly = base.index().isReadOnly();
    if (!readOnly) {
      startEraser(folder, mirrors);
    }
    var events = new NodeEvents(base, folder.path(), stopWith);
    var load = HttpServer.loadControl(base.system());
    var health = health(folder, quarantine, mirrors);

    var keys =
        new KeyServices(
            settings,
            endpoint.exposure(),
            clock,
            base,
            ready,
            health,
            stopWith,
            folder,
            rootKey,
            rootCredentials,
            next -> secrets.save(next, rootKey),
            cutOffLimit);
    var exposure =
        new SecretsReview(secrets, folder.path(), rootKey, base, keys::generatedRootCredentials);
    var digests = new OwnSettingDigests(settings, rootKey);
    health
        .services()
        .started(
            new ServiceSources.OfGateway(
                () ->
                    new ServiceFacts(
                        events.pause().isInForce(),
                        exposure.standing(),
                        NodeAuthority.health(base, machineClock),
                        events.backlogs()),
                () ->
                    load.overload()
                        .map(
                            now ->
                                new OverloadReport(
                                    now.cause().text(), now.waiting(), now.refused())),
                () -> digests.with(keys.generatedRootCredentials().orElse(rootCredentials))));
    keys.dependencies().metrics().timeWith(pacing.clients());
    PaceMetrics.register(keys.dependencies().metrics(), health, pacing);
    BacklogMetrics.register(keys.dependencies().metrics(), events::backlogs);
    base.layouts().register(keys.dependencies().metrics());
    var traffic = HttpServer.traffic(base.system());
    pacing.watchTraffic(() -> traffic.received() + traffic.sent());
    var admin = keys.dependencies().admin();
    IamDelegation.addTo(admin, keys.dependencies().iam());
    CredentialRoutes.addTo(admin, keys::rotateRootCredentials, RekeyRoutes::allObeyKeyRing);
    var authority = NodeAuthority.addTo(admin, settings, base, rootKey, mirrors);
    var rekey = new NodeRekey(settings, base, keys, rootKey, authority, quarantine);
    KeyExports.addTo(
        admin, folder.path(), base.index().keyRing(), rootKey.fingerprint(), base.workers());
    StatusRoutes.addTo(admin, health::status);
    WorkerRoutes.addTo(admin, base.workers());
    PauseRoutes.addTo(admin, events.pause());
    var trace = NodeTrace.addTo(admin, base, folder.nodeId());
    StorageRoutes.addTo(admin, settings, base, health, quarantine);
    var crashes = new CrashCounts(folder.path().resolve("crashes"), Clock.systemUTC());
    stopWith.accept("crash counts", crashes);
    if (!settings.s3() && base.others().isEmpty()) {
      health
          .services()
          .started(
              new ServiceSources.OfObjects(
                  SealingWorker.watch(base.index(), sealingWorkers()), Optional::empty));
      keys.addTo(base.workers().group(), crashes);
      rekey.serve(Optional.empty());
      var gateway = new KeyServiceGateway(keys.dependencies());
      declarations.start(folder.nodeId(), keys.accounts()::ids, gateway::declarer, stopWith);
      int port = keys.listen(gateway::handle, Optional.of(trace), drain);
      EndpointRoutes.addTo(admin, settings.withPort(port), keys.dependencies().ready());
      NodeAdmin.serve(admin, folder.path(), base, stopWith);
      return port;
    }
    var system = base.system();
    var index = base.index();
    var services = keys.dependencies();
    var metrics = services.metrics();
    var kms = services.kms();
    BucketMetrics.register(metrics, index.usages(), settings.zone(), settings.metricsBuckets());
    var quotas = index.index().quotas();
    QuotaMetrics.register(metrics, quotas::states, quotas::refusals, settings.metricsBuckets());
    load.register(metrics);
    var opened = new OpenedKeys();
    NodeMetrics.register(metrics, opened);
    var kmsActor =
        system.systemActorOf(
            KmsActor.create(kms.sealedKeys(), opened, keys.random(), clock),
            "kms",
            DispatcherSelector.defaultDispatcher());
    DataKeys dataKeys = new KmsActorClient(kmsActor, system, kms.sealedKeys(), opened, clock);
    BlobStore blobs = base.blobs();
    var traces = keys.traces();
    if (traces.isPresent()) {
      dataKeys = traces.get().traced(dataKeys);
      blobs = traces.get().traced(blobs);
    }
    var streams =
        new StoredStreams(
            dataKeys,
            new ShardedBucketKeys(base.buckets(), dataKeys, kms.sealedKeys(), clock),
            blobs,
            Materializer.matFromSystem(system),
            base.time().dates(),
            health.suspects(),
            () -> index.level().reached(FeatureLevel.SECRECY));
    var buckets =
        new ShardedBuckets(base.buckets(), index.index(), settings.zone(), this::severalZones);
    var objects =
        new StoredObjects(index.index(), streams, new Runs(index.keyRing())::anyUnfinished);
    var webhooks =
        NodeTargets.start(
            index,
            events.outboxes(),
            events.failures(),
            rootKey,
            services,
            events.tasks(),
            crashes,
            base.workers(),
            stopWith);
    services.iam().findKeyDependentsWith(new KeyDependents(index.index(), kms.forS3()));
    var listeners = new Listeners(buckets, events.feed(), clock);
    var replication =
        new NodeReplication(
            index, folder.nodeId(), events.outboxes(), events.failures(), base.time().dates());

    var principals = services.iam().directory().binding();
    var queues = events.queues();
    var notifications = new Notifications(List.of(queues.access(), webhooks), listeners);
    var jobRows = index.jobRows();
    var jobs = new Jobs(jobRows);
    var gateway =
        new Gateway(
            new Gateway.Dependencies(
                services,
                buckets,
                NodeSessions.start(base, keys.revocations(), clock),
                objects,
                new StoredUploads(index.index(), streams),
                new Targets<>(index.keyRing(), Site.class),
                replication.replications(),
                kms.forS3(),
                keys.random(),
                new Gateway.Settings(
                    this::zones,
                    settings.strictSessions(),
                    settings.newBucketsUnblocked().orElse(false),
                    settings.newBucketOwnership(),
                    settings.domains(),
                    settings.clients().kmsRequiresSigV4().orElse(true),
                    settings.clients().kmsPartsRequireDecrypt().orElse(true),
                    endpoint.regionAliases()),
                notifications,
                queues.queues().with(principals),
                new AccessPoints(index.keyRing(), principals),
                fileSystems(),
                load,
                jobs));
    gateway.register(metrics);
    gateway.serveAdminApi();
    new JobRoutes(jobs, base.time().dates()).addTo(admin);
    if (!readOnly) {
      NodeJobs.start(base, jobs, gateway, pacing, crashes, metrics, stopWith);
      replication.start(
          buckets,
          objects,
          gateway,
          keys.accounts()::ids,
          rootKey,
          Materializer.matFromSystem(system),
          metrics,
          events.tasks(),
          crashes,
          base.workers(),
          stopWith);
    }
    var housekeeping = base.workers().group();
    var collectGarbage =
        startHousekeeping(
            housekeeping,
            keys.accounts()::ids,
            events.pause()::isInForce,
            quarantine,
            streams.holds(),
            crashes,
            metrics);
    rekey.serve(
        Optional.of(
            new NodeSteps.ObjectServices(
                new Reencryptor(index.index(), streams), buckets, collectGarbage)));

    var sealsChecksums = SealingWorker.start(index, streams, pacing, crashes, sealingWorkers());
    var deletions = new PendingDeletions(index);
    housekeeping.every(LOCKED_KEYS_INTERVAL, "dependents of keys to be deleted", deletions::review);
    health.services().started(new ServiceSources.OfObjects(sealsChecksums, deletions::dependents));
    NodeQuotas.start(index, keys.accounts(), housekeeping);
    keys.addTo(housekeeping, crashes);
    var deliveries = new Deliveries(settings, base, buckets, objects, kms.forS3(), stopWith);
    if (readOnly) {
      housekeeping.interrupt();
    } else {
      deliveries.inventory(keys.accounts()::ids, crashes);
    }
    declarations.start(folder.nodeId(), keys.accounts()::ids, gateway::declarer, stopWith);
    LabAccess.offer(
        base,
        buckets,
        declarations,
        () -> new StoreContents(index, keys.revocations(), jobRows, events.outboxes()));
    // Other nodes of the cluster may have S3, and this one their objects.
    int port =
        keys.listen(
            settings.s3() ? gateway::handle : new KeyServiceGateway(services)::handle,
            Optional.of(ExchangeListener.both(trace, deliveries.logs(metrics, clock))),
            drain);
    housekeeping.every(
        Listeners.REVIEW_INTERVAL,
        "review of listeners",
        () -> listeners.review().toCompletableFuture().join());
    EndpointRoutes.addTo(admin, settings.withPort(port), services.ready());
    // They stop before the server, which waits for its answers to end.
    NodeAdmin.serve(admin, folder.path(), base, stopWith);
    stopWith.accept("listeners", listeners);
    stopWith.accept("long polls", queues.queues().polls());
    return port;
  }

  private void startEraser(DataFolder folder, Optional<Mirrors> mirrors) {
    var index = base.index();
    Eraser.Mirrors inMirrors = mirrors.isPresent() ? mirrors.get()::erase : _ -> {};
    stopWith.accept(
        "erasure",
        Eraser.start(
            index.erasures(),
            index.erasedGroups(),
            folder.path(),
            inMirrors,
            () -> index.level().reached(FeatureLevel.SECRECY),
            base.workers()));
  }

  private void watch(OperatorCertificate certificate) {
    var tasks = base.workers().group();
    tasks.every(
        OperatorCertificate.REFRESH_INTERVAL,
        "reloading the TLS certificate",
        () -> certificate.refresh(machineClock.instant()));
    stopWith.accept("watch of the TLS certificate", tasks);
  }

  private Workers sealingWorkers() {
    var sealing = base.workers().group();
    stopWith.accept("sealing of old checksums", sealing);
    return sealing;
  }

  private NodeHealth health(DataFolder folder, Quarantine quarantine, Optional<Mirrors> mirrors) {
    if (base.others().isPresent()) {
      return base.others().get().health();
    }
    mirrors.ifPresent(
        all -> base.blobs().minRedundancy().includeMirrors(() -> all.status().current().size()));
    var repair = base.repair().orElseThrow();
    var parts =
        new NodeHealth.Parts(
            folder.clusterId(),
            settings,
            base.index(),
            base.disk(),
            repair.copies(),
            base.blobs().shortWrites(),
            repair::healing,
            base.layouts()::status,
            quarantine,
            base.time(),
            pacing,
            base.workers());
    var health = new NodeHealth(parts, Optional.empty(), mirrors);
    health.start();
    stopWith.accept("health", health);
    return health;
  }

  private Quarantine ownQuarantine() {
    var kept =
        NodeQuarantine.start(settings, base.index(), base.disk(), machineClock, base.workers());
    stopWith.accept("quarantine", kept);
    return kept.quarantine();
  }

  private Set<String> zones() {
    return base.others()
        .map(others -> others.members().all().stream().map(Member::zone))
        .orElseGet(() -> Stream.of(settings.zone()))
        .collect(Collectors.toUnmodifiableSet());
  }

  private boolean severalZones() {
    return base.others().isPresent() && zones().size() > 1;
  }

  private Optional<FileSystems> fileSystems() {
    if (settings.fileSystems().isEmpty()) {
      return Optional.empty();
    }
    try {
      var folders =
          new ServedFolders(
              settings.account(),
              settings.fileSystems(),
              endpoint.encryptedFileSystems(),
              Materializer.matFromSystem(base.system()),
              clock);
      stopWith.accept("file systems", folders);
      return Optional.of(folders.served());
    } catch (IOException failed) {
      throw new StartException(Reason.of(failed));
    }
  }

  /** Returns what {@link Housekeeping#start} does. */
  private Runnable startHousekeeping(
      Workers housekeeping,
      Supplier<Set<String>> accounts,
      BooleanSupplier paused,
      Quarantine quarantine,
      ReadHolds reads,
      CrashCounts crashes,
      Metrics metrics) {
    var index = base.index().index();
    var access = new LifecycleAccess(settings.clients().strictness(), clock);
    BooleanSupplier held =
        () -> base.hold().inForce() || base.index().diverged() || base.index().isReadOnly();
    // A read-only store stops its housekeeping, but must still delete the blobs of refused writes.
    var discarding = base.workers().group();
    base.blobs().checkDiscards(GroupBlobLists.of(base.index()), discarding);
    stopWith.accept("discarding failed writes", discarding);
    var collectGarbage =
        Housekeeping.start(
            housekeeping,
            index,
            base.index()::directory,
            base.blobs(),
            base.disk(),
            accounts,
            bucket -> index.leads(BucketHome.group(bucket)) && access.permits(bucket),
            paused,
            held,
            new GarbageCheck(
                NodeHolds.start(reads, base, housekeeping, metrics),
                GroupBlobLists.own(base.index()),
                base.disk().violations()),
            base.others().isEmpty(),
            settings.lifecycle(),
            base.time(),
            Optional.of(base.index().keyRing()),
            crashes,
            metrics);
    Recoding.start(
        housekeeping,
        base.index(),
        base.blobs().rewrites(),
        held,
        pacing.throttle(Work.REPAIR),
        metrics);
    var grace = settings.lifecycle().garbageGrace();
    var delay = Collections.min(List.of(grace, SWEEP_DELAY_MAX));
    var sweep =
        base.others().isPresent()
            ? Sweep.inCluster(quarantine, grace, held)
            : Sweep.standalone(quarantine, delay, base.time().dates(), held);
    base.index().events().onReload(sweep::request);
    housekeeping.every(Intervals.seconds(2), "sweep", sweep::run);
    housekeeping
        .once(
            "review of configurations",
            () -> LegacyConfigurations.buckets(index, accounts.get(), crashes))
        .quietly()
        .wakeIn(Intervals.seconds(2));

    return collectGarbage;
  }
}
