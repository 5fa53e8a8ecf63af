package coffer.node.config;

import coffer.http.Monitoring.OpenTo;
import coffer.policy.Loopback;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What the port for clients shows to a network.
 *
 * @param tlsByDefault whether it has TLS only because no setting says otherwise
 * @param monitoringIsPublic whether the operator has opened status and metrics to everybody
 */
@NullMarked
public record Exposure(boolean tlsByDefault, boolean monitoringIsPublic) {
  static final Exposure DEFAULT = new Exposure(false, false);

  /** Set by the lab and the benchmarks, whose network namespaces are as private as loopback. */
  private static final boolean PRIVATE_NETWORK = Boolean.getBoolean("coffer.private-network");

  static Exposure of(NodeOptions options, SettingsFile file, boolean tls, ClientSettings clients) {
    return new Exposure(
        tls && statedTls(options, file, clients).isEmpty(),
        !file.find(MonitoringSettings.GROUP)
            .flatMap(MonitoringSettings::required)
            .orElse(!PRIVATE_NETWORK));
  }

  /** Whether the port has TLS. Beyond loopback it has, unless a proxy is there to provide it. */
  static boolean hasTls(
      NodeOptions options, SettingsFile file, String host, ClientSettings clients) {
    return statedTls(options, file, clients)
        .orElse(!Loopback.isHost(host) && !PRIVATE_NETWORK && clients.proxies().blocks().isEmpty());
  }

  private static Optional<Boolean> statedTls(
      NodeOptions options, SettingsFile file, ClientSettings clients) {
    if (options.noTls() && (options.tls() || clients.certificate().isPresent())) {
      throw new StartException("--no-tls excludes --tls and " + ClientSettings.CERTIFICATE);
    }
    if (options.tls() || options.noTls() || clients.certificate().isPresent()) {
      return Optional.of(!options.noTls());
    }
    return file.optionalFlag("tls");
  }

  /** Who reads status and metrics without authentication. */
  public OpenTo monitoring(MonitoringSettings settings) {
    if (settings.requireAuthentication()) {
      return OpenTo.NOBODY;
    }
    return monitoringIsPublic ? OpenTo.EVERYBODY : OpenTo.THIS_MACHINE;
  }

  /**
   * Refuses an upgrade that would cut off the clients of a store. Only reads the folder.
   *
   * @throws StartException if an earlier release served the folder without TLS under these settings
   */
  public void requireSameProtocol(Path folder, String host) {
    if (tlsByDefault && FolderIdentity.precedesTlsByDefault(folder)) {
      throw new StartException(
          ("the setting tls is missing. Without it, the release that last served %s used plain"
                  + " HTTP at %s, but this one uses HTTPS. Set tls = true (--tls) and give the"
                  + " clients an https:// URL and the authority's certificate, or keep plain HTTP"
                  + " with tls = false (--no-tls). The data folder is unchanged")
              .formatted(folder, host));
    }
  }
}
