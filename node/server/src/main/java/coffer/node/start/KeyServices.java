package coffer.node.start;

import coffer.audit.AuditLog;
import coffer.audit.AuditTrail;
import coffer.http.Gateway;
import coffer.http.KeyServiceGateway;
import coffer.http.Monitoring;
import coffer.http.ReadOnlyGate;
import coffer.http.RevocationGate;
import coffer.http.admin.AdminAccess;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.admission.Admission;
import coffer.http.observe.accesslog.AccessLog;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.s3.access.UserPolicies;
import coffer.http.server.ExchangeListener;
import coffer.http.server.HttpServer;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.directory.IamDirectory;
import coffer.iam.operation.IamService;
import coffer.iam.operation.KeyImportHost;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.RootKeySealer;
import coffer.kms.rootkey.RootKey;
import coffer.kms.service.KmsService;
import coffer.metrics.Metrics;
import coffer.node.cluster.credentials.RootCredentialsRow;
import coffer.node.cluster.credentials.RootUser;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.cluster.health.HealthMetrics;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.cluster.status.StoreProbes;
import coffer.node.config.DataFolder;
import coffer.node.config.Exposure;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.object.lifecycle.LockedObjectKeys;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.route.WireJson;
import coffer.node.peer.tls.EndpointTls;
import coffer.node.runtime.clock.CutOffTime;
import coffer.node.runtime.clock.Intervals;
import coffer.node.start.trace.TraceSwitch;
import coffer.node.start.trace.Traces;
import coffer.stage.Reason;
import coffer.store.account.ReplicatedAccounts;
import coffer.store.identity.ConfiguredIdentities;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.KeyUses;
import coffer.store.identity.ReplicatedIdentities;
import coffer.store.session.RevocationRows;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services for clients that need no objects: KMS, IAM and STS with identities, metrics, logs
 * and the port. S3 is built on them.
 */
final class KeyServices {
  private static final Logger LOG = LoggerFactory.getLogger(KeyServices.class);

  /** Tests shorten this, so that they need not wait for the deletion of a key. */
  private static final Duration DEADLINES_INTERVAL =
      Duration.ofMillis(Long.getLong("coffer.key-deadlines.ms", 60_000));

  private static final Duration KEY_USES_INTERVAL = Duration.ofSeconds(30);
  private static final Duration CERTIFICATE_INTERVAL = Duration.ofHours(1);

  private final NodeConfiguration settings;
  private final Clock clock;
  private final NodeComponents base;
  private final NodeKeys keys;
  private final BiConsumer<String, AutoCloseable> stopWith;
  private final SecureRandom random = new SecureRandom();
  private final Metrics metrics = new Metrics();
  private final AuditLog audit;
  private final Optional<Traces> traces;
  private final KmsService kms;
  private final List<Account> accounts;
  private final AccountDirectory directory;
  private final Optional<RootUser> root;
  private final KeyUses uses;
  private final RevocationRows revocations;
  private final Optional<EndpointTls> tls;
  private final KeyServiceGateway.Dependencies dependencies;

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   */
  KeyServices(
      NodeConfiguration settings,
      Exposure exposure,
      Clock clock,
      NodeComponents base,
      BooleanSupplier started,
      NodeHealth health,
      BiConsumer<String, AutoCloseable> stopWith,
      DataFolder folder,
      RootKey rootKey,
      Credentials rootCredentials,
      Consumer<Credentials> saveRotated,
      Duration cutOffLimit) {
    this.settings = settings;
    this.clock = clock;
    this.base = base;
    keys =
        new NodeKeys(
            health.keys(),
            health
                .keys()
                .map(
                    freshness ->
                        new CutOffTime(
                            folder.path(),
                            cutOffLimit,
                            freshness::confirmedNanos,
                            Clock.systemUTC())));
    this.stopWith = stopWith;
    var index = base.index();
    // A node whose log has failed may still reach a leader.
    BooleanSupplier ready =
        () -> started.getAsBoolean() && index.writable() && health.ready() && !keys.expired();
    HealthMetrics.register(metrics, health, ready);
    NodeMetrics.register(metrics, base);
    StorageMetrics.register(metrics, base);
    NodeMetrics.register(metrics, HttpServer.traffic(base.system()));
    metrics.registerProcess();
    var auditLogs = auditLogs(folder, health);
    audit = audit(folder, rootKey);
    index.events().onRefusedRow(new RefusedRowReports(metrics, audit, clock, settings.region()));
    traces = traces(folder);
    accounts = accounts(settings, rootCredentials);
    var holds = new LockedObjectKeys(index.index(), base.time()::agreed);
    directory =
        new AccountDirectory(
            index.keyRing(),
            settings.account(),
            Set.copyOf(accounts.stream().map(Account::id).toList()),
            new NodeAccountHost(index, holds));
    var admission = new Admission(directory::known, settings.account(), System::nanoTime);
    admission.register(metrics);
    var configured = identities(accounts);
    root = rootUser(saveRotated, rootKey, rootCredentials);
    var identities = new IamDirectory(index.keyRing(), configured.users(), directory);
    var calls = Gateway.kmsCallListener(metrics, audit, clock, settings.region());
    kms =
        new KmsService(
            KmsEnvironment.of(
                    index.keyRing(),
                    new RootKeySealer(rootKey),
                    random,
                    base.time().dates(),
                    settings.region(),
                    identities.binding(),
                    () -> index.level().reached(FeatureLevel.SECRECY))
                .with(holds),
            calls);
    var admin =
        NodeAdmin.create(settings, folder, base, new AuditRecords(audit, clock, settings.region()));
    var iam =
        new IamService(
            index.keyRing(),
            identities,
            rootKey,
            policy -> UserPolicies.check(policy, AdminAccess.table(admin)),
            random,
            clock,
            settings.region());
    var ofFile = root.map(RootUser::identities).orElse(configured);
    iam.importKeysWith(
        new KeyImportHost(settings.account(), id -> ofFile.accessKey(id).isPresent()));
    uses = new KeyUses(index.keyRing(), iam.directory(), clock, settings.region());
    tls =
        base.authority()
            .filter(authority -> settings.tls())
            .map(
                authority ->
                    new EndpointTls(
                        authority,
                        EndpointHosts.of(settings.domains(), settings.host()),
                        settings.clients().certificate()));
    NodeMetrics.registerKeys(metrics, base, settings.rootKey(), tls);
    revocations = new RevocationRows(index.keyRing(), base.time().dates(), base.time()::agreed);
    dependencies =
        new KeyServiceGateway.Dependencies(
            new ReplicatedIdentities(ofFile, iam, uses),
            admission,
            tickets(rootKey),
            kms,
            iam,
            audit,
            new AuditTrail(auditLogs::holders, settings.account()),
            metrics,
            clock,
            settings.region(),
            ready,
            () -> health.status().thenApply(WireJson::text),
            new Monitoring(
                exposure.monitoring(settings.clients().monitoring()),
                settings.clients().monitoring().readToken(),
                probe -> answer(probe, health, folder.nodeId())),
            settings.clients().signOn(),
            settings.clients().strictness(),
            admin);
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

  /** The tickets follow the root key that all nodes have. */
  private SessionTickets tickets(RootKey rootKey) {
    Function<RootKey, byte[]> key =
        shared -> shared.derive("coffer/session-ticket/v1", RootKey.BYTES);
    var tickets =
        new SessionTickets(key.apply(rootKey.shared()), random, clock, revocations::current);
    rootKey.onShared(shared -> tickets.rekey(key.apply(shared)));
    return tickets;
  }

  /** Empty if the environment has the root credentials. */
  private Optional<RootUser> rootUser(
      Consumer<Credentials> file, RootKey rootKey, Credentials saved) {
    if (settings.rootCredentials().isPresent()) {
      return Optional.empty();
    }
    var user =
        new RootUser(
            new RootCredentialsRow(base.index().keyRing(), rootKey),
            saved,
            file,
            credentials -> identities(accounts(settings, credentials)),
            base.workers());
    stopWith.accept("root user", user);
    return Optional.of(user);
  }

  /** Blocks. */
  Rotation rotateRootCredentials() {
    return root.map(RootUser::rotate).orElse(Rotation.OF_ENVIRONMENT);
  }

  /** Empty if the root credentials are those of the environment. */
  Optional<Credentials> generatedRootCredentials() {
    return root.map(RootUser::credentials);
  }

  KeyServiceGateway.Dependencies dependencies() {
    return dependencies;
  }

  RevocationRows revocations() {
    return revocations;
  }

  SecureRandom random() {
    return random;
  }

  Optional<Traces> traces() {
    return traces;
  }

  /** All accounts, of the configuration file and of the API. */
  ReplicatedAccounts accounts() {
    return new ReplicatedAccounts(directory);
  }

  private AuditLog audit(DataFolder folder, RootKey rootKey) {
    try {
      var opened = AuditFolder.open(folder, rootKey, settings.audit(), clock);
      metrics.counter(
          "coffer_audit_lost_total", "Audit records that could not be written.", opened::lost);
      stopWith.accept("audit log", opened);
      return opened;
    } catch (IOException failed) {
      throw new StartException("cannot open the audit log: " + Reason.of(failed));
    }
  }

  private NodeAuditLogs auditLogs(DataFolder folder, NodeHealth health) {
    var own = AuditFolder.shelf(folder);
    var others = base.others().map(cluster -> cluster.auditLogs(own));
    var logs = new NodeAuditLogs(folder.nodeId(), own, health::mirrorFolders, others, clock);
    stopWith.accept("copies of audit logs", logs);
    if (!base.index().isReadOnly()) {
      logs.startCopying(base.workers());
    }
    return logs;
  }

  private Optional<Traces> traces(DataFolder folder) {
    if (!TraceSwitch.isOn(System.getenv())) {
      return Optional.empty();
    }
    var started = Traces.start(folder.nodeId(), settings.zone());
    metrics.counter(
        "coffer_spans_lost_total", "Spans that did not reach the collector.", started::lost);
    stopWith.accept("traces", started);
    return Optional.of(started);
  }

  private Optional<ExchangeListener> accessLog() {
    if (settings.accessLog().isEmpty()) {
      return Optional.empty();
    }
    var configured = settings.accessLog().get();
    try {
      boolean isDataFolder = configured.folder().equals(settings.data());
      var log = new AccessLog(configured.folder(), isDataFolder, configured.rotation(), clock);
      metrics.counter(
          "coffer_access_log_lost_total",
          "Requests that are missing from the access log because its queue or the disk was full.",
          log::lost);
      stopWith.accept("access log", log);
      return Optional.of(log);
    } catch (IOException failed) {
      throw new StartException("cannot open the access log: " + Reason.of(failed));
    }
  }

  static void requireValidAccounts(NodeConfiguration settings, Credentials rootCredentials) {
    identities(accounts(settings, rootCredentials));
  }

  /** The configured accounts, including the root credentials. */
  private static List<Account> accounts(NodeConfiguration settings, Credentials rootCredentials) {
    var byId = new LinkedHashMap<String, Account>();
    byId.put(
        settings.account(), new Account(settings.account(), List.of(rootCredentials), List.of()));
    for (var account : settings.accounts()) {
      byId.merge(account.id(), account, KeyServices::joined);
    }
    return List.copyOf(byId.values());
  }

  private static Account joined(Account one, Account other) {
    var keys = new ArrayList<>(one.rootKeys());
    keys.addAll(other.rootKeys());
    var users = new ArrayList<>(one.users());
    users.addAll(other.users());
    return new Account(one.id(), keys, users);
  }

  private static ConfiguredIdentities identities(List<Account> accounts) {
    try {
      return new ConfiguredIdentities(accounts);
    } catch (IllegalArgumentException wrong) {
      throw new StartException("the configuration file: " + wrong.getMessage());
    }
  }

  /** Adds the periodic tasks of these services. */
  void addTo(Workers housekeeping, CrashCounts crashes) {
    var index = base.index().index();
    var deadlines = kms.deadlines();
    var importExpiry = kms.importExpiry();
    keys.cutOff()
        .ifPresent(
            time -> housekeeping.every(CutOffTime.TICK, "contact with the region", time::tick));
    housekeeping.every(
        DEADLINES_INTERVAL,
        "key rotation and deletion",
        () -> {
          if (!index.leads(new Scope.Region().id())) {
            return;
          }
          var due = base.time().agreed();
          if (due.isPresent()) {
            deadlines.rotateDue(due.get()).toCompletableFuture().join();
            deadlines.deleteDue(due.get()).toCompletableFuture().join();
            importExpiry.deleteDue(due.get()).toCompletableFuture().join();
          }
        });
    housekeeping.every(
        KEY_USES_INTERVAL,
        "last use of access keys",
        () -> uses.store().toCompletableFuture().join());
    housekeeping.every(
        KEY_USES_INTERVAL,
        "last use of KMS keys",
        () -> kms.uses().store().toCompletableFuture().join());
    housekeeping.every(Duration.ofMinutes(1), "count of anonymous calls", audit::countOmitted);
    tls.ifPresent(
        endpoint -> {
          var renewal =
              housekeeping.every(
                  CERTIFICATE_INTERVAL,
                  "renewal of the certificate for clients",
                  () -> {
                    if (endpoint.renewIfDue()) {
                      LOG.info(
                          "renewed the certificate for clients, valid until {}",
                          endpoint.certificate().getNotAfter().toInstant());
                    }
                  });
          endpoint.onInvalidCertificate(() -> renewal.wakeIn(Duration.ofSeconds(1)));
        });
    housekeeping
        .once(
            "review of key policies",
            () ->
                crashes
                    .run("key policies", "the review", kms::invalidPolicies)
                    .forEach(
                        (key, wrong) ->
                            LegacyConfigurations.report("the policy of key " + key, wrong)))
        .quietly()
        .wakeIn(Intervals.seconds(2));
    stopWith.accept("housekeeping", housekeeping);
  }

  /**
   * Starts listening; returns the port.
   *
   * @param more begins each request and hears of its end, beside access log and traces
   */
  int listen(
      Function<S3Request, CompletionStage<S3Response>> handler,
      Optional<ExchangeListener> more,
      Drain drain) {
    var where =
        new HttpServer.Settings(
            settings.host(),
            settings.port(),
            settings.domains(),
            tls.map(EndpointTls::context),
            settings.clients().proxies());
    var log = accessLog();
    var listener =
        log.isPresent() && more.isPresent()
            ? Optional.of(ExchangeListener.both(more.get(), log.get()))
            : log.or(() -> more);
    if (traces.isPresent()) {
      listener = Optional.of(traces.get().listener(listener));
    }
    var gate =
        new RevocationGate(
            base.index().isReadOnly() ? new ReadOnlyGate(handler, metrics)::handle : handler,
            keys,
            metrics,
            base.system().executionContext());
    HttpServer.Bound bound;
    try {
      bound =
          StartupFutures.on(
              HttpServer.bind(base.system(), where, gate::handle, listener).toCompletableFuture());
    } catch (RuntimeException failed) {
      throw ListenFailure.of(settings.host(), settings.port(), failed);
    }
    stopWith.accept("HTTP", drain.attach(bound));
    return bound.port();
  }
}
