package coffer.node.config;

import coffer.kms.rootkey.OutsideSeal;
import coffer.logfile.Rotation;
import coffer.node.object.lifecycle.LifecycleSettings;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.RegionAliases;
import coffer.store.identity.ConfiguredIdentities.Account;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The configuration file, given by {@code --config}, in HOCON or JSON. All settings are optional,
 * and unknown ones are rejected. docs/reference/configuration.md lists them.
 */
final class SettingsFile {
  private static final String OWNERSHIP = "new-bucket-ownership";
  private static final String SEAL = "root-key-seal";

  static final Set<String> KNOWN =
      Set.of(
          "data",
          DriveFolders.SETTING,
          HostFolder.SETTING,
          "cluster-id",
          "host",
          "port",
          "zone",
          "region",
          RegionAliases.SETTING,
          "tls",
          ClientSettings.CERTIFICATE,
          ClientSettings.KEY,
          ClientSettings.PROXIES,
          ClientSettings.SIGV4,
          ClientSettings.PARTS,
          ClientSettings.STRICT,
          DrainSettings.GROUP,
          SignOnSection.GROUP,
          "domains",
          "account",
          "root-key-file",
          SEAL,
          "s3",
          "index-cache",
          UpkeepSettings.REPAIR,
          UpkeepSettings.SCRUB,
          UpkeepSettings.KEPT_LOG,
          UpkeepSettings.MIN_REDUNDANCY,
          ConfigurationReader.SINGLE_NODE_ZONES,
          ConfigurationReader.CUT_OFF_LIMIT,
          ConfigurationReader.SIMULATED_ZONES,
          "strict-sessions",
          EndpointSettings.BUCKETS,
          "new-buckets-unblocked",
          OWNERSHIP,
          "audit",
          "access-log",
          "metrics",
          MonitoringSettings.GROUP,
          "lifecycle",
          "file-systems",
          DeclarationSettings.KEYS,
          DeclarationSettings.QUEUES,
          DeclarationSettings.BUCKETS,
          "accounts");

  private static final List<String> TEXTS =
      List.of(
          "data",
          HostFolder.SETTING,
          "host",
          "zone",
          "region",
          "account",
          "root-key-file",
          ClientSettings.CERTIFICATE,
          ClientSettings.KEY);

  private static final ConfigObject LIFECYCLE =
      ConfigFactory.parseString(
              "interval = 1h, day = 24h, garbage-interval = 1m, garbage-grace = 10m, quarantine ="
                  + " 1d")
          .root();

  private static final ConfigObject AUDIT =
      ConfigFactory.parseString("file-size = 256 MiB, file-age = 0, kept-files = 0").root();

  private static final ConfigObject ACCESS_LOG =
      ConfigFactory.parseString(
              "enabled = false, folder = \"\", file-size = 256 MiB, file-age = 0, kept-files = 10")
          .root();

  private static final ConfigObject METRICS = ConfigFactory.parseString("buckets = 0").root();

  /** The settings in each group of plain values. */
  static final Map<String, Set<String>> GROUPS =
      Map.ofEntries(
          Map.entry("lifecycle", LIFECYCLE.keySet()),
          Map.entry("audit", AUDIT.keySet()),
          Map.entry("access-log", ACCESS_LOG.keySet()),
          Map.entry("metrics", METRICS.keySet()),
          Map.entry(DrainSettings.GROUP, DrainSettings.NAMES),
          Map.entry(MonitoringSettings.GROUP, MonitoringSettings.NAMES),
          Map.entry(UpkeepSettings.REPAIR, UpkeepSettings.REPAIR_NAMES),
          Map.entry(UpkeepSettings.SCRUB, UpkeepSettings.SCRUB_NAMES));

  static final Set<String> FILE_SYSTEM = Set.of("name", "folder", "encrypted");

  private static final int METRICS_BUCKETS_MAX = 10_000;

  private static final long LOG_FILE_BYTES_MIN = 1L << 20;
  private static final int LOG_FILES_MAX = 1_000_000;

  private final Section settings;

  private SettingsFile(ConfigObject root) {
    this.settings = Section.of(root, KNOWN);
  }

  /**
   * @throws StartException with file, line and cause for invalid settings
   */
  static SettingsFile read(Optional<Path> file) {
    var read =
        new SettingsFile(file.map(ConfigurationText::parse).orElseGet(ConfigFactory::empty).root());
    // Also validate settings that the command line or the environment overrides.
    read.port("port");
    TEXTS.forEach(read::text);
    return read;
  }

  /** Whether a word is the name of a setting at any level. */
  static boolean isName(String word) {
    return KNOWN.contains(word)
        || GROUPS.values().stream().anyMatch(names -> names.contains(word))
        || FILE_SYSTEM.contains(word)
        || SignOnSection.NAMES.contains(word)
        || SealSettings.NAMES.contains(word)
        || AccountSettings.NAMES.contains(word);
  }

  Optional<Setting> find(String name) {
    return settings.find(name);
  }

  /**
   * Finds the setting that a value comes from, or the element of a list; empty if the value comes
   * from elsewhere.
   */
  Optional<Setting> source(String name, String value) {
    return find(name).stream()
        .flatMap(one -> one.value() instanceof ConfigList ? one.list().stream() : Stream.of(one))
        .filter(one -> one.isText(value))
        .findFirst();
  }

  Optional<String> text(String name) {
    return find(name).map(Setting::text);
  }

  Optional<Path> path(String name) {
    return find(name).map(Setting::path);
  }

  OptionalInt port(String name) {
    return find(name)
        .map(port -> OptionalInt.of(port.number(0, 65_535)))
        .orElse(OptionalInt.empty());
  }

  OptionalLong bytes(String name) {
    return find(name).map(size -> OptionalLong.of(size.bytes())).orElse(OptionalLong.empty());
  }

  boolean flag(String name) {
    return optionalFlag(name).orElse(false);
  }

  /** Returns a flag without a fixed default. */
  Optional<Boolean> optionalFlag(String name) {
    return find(name).map(Setting::flag);
  }

  /** Returns the Object Ownership of new buckets. */
  ObjectOwnership newBucketOwnership() {
    return find(OWNERSHIP)
        .map(
            setting ->
                ObjectOwnership.ofValue(setting.text())
                    .orElseThrow(
                        () ->
                            setting.invalid(
                                "BucketOwnerEnforced, BucketOwnerPreferred or ObjectWriter")))
        .orElse(ObjectOwnership.BUCKET_OWNER_ENFORCED);
  }

  Optional<List<String>> texts(String name) {
    return find(name).map(list -> list.list().stream().map(Setting::text).toList());
  }

  LifecycleSettings lifecycle() {
    var lifecycle = group("lifecycle", LIFECYCLE);
    return new LifecycleSettings(
        positive(lifecycle.apply("interval")),
        positive(lifecycle.apply("day")),
        positive(lifecycle.apply("garbage-interval")),
        lifecycle.apply("garbage-grace").duration(),
        lifecycle.apply("quarantine").duration());
  }

  private static Duration positive(Setting setting) {
    var duration = setting.duration();
    if (duration.toMillis() < 1) {
      throw setting.invalid("a positive duration, for example 1h");
    }
    return duration;
  }

  Rotation audit() {
    return rotation(group("audit", AUDIT));
  }

  /**
   * @param data the default folder
   */
  Optional<AccessLogSettings> accessLog(Path data) {
    var log = group("access-log", ACCESS_LOG);
    var folder = log.apply("folder");
    var settings =
        new AccessLogSettings(
            folder.text().isEmpty() ? data : folder.path().toAbsolutePath(), rotation(log));
    return log.apply("enabled").flag() ? Optional.of(settings) : Optional.empty();
  }

  private static Rotation rotation(Function<String, Setting> log) {
    var size = log.apply("file-size");
    if (size.bytes() < LOG_FILE_BYTES_MIN) {
      throw size.invalid("at least 1 MiB");
    }
    return new Rotation(
        size.bytes(),
        log.apply("file-age").duration(),
        log.apply("kept-files").number(0, LOG_FILES_MAX));
  }

  /** The settings of a group by their names, those of the file before the defaults. */
  private Function<String, Setting> group(String name, ConfigObject defaults) {
    var fallback = Section.of(defaults, defaults.keySet());
    var own = find(name).map(group -> Section.in(group, defaults.keySet())).orElse(fallback);
    return setting -> own.find(setting).or(() -> fallback.find(setting)).orElseThrow();
  }

  int metricsBuckets() {
    return group("metrics", METRICS).apply("buckets").number(0, METRICS_BUCKETS_MAX);
  }

  /** The directories that access points can serve, by name. */
  Map<String, Path> fileSystems() {
    var folders = new TreeMap<String, Path>();
    for (var setting : settings.list("file-systems")) {
      var section = Section.in(setting, FILE_SYSTEM);
      var name = section.require("name");
      if (!name.text().matches("[a-z0-9]([a-z0-9-]{0,48}[a-z0-9])?")) {
        throw name.invalid("up to 50 lower-case letters, digits and hyphens");
      }
      var folder = section.require("folder").path().toAbsolutePath();
      if (folders.put(name.text(), folder) != null) {
        throw name.invalid("a unique name for each file system");
      }
    }
    return folders;
  }

  /** Returns the key outside Coffer that seals the root key. */
  Optional<OutsideSeal> rootKeySeal(NodeOptions options, Environment environment) {
    return find(SEAL)
        .map(
            group ->
                SealSettings.seal(group, environment, HostFolder.of(options, this, environment)));
  }

  List<Account> accounts() {
    return settings.list("accounts").stream().map(AccountSettings::account).toList();
  }
}
