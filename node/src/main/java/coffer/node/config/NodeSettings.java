package coffer.node.config;

import coffer.kms.rootkey.RootKeySource;
import coffer.logfile.Rotation;
import coffer.node.runtime.machine.Machine;
import coffer.node.storage.quarantine.Quarantine;
import coffer.store.acl.ObjectOwnership;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a node.
 *
 * @param host the address to listen on
 * @param port 0 for any free port
 * @param domains domains for virtual-hosted-style requests, {@code bucket.domain}
 * @param account the account of the root credentials
 * @param rootCredentials empty to generate them at the first start
 * @param s3 whether the node serves S3 beside KMS, IAM and STS
 * @param accounts further accounts, and users of any account
 * @param accessLog empty for no access log
 * @param metricsBuckets number of buckets whose names the metrics show
 * @param fileSystems the directories that access points can serve, by name
 * @param indexCache limit of the cache of index rows, in bytes
 * @param strictSessions see {@code Gateway.Settings}
 * @param newBucketsUnblocked see {@code Gateway.Settings}; empty for false
 * @param newBucketOwnership see {@code Gateway.Settings}
 * @param cluster empty for a standalone node, and for one whose data folder has its place in the
 *     cluster
 * @param store the id of the store that the data folder must belong to, standalone or a cluster:
 *     {@code --cluster-id}, with or without {@code --join}; empty for any, or a new one
 * @param drives the folders of further drives, beside the data folder, as absolute paths
 */
public record NodeSettings(
    Path data,
    String host,
    int port,
    String zone,
    String region,
    boolean tls,
    List<String> domains,
    String account,
    Optional<Credentials> rootCredentials,
    RootKeySource rootKey,
    boolean s3,
    List<Account> accounts,
    Lifecycle lifecycle,
    Rotation audit,
    Optional<AccessLogSettings> accessLog,
    int metricsBuckets,
    Map<String, Path> fileSystems,
    long indexCache,
    boolean strictSessions,
    Optional<Boolean> newBucketsUnblocked,
    ObjectOwnership newBucketOwnership,
    Optional<ClusterSettings> cluster,
    Optional<String> store,
    ClientSettings clients,
    UpkeepSettings upkeep,
    List<Path> drives)
    implements FormerAccessors.OfSettings {

  /**
   * The intervals of lifecycle processing and garbage collection.
   *
   * @param interval between two runs of the lifecycle rules
   * @param day length of a day in lifecycle rules; below 24 hours for tests only
   * @param garbageInterval between two runs of the garbage collection
   * @param garbageGrace how long deleted objects keep their blobs, for reads in progress
   * @param quarantine how long blobs that no row names are kept, in running time of the node
   */
  public record Lifecycle(
      Duration interval,
      Duration day,
      Duration garbageInterval,
      Duration garbageGrace,
      Duration quarantine) {
    /** With the usual quarantine. */
    public Lifecycle(
        Duration interval, Duration day, Duration garbageInterval, Duration garbageGrace) {
      this(interval, day, garbageInterval, garbageGrace, Quarantine.USUAL_PERIOD);
    }

    /** Whether rules expire objects sooner than their days say. */
    public boolean dayIsShortened() {
      return day.compareTo(Duration.ofDays(1)) < 0;
    }
  }

  /**
   * The default data folder; in a checkout, the launcher sets it to {@code data}, which Git
   * ignores.
   */
  public static final Path DATA = Path.of(System.getProperty("coffer.data", "data"));

  private static final String ZONE = "zone1-az1";
  private static final long INDEX_CACHE_MIN = 1L << 20;

  /** Labels of RFC 1123, section 2.1. */
  private static final Pattern DOMAIN =
      Pattern.compile(
          "(?=.{1,190}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*");

  public NodeSettings {
    domains = List.copyOf(domains);
    accounts = List.copyOf(accounts);
    fileSystems = Map.copyOf(fileSystems);
    drives = List.copyOf(drives);
  }

  /** Settings without a certificate of the operator, and without proxies. */
  public NodeSettings(
      Path data,
      String host,
      int port,
      String zone,
      String region,
      boolean tls,
      List<String> domains,
      String account,
      Optional<Credentials> rootCredentials,
      RootKeySource rootKey,
      boolean s3,
      List<Account> accounts,
      Lifecycle lifecycle,
      Rotation audit,
      Optional<AccessLogSettings> accessLog,
      int metricsBuckets,
      Map<String, Path> fileSystems,
      long indexCache,
      boolean strictSessions,
      Optional<Boolean> newBucketsUnblocked,
      ObjectOwnership newBucketOwnership,
      Optional<ClusterSettings> cluster,
      Optional<String> store) {
    this(
        data,
        host,
        port,
        zone,
        region,
        tls,
        domains,
        account,
        rootCredentials,
        rootKey,
        s3,
        accounts,
        lifecycle,
        audit,
        accessLog,
        metricsBuckets,
        fileSystems,
        indexCache,
        strictSessions,
        newBucketsUnblocked,
        newBucketOwnership,
        cluster,
        store,
        ClientSettings.DEFAULT,
        UpkeepSettings.DEFAULT,
        List.of());
  }

  /** Settings that name no store but the one to join. */
  public NodeSettings(
      Path data,
      String host,
      int port,
      String zone,
      String region,
      boolean tls,
      List<String> domains,
      String account,
      Optional<Credentials> rootCredentials,
      RootKeySource rootKey,
      boolean s3,
      List<Account> accounts,
      Lifecycle lifecycle,
      Rotation audit,
      Optional<AccessLogSettings> accessLog,
      int metricsBuckets,
      Map<String, Path> fileSystems,
      long indexCache,
      boolean strictSessions,
      Optional<Boolean> newBucketsUnblocked,
      ObjectOwnership newBucketOwnership,
      Optional<ClusterSettings> cluster) {
    this(
        data,
        host,
        port,
        zone,
        region,
        tls,
        domains,
        account,
        rootCredentials,
        rootKey,
        s3,
        accounts,
        lifecycle,
        audit,
        accessLog,
        metricsBuckets,
        fileSystems,
        indexCache,
        strictSessions,
        newBucketsUnblocked,
        newBucketOwnership,
        cluster,
        cluster.flatMap(ClusterSettings::join).map(ClusterSettings.Join::clusterId));
  }

  /** With the types of release 0.2.0. */
  public NodeSettings(
      Path data,
      String host,
      int port,
      String zone,
      String region,
      boolean tls,
      List<String> domains,
      String account,
      Optional<? extends coffer.http.identity.ConfiguredIdentities.Credentials> rootCredentials,
      RootKeySource rootKey,
      boolean s3,
      List<? extends coffer.http.identity.ConfiguredIdentities.Account> accounts,
      Lifecycle lifecycle,
      coffer.http.logfile.Rotation audit,
      Optional<AccessLogSettings> accessLog,
      int metricsBuckets,
      Map<String, Path> fileSystems,
      long indexCache,
      boolean strictSessions,
      Optional<Boolean> newBucketsUnblocked,
      coffer.http.acl.ObjectOwnership newBucketOwnership,
      Optional<ClusterSettings> cluster) {
    this(
        data,
        host,
        port,
        zone,
        region,
        tls,
        domains,
        account,
        rootCredentials.map(Credentials::from),
        rootKey,
        s3,
        accounts.stream().map(Account::from).toList(),
        lifecycle,
        Rotation.from(audit),
        accessLog,
        metricsBuckets,
        fileSystems,
        indexCache,
        strictSessions,
        newBucketsUnblocked,
        ObjectOwnership.valueOf(newBucketOwnership.name()),
        cluster);
  }

  /**
   * Resolves the settings as {@link NodeConfiguration#of(NodeOptions, Map)} does.
   *
   * @throws StartException for an invalid value, or for a setting that this record cannot hold and
   *     that differs from its default
   */
  public static NodeSettings of(NodeOptions options, Map<String, String> variables) {
    var all = NodeConfiguration.of(options, variables).withTlsStated();
    if (!all.equals(NodeConfiguration.of(all.settings()))) {
      throw new StartException(
          "NodeSettings cannot hold settings that are newer than 0.4.0, such as drain and"
              + " region-aliases. Call NodeConfiguration.of in place of NodeSettings.of");
    }
    return all.settings();
  }

  static NodeSettings of(NodeOptions options, SettingsFile file, Environment environment) {
    var data = options.data().or(() -> file.path("data")).orElse(DATA).toAbsolutePath();
    var store = ClusterId.given(options, file, data);
    var account = file.text("account").orElse("000000000000");
    var clients = ClientSettings.of(options, file, account);
    var host = options.host().or(() -> file.text("host")).orElse("127.0.0.1");
    var settings =
        new NodeSettings(
            data,
            host,
            options.port().orElseGet(() -> file.port("port").orElse(9000)),
            options
                .zone()
                .or(() -> file.text("zone"))
                .or(() -> FolderIdentity.zoneOf(data))
                .orElse(ZONE),
            environment.text("COFFER_REGION").or(() -> file.text("region")).orElse("us-east-1"),
            Exposure.hasTls(options, file, host, clients),
            domains(options, file),
            account,
            rootCredentials(environment),
            rootKey(options, environment, file),
            file.optionalFlag("s3").orElse(true),
            file.accounts(),
            file.lifecycle(),
            file.audit(),
            file.accessLog(data),
            file.metricsBuckets(),
            file.fileSystems(),
            file.bytes("index-cache").orElse(Machine.here().rowCacheBytes()),
            file.flag("strict-sessions"),
            file.optionalFlag("new-buckets-unblocked"),
            file.newBucketOwnership(),
            ClusterSettings.of(options, data, store, environment),
            store,
            clients,
            UpkeepSettings.of(file),
            DriveFolders.of(options, file, environment, data));
    settings.check(file);
    return settings;
  }

  /** Returns these settings with a fixed port, so that a restart with port 0 keeps its port. */
  public NodeSettings withPort(int port) {
    return with(data, port, zone, accessLog, drives);
  }

  /** Returns these settings with other drives beside the data folder. */
  public NodeSettings withDrives(List<Path> drives) {
    return with(data, port, zone, accessLog, drives);
  }

  /** Returns these settings with keys, log and index in a mirror, in place of the data folder. */
  public NodeSettings runningFrom(Path home) {
    if (home.equals(data.normalize())) {
      return this;
    }
    return with(
        home,
        port,
        // The data folder may have been unable to give the default.
        zone.equals(ZONE) ? FolderIdentity.zoneOf(home).orElse(zone) : zone,
        accessLog.map(
            log -> log.folder().equals(data) ? new AccessLogSettings(home, log.rotation()) : log),
        drives);
  }

  /** The settings of a node whose data folder has changed places with this drive. */
  NodeSettings swappedWith(Path drive) {
    var others = new ArrayList<>(drives);
    if (!Collections.replaceAll(others, drive, data.normalize())) {
      others.add(data.normalize());
    }
    var moved = runningFrom(drive);
    return with(drive, port, moved.zone, moved.accessLog, List.copyOf(others));
  }

  NodeSettings withStore(Optional<String> expected) {
    return with(data, port, zone, accessLog, drives, expected);
  }

  private NodeSettings with(
      Path data, int port, String zone, Optional<AccessLogSettings> accessLog, List<Path> drives) {
    return with(data, port, zone, accessLog, drives, store);
  }

  private NodeSettings with(
      Path data,
      int port,
      String zone,
      Optional<AccessLogSettings> accessLog,
      List<Path> drives,
      Optional<String> store) {
    return new NodeSettings(
        data,
        host,
        port,
        zone,
        region,
        tls,
        domains,
        account,
        rootCredentials,
        rootKey,
        s3,
        accounts,
        lifecycle,
        audit,
        accessLog,
        metricsBuckets,
        fileSystems,
        indexCache,
        strictSessions,
        newBucketsUnblocked,
        newBucketOwnership,
        cluster,
        store,
        clients,
        upkeep,
        drives);
  }

  /** Combines the domains of the command line and the file, without duplicates. */
  private static List<String> domains(NodeOptions options, SettingsFile file) {
    var configured = file.texts("domains").orElse(List.of("s3.localhost", "localhost"));
    return Stream.concat(configured.stream(), options.domains().stream())
        .map(name -> name.toLowerCase(Locale.ROOT))
        .distinct()
        .toList();
  }

  private void check(SettingsFile file) {
    require(file, zone.matches("[a-z0-9]{1,20}(-[a-z0-9]{1,20}){1,2}"), "zone", zone, "zone1-az1");
    require(file, region.matches("[a-z0-9-]{1,40}"), "region", region, "us-east-1");
    require(file, account.matches("[0-9]{12}"), "account", account, "000000000000");
    require(
        file, indexCache >= INDEX_CACHE_MIN, "index-cache", Long.toString(indexCache), "512 MiB");
    for (var domain : domains) {
      require(file, DOMAIN.matcher(domain).matches(), "domain", domain, "s3.example.org");
    }
    require(file, port >= 0 && port <= 65_535, "port", Integer.toString(port), "9000");
  }

  private static void require(
      SettingsFile file, boolean valid, String name, String value, String example) {
    if (!valid) {
      file.source(name.equals("domain") ? "domains" : name, value)
          .ifPresent(
              setting -> {
                throw setting.invalid("something like " + example);
              });
      throw new StartException(
          "invalid " + name + " " + value + ": expected something like " + example);
    }
  }

  private static Optional<Credentials> rootCredentials(Environment environment) {
    var id = environment.text("COFFER_ROOT_ACCESS_KEY_ID");
    var secret = environment.secret("COFFER_ROOT_SECRET_ACCESS_KEY");
    if (id.isPresent() != secret.isPresent()) {
      throw new StartException(
          "COFFER_ROOT_ACCESS_KEY_ID and COFFER_ROOT_SECRET_ACCESS_KEY must be set together");
    }
    return id.map(known -> new Credentials(known, secret.orElseThrow()));
  }

  private static RootKeySource rootKey(
      NodeOptions options, Environment environment, SettingsFile file) {
    var passphrase = environment.secret("COFFER_ROOT_PASSPHRASE");
    var keyFile = file.path("root-key-file");
    var seal = file.rootKeySeal(options, environment);
    if (passphrase.isPresent() && keyFile.isPresent()) {
      throw new StartException("COFFER_ROOT_PASSPHRASE and root-key-file are mutually exclusive");
    }
    if (seal.isPresent() && (passphrase.isPresent() || keyFile.isPresent())) {
      throw new StartException(
          (passphrase.isPresent() ? "COFFER_ROOT_PASSPHRASE" : "root-key-file")
              + " and root-key-seal are mutually exclusive");
    }
    if (keyFile.isPresent()) {
      return new RootKeySource.KeyFile(keyFile.get());
    }
    if (seal.isPresent()) {
      return new RootKeySource.Outside(seal.get());
    }
    return passphrase
        .<RootKeySource>map(text -> new RootKeySource.Passphrase(text.toCharArray()))
        .orElse(new RootKeySource.GeneratedFile());
  }
}
