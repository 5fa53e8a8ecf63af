package coffer.node.start;

import coffer.http.observe.accesslog.AccessLog;
import coffer.node.config.AccessLogSettings;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Tries settings before a step that cannot be undone: the upgrade of the data folder, or the
 * joining of a cluster. Each method throws the {@link StartException} that the start would.
 */
@NullMarked
final class SettingsTrial {
  private static final int CLUSTER_PORTS = 3;

  private SettingsTrial() {}

  /** Tries the settings for clients, and the ports between nodes if the node has any. */
  static void run(LockedFolder folder, Optional<InetSocketAddress> clusterAddress) {
    tryClientSettings(folder);
    clusterAddress.ifPresent(
        first -> {
          for (int port = 0; port < CLUSTER_PORTS; port++) {
            folder
                .run()
                .platform()
                .ports()
                .requireFree(first.getHostString(), first.getPort() + port);
          }
        });
  }

  /** Tries the port for clients, the configured accounts and the access log. */
  static void tryClientSettings(LockedFolder folder) {
    var settings = folder.settings();
    var platform = folder.run().platform();
    platform.ports().requireFree(settings.host(), settings.port());
    var root =
        settings
            .rootCredentials()
            .or(() -> RootCredentials.saved(folder.data().path()))
            .orElseGet(RootCredentials::generate);
    var _ = ConfiguredAccounts.of(settings, root).identities();
    settings.accessLog().ifPresent(log -> tryAccessLog(log, platform.clocks().wall()));
  }

  private static void tryAccessLog(AccessLogSettings log, Clock clock) {
    try {
      new AccessLog(log.folder(), false, log.rotation(), clock).close();
    } catch (IOException failed) {
      throw new StartException("cannot open the access log: " + Reason.of(failed));
    }
  }
}
