package coffer.node.config;

import coffer.http.declared.Declarations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All settings of a node: the {@link NodeSettings}, and those that are newer than release 0.4.0.
 * New settings belong here. This is a class because a released record cannot gain a component
 * without breaking the programs that match it with a pattern.
 */
public final class NodeConfiguration {
  /** The variable that overrides the setting {@code single-node-zones}. */
  static final String SINGLE_NODE_ZONES_VARIABLE = "COFFER_SINGLE_NODE_ZONES";

  static final String SINGLE_NODE_ZONES = "single-node-zones";
  static final String SIMULATED_ZONES_VARIABLE = "COFFER_SIMULATED_ZONES";
  static final String SIMULATED_ZONES = "simulated-zones";

  static final String CUT_OFF_LIMIT = "cut-off-limit";
  private static final Duration CUT_OFF_DEFAULT = Duration.ofHours(24);

  private final NodeSettings settings;
  private final EndpointSettings endpoint;
  private final Declarations declarations;
  private final boolean singleNodeZones;
  private final boolean simulatedZones;
  private final Duration cutOffLimit;
  private final HostFolder hostFolder;
  private final Optional<Path> clusterIdFile;

  private NodeConfiguration(
      NodeSettings settings,
      EndpointSettings endpoint,
      Declarations declarations,
      boolean singleNodeZones,
      boolean simulatedZones,
      Duration cutOffLimit,
      HostFolder hostFolder,
      Optional<Path> clusterIdFile) {
    this.settings = settings;
    this.endpoint = endpoint;
    this.declarations = declarations;
    this.singleNodeZones = singleNodeZones;
    this.simulatedZones = simulatedZones;
    this.cutOffLimit = cutOffLimit;
    this.hostFolder = hostFolder;
    this.clusterIdFile = clusterIdFile;
  }

  /**
   * Resolves the settings: the command line takes precedence over environment, configuration file
   * and defaults. The default zone is that of an existing data folder.
   *
   * @throws StartException for an invalid value
   */
  public static NodeConfiguration of(NodeOptions options, Map<String, String> variables) {
    var environment = Environment.of(variables);
    var file = SettingsFile.read(options.config());
    var settings = NodeSettings.of(options, file, environment);
    return new NodeConfiguration(
        settings,
        EndpointSettings.of(file, environment, Exposure.of(options, file, settings)),
        DeclarationSettings.of(file, environment, settings),
        environment
            .setting(SINGLE_NODE_ZONES_VARIABLE)
            .map(Setting::flag)
            .orElse(file.flag(SINGLE_NODE_ZONES)),
        environment
            .setting(SIMULATED_ZONES_VARIABLE)
            .map(Setting::flag)
            .orElse(file.flag(SIMULATED_ZONES)),
        file.find(CUT_OFF_LIMIT).map(NodeConfiguration::cutOffLimit).orElse(CUT_OFF_DEFAULT),
        HostFolder.of(options, file, environment),
        options.clusterIdPath());
  }

  private static Duration cutOffLimit(Setting setting) {
    var limit = setting.duration();
    if (limit.toMinutes() < 1 || limit.compareTo(Duration.ofDays(3650)) > 0) {
      throw setting.invalid("from 1m to 3650d");
    }
    return limit;
  }

  /** How long a node of a cluster serves by keys that the region has not confirmed. */
  public Duration cutOffLimit() {
    return cutOffLimit;
  }

  /** Returns these settings with the defaults of all newer ones. */
  public static NodeConfiguration of(NodeSettings settings) {
    return new NodeConfiguration(
        settings,
        EndpointSettings.DEFAULT,
        Declarations.NONE,
        false,
        false,
        CUT_OFF_DEFAULT,
        HostFolder.usual(),
        Optional.empty());
  }

  public NodeSettings settings() {
    return settings;
  }

  /** This method and its result are not part of the Java API. */
  public EndpointSettings endpoint() {
    return endpoint;
  }

  /** This method and its result are not part of the Java API. */
  public Declarations declarations() {
    return declarations;
  }

  /** Whether a cluster takes new directory buckets in a zone of one node. */
  public boolean singleNodeZones() {
    return singleNodeZones;
  }

  /** Whether the fault tolerance takes this node for a machine with disks of its own. */
  public boolean simulatedZones() {
    return simulatedZones;
  }

  /** Replaces the {@link NodeSettings}, and keeps the newer settings. */
  public NodeConfiguration with(NodeSettings other) {
    return new NodeConfiguration(
        other,
        endpoint,
        declarations,
        singleNodeZones,
        simulatedZones,
        cutOffLimit,
        hostFolder,
        clusterIdFile);
  }

  /** This method and its result are not part of the Java API. */
  public HostFolder hostFolder() {
    return hostFolder;
  }

  /** This method is not part of the Java API. */
  public NodeConfiguration withHostFolder(HostFolder other) {
    return new NodeConfiguration(
        settings,
        endpoint,
        declarations,
        singleNodeZones,
        simulatedZones,
        cutOffLimit,
        other,
        clusterIdFile);
  }

  Optional<ClusterIdFile> clusterIdFile() {
    return clusterIdFile.map(ClusterIdFile::new);
  }

  /**
   * For {@link NodeSettings}, which cannot tell TLS by default from TLS by a setting, and has the
   * id from a {@link ClusterIdFile} but not the file.
   *
   * @throws StartException as a start with this configuration would
   */
  NodeConfiguration withTlsStated() {
    var exposure = endpoint.exposure();
    exposure.requireSameProtocol(settings.data(), settings.host());
    return new NodeConfiguration(
        settings,
        endpoint.with(new Exposure(false, exposure.monitoringIsPublic())),
        declarations,
        singleNodeZones,
        simulatedZones,
        cutOffLimit,
        hostFolder,
        Optional.empty());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeConfiguration that
        && settings.equals(that.settings)
        && endpoint.equals(that.endpoint)
        && declarations.equals(that.declarations)
        && singleNodeZones == that.singleNodeZones
        && simulatedZones == that.simulatedZones
        && cutOffLimit.equals(that.cutOffLimit)
        && hostFolder.equals(that.hostFolder)
        && clusterIdFile.equals(that.clusterIdFile);
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        settings,
        endpoint,
        declarations,
        singleNodeZones,
        simulatedZones,
        cutOffLimit,
        hostFolder,
        clusterIdFile);
  }
}
