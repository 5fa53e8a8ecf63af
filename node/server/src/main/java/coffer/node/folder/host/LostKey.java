package coffer.node.folder.host;

import coffer.kms.rootkey.GeneratedKeyFile;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SecretLinks;
import java.io.IOException;
import java.nio.file.Files;

/** The search for a generated root key by a command, as a start would make it. */
public final class LostKey {
  private LostKey() {}

  /**
   * Gives the host folder of a stopped node its key back, if it lacks it. Blocks.
   *
   * @param home the settings with the folder that the node runs from
   * @throws coffer.kms.rootkey.RootKeyException if this machine does not have the key
   */
  public static void restore(NodeConfiguration configuration, NodeConfiguration home) {
    if (isLost(home) && !DataFolder.inUse(home.data())) {
      try (var folder = DataFolder.open(home.data(), home.zone())) {
        new HostSecrets(configuration, folder).findKey();
      }
    }
  }

  private static boolean isLost(NodeConfiguration home) {
    var link = home.data().resolve(SecretLinks.KEY);
    if (!(home.rootKey() instanceof RootKeySource.GeneratedFile)
        || !Files.isSymbolicLink(link)
        || !Files.exists(link.resolveSibling(RootKeys.CHECK_FILE))) {
      return false;
    }
    try (var key = new GeneratedKeyFile(link).read().orElse(null)) {
      return key == null || !GeneratedKeyFile.opens(key, home.data());
    } catch (IOException denied) {
      // The command says what it may not read.
      return false;
    }
  }
}
