package coffer.node.start;

import coffer.http.observe.accesslog.AccessLog;
import coffer.kms.stage.Reason;
import coffer.node.config.AccessLogSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import coffer.node.object.filesystem.ServedFolders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.Materializer;

/**
 * A trial of the settings that a start uses only after it has joined, so that no mistake in them
 * leaves a member behind.
 */
final class JoinTrial {
  private JoinTrial() {}

  /**
   * @throws StartException as the start would
   */
  static void run(OpenedFolder opened, PeerEndpoint peering, ActorSystem<?> system) {
    var settings = opened.settings();
    PeerReleases.requireSupported(peering.others(), peering.calls());
    EssentialSettings.of(settings).requireSameAs(peering.others(), peering.calls());
    requireFree(peering.self().host(), peering.self().raftPort());
    tryClientSettings(settings, opened.folder(), opened.clock());
    if (settings.tls()) {
      opened.authority().endpoint(EndpointHosts.of(settings.domains(), settings.host()));
    }
    if (!settings.fileSystems().isEmpty()) {
      var streams = Materializer.matFromSystem(system);
      try {
        new ServedFolders(
                settings.account(), settings.fileSystems(), Set.of(), streams, opened.clock())
            .close();
      } catch (IOException failed) {
        throw new StartException(Reason.of(failed));
      }
    }
  }

  /** Tries the port for clients, the configured accounts and the access log. */
  static void tryClientSettings(NodeConfiguration settings, DataFolder folder, Clock clock) {
    requireFree(settings.host(), settings.port());
    KeyServices.requireValidAccounts(
        settings,
        settings
            .rootCredentials()
            .or(() -> RootCredentials.saved(folder.path()))
            .orElseGet(RootCredentials::generate));
    settings.accessLog().ifPresent(log -> tryAccessLog(log, clock));
  }

  private static void tryAccessLog(AccessLogSettings log, Clock clock) {
    try {
      new AccessLog(log.folder(), false, log.rotation(), clock).close();
    } catch (IOException failed) {
      throw new StartException("cannot open the access log: " + Reason.of(failed));
    }
  }

  static void requireFree(String host, int port) {
    try (var trial = new ServerSocket()) {
      trial.setReuseAddress(true);
      trial.bind(new InetSocketAddress(host, port));
    } catch (IOException taken) {
      throw ListenFailure.of(host, port, taken);
    }
  }
}
