package coffer.node.config;

import coffer.http.declared.Declarations;
import coffer.kms.rootkey.RootKeySource;
import coffer.logfile.Rotation;
import coffer.node.object.lifecycle.LifecycleSettings;
import coffer.store.acl.ObjectOwnership;
import coffer.store.identity.ConfiguredIdentities.Account;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All settings of a node. Of this record, only {@link #of} is part of the Java API.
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
 * @param singleNodeZones whether a cluster takes new directory buckets in a zone of one node
 * @param simulatedZones whether the fault tolerance takes this node for a machine with disks of its
 *     own
 * @param cutOffLimit how long a node of a cluster serves by keys that the region has not confirmed
 */
public record NodeConfiguration(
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
    LifecycleSettings lifecycle,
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
    List<Path> drives,
    EndpointSettings endpoint,
    Declarations declarations,
    boolean singleNodeZones,
    boolean simulatedZones,
    Duration cutOffLimit,
    HostFolder hostFolder,
    Optional<ClusterIdFile> clusterIdFile) {

  /**
   * The default data folder; in a checkout, the launcher sets it to {@code data}, which Git
   * ignores.
   */
  public static final Path DATA = Path.of(System.getProperty("coffer.data", "data"));

  public NodeConfiguration {
    domains = List.copyOf(domains);
    accounts = List.copyOf(accounts);
    fileSystems = Map.copyOf(fileSystems);
    drives = List.copyOf(drives);
  }

  /**
   * Resolves the settings: the command line takes precedence over environment, configuration file
   * and defaults. The default zone is that of an existing data folder.
   *
   * @throws StartException for an invalid value
   */
  public static NodeConfiguration of(NodeOptions options, Map<String, String> variables) {
    var environment = Environment.of(variables);
    return ConfigurationReader.read(options, SettingsFile.read(options.config()), environment);
  }

  /** Returns these settings with a fixed port, so that a restart with port 0 keeps its port. */
  public NodeConfiguration withPort(int port) {
    return with(data, port, zone, accessLog, drives);
  }

  /** Returns these settings with other drives beside the data folder. */
  public NodeConfiguration withDrives(List<Path> drives) {
    return with(data, port, zone, accessLog, drives);
  }

  /** Returns these settings with keys, log and index in a mirror, in place of the data folder. */
  public NodeConfiguration runningFrom(Path home) {
    if (home.equals(data.normalize())) {
      return this;
    }
    return with(
        home,
        port,
        // The data folder may have been unable to give the default.
        zone.equals(ConfigurationReader.ZONE_DEFAULT)
            ? FolderIdentity.zoneOf(home).orElse(zone)
            : zone,
        accessLog.map(
            log -> log.folder().equals(data) ? new AccessLogSettings(home, log.rotation()) : log),
        drives);
  }

  /** The settings of a node whose data folder has changed places with this drive. */
  NodeConfiguration swappedWith(Path drive) {
    var others = new ArrayList<>(drives);
    if (!Collections.replaceAll(others, drive, data.normalize())) {
      others.add(data.normalize());
    }
    var moved = runningFrom(drive);
    return with(drive, port, moved.zone, moved.accessLog, List.copyOf(others));
  }

  NodeConfiguration withStore(Optional<String> expected) {
    return with(data, port, zone, accessLog, drives, expected);
  }

  private NodeConfiguration with(
      Path data, int port, String zone, Optional<AccessLogSettings> accessLog, List<Path> drives) {
    return with(data, port, zone, accessLog, drives, store);
  }

  private NodeConfiguration with(
      Path data,
      int port,
      String zone,
      Optional<AccessLogSettings> accessLog,
      List<Path> drives,
      Optional<String> store) {
    return new NodeConfiguration(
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
        drives,
        endpoint,
        declarations,
        singleNodeZones,
        simulatedZones,
        cutOffLimit,
        hostFolder,
        clusterIdFile);
  }

  /**
   * The settings of the node through which a restore fills this folder: standalone, on a free port
   * of loopback, and without declared resources.
   */
  public NodeConfiguration forRestore() {
    return new NodeConfiguration(
        data,
        "127.0.0.1",
        /* port= */ 0,
        zone,
        region,
        /* tls= */ false,
        domains,
        account,
        rootCredentials,
        rootKey,
        /* s3= */ true,
        accounts,
        lifecycle,
        audit,
        /* accessLog= */ Optional.empty(),
        metricsBuckets,
        /* fileSystems= */ Map.of(),
        indexCache,
        strictSessions,
        newBucketsUnblocked,
        newBucketOwnership,
        /* cluster= */ Optional.empty(),
        /* store= */ Optional.empty(),
        ClientSettings.DEFAULT,
        UpkeepSettings.DEFAULT,
        drives,
        EndpointSettings.DEFAULT,
        Declarations.NONE,
        /* singleNodeZones= */ false,
        /* simulatedZones= */ false,
        ConfigurationReader.CUT_OFF_DEFAULT,
        hostFolder,
        /* clusterIdFile= */ Optional.empty());
  }
}
