package coffer.node.config;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.runtime.machine.Machine;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads a {@link NodeConfiguration} from the options, the variables and the file. */
@NullMarked
final class ConfigurationReader {
  /** The variable that overrides the setting {@code single-node-zones}. */
  static final String SINGLE_NODE_ZONES_VARIABLE = "COFFER_SINGLE_NODE_ZONES";

  static final String SINGLE_NODE_ZONES = "single-node-zones";
  static final String SIMULATED_ZONES_VARIABLE = "COFFER_SIMULATED_ZONES";
  static final String SIMULATED_ZONES = "simulated-zones";

  static final String CUT_OFF_LIMIT = "cut-off-limit";
  static final Duration CUT_OFF_DEFAULT = Duration.ofHours(24);

  static final String ZONE_DEFAULT = "zone1-az1";
  private static final long INDEX_CACHE_MIN = 1L << 20;

  /** Labels of RFC 1123, section 2.1. */
  private static final Pattern DOMAIN =
      Pattern.compile(
          "(?=.{1,190}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*");

  private ConfigurationReader() {}

  /**
   * @throws StartException for an invalid value
   */
  static NodeConfiguration read(NodeOptions options, SettingsFile file, Environment environment) {
    var data =
        options.data().or(() -> file.path("data")).orElse(NodeConfiguration.DATA).toAbsolutePath();
    var store = ClusterId.given(options, file, data);
    var account = file.text("account").orElse("000000000000");
    var clients = ClientSettings.of(options, file, account);
    var host = options.host().or(() -> file.text("host")).orElse("127.0.0.1");
    int port = options.port().orElseGet(() -> file.port("port").orElse(9000));
    var zone =
        options
            .zone()
            .or(() -> file.text("zone"))
            .or(() -> FolderIdentity.zoneOf(data))
            .orElse(ZONE_DEFAULT);
    var region =
        environment.text("COFFER_REGION").or(() -> file.text("region")).orElse("us-east-1");
    boolean tls = Exposure.hasTls(options, file, host, clients);
    var domains = domains(options, file);
    boolean s3 = file.optionalFlag("s3").orElse(true);
    long indexCache = file.bytes("index-cache").orElse(Machine.here().rowCacheBytes());

    require(file, zone.matches("[a-z0-9]{1,20}(-[a-z0-9]{1,20}){1,2}"), "zone", zone, "zone1-az1");
    require(file, region.matches("[a-z0-9-]{1,40}"), "region", region, "us-east-1");
    require(file, account.matches("[0-9]{12}"), "account", account, "000000000000");
    require(
        file, indexCache >= INDEX_CACHE_MIN, "index-cache", Long.toString(indexCache), "512 MiB");
    for (var domain : domains) {
      require(file, DOMAIN.matcher(domain).matches(), "domain", domain, "s3.example.org");
    }
    require(file, port >= 0 && port <= 65_535, "port", Integer.toString(port), "9000");

    return new NodeConfiguration(
        data,
        host,
        port,
        zone,
        region,
        tls,
        domains,
        account,
        rootCredentials(environment),
        rootKey(options, environment, file),
        s3,
        file.accounts(),
        file.lifecycle(),
        file.audit(),
        file.accessLog(data),
        file.metricsBuckets(),
        file.fileSystems(),
        indexCache,
        file.flag("strict-sessions"),
        file.optionalFlag("new-buckets-unblocked"),
        file.newBucketOwnership(),
        ClusterSettings.of(options, data, store, environment),
        store,
        clients,
        UpkeepSettings.of(file),
        DriveFolders.of(options, file, environment, data),
        EndpointSettings.of(file, environment, Exposure.of(options, file, tls, clients)),
        DeclarationSettings.of(file, environment, s3, region, account),
        environment
            .setting(SINGLE_NODE_ZONES_VARIABLE)
            .map(Setting::flag)
            .orElse(file.flag(SINGLE_NODE_ZONES)),
        environment
            .setting(SIMULATED_ZONES_VARIABLE)
            .map(Setting::flag)
            .orElse(file.flag(SIMULATED_ZONES)),
        file.find(CUT_OFF_LIMIT).map(ConfigurationReader::cutOffLimit).orElse(CUT_OFF_DEFAULT),
        HostFolder.of(options, file, environment),
        options.clusterIdFile());
  }

  private static Duration cutOffLimit(Setting setting) {
    var limit = setting.duration();
    if (limit.toMinutes() < 1 || limit.compareTo(Duration.ofDays(3650)) > 0) {
      throw setting.invalid("from 1m to 3650d");
    }
    return limit;
  }

  /** Combines the domains of the command line and the file, without duplicates. */
  private static List<String> domains(NodeOptions options, SettingsFile file) {
    var configured = file.texts("domains").orElse(List.of("s3.localhost", "localhost"));
    return Stream.concat(configured.stream(), options.domains().stream())
        .map(name -> name.toLowerCase(Locale.ROOT))
        .distinct()
        .toList();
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
