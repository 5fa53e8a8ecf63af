package coffer.node.start;

import coffer.node.config.StartException;
import coffer.node.object.filesystem.ServedFolders;
import coffer.node.upgrade.PeerReleases;
import coffer.stage.Reason;
import java.io.IOException;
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
    PeerReleases.requireSupported(
        peering.others(), peering.calls(), "Upgrade the cluster before this node joins it");
    EssentialSettings.of(settings).requireSameAs(peering.others(), peering.calls());
    opened.run().platform().ports().requireFree(peering.self().host(), peering.self().raftPort());
    SettingsTrial.tryClientSettings(opened.locked());
    if (settings.tls()) {
      opened.openAuthority().endpoint(EndpointHosts.of(settings.domains(), settings.host()));
    }
    if (!settings.fileSystems().isEmpty()) {
      var streams = Materializer.matFromSystem(system);
      try {
        new ServedFolders(
                settings.account(), settings.fileSystems(), Set.of(), streams, opened.wallClock())
            .close();
      } catch (IOException failed) {
        throw new StartException(Reason.of(failed));
      }
    }
  }
}
