package coffer.node.cli.folder;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.SecretFile;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.StoppedMirrors;
import coffer.node.folder.mirror.StoppedMirrors.Change;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The change of where a stopped node has its root key, from what one configuration file says to
 * what another says. A passphrase in the environment is that of the side that is configured to have
 * none of the other sources.
 */
public final class RootKeyTransfer {
  private static final String PASSPHRASE = "COFFER_ROOT_PASSPHRASE";

  private final Map<String, String> environment;
  private final Optional<RootKeySource> passphrase;

  private RootKeyTransfer(Map<String, String> variables) {
    environment = new HashMap<>(variables);
    environment.keySet().removeAll(List.of(PASSPHRASE, PASSPHRASE + "_FILE"));
    passphrase =
        SecretFile.ofVariable(PASSPHRASE, variables)
            .map(text -> new Passphrase(text.toCharArray()));
  }

  /**
   * Moves the root key. Blocks.
   *
   * @param from the configuration file until now; null for what lies in the data folder
   * @param to the configuration file from now on; null for none
   * @param tell receives sentences about what was done
   */
  public static void run(
      @Nullable String data,
      List<String> drives,
      @Nullable String hostFolder,
      @Nullable String from,
      @Nullable String to,
      Map<String, String> environment,
      Consumer<String> tell) {
    var transfer = new RootKeyTransfer(environment);
    var options = NodeOptions.ofFolder(data, to, drives).withHostFolder(hostFolder);
    var settings = NodeConfiguration.of(options, transfer.environment);
    var before =
        Optional.ofNullable(from)
            .map(file -> transfer.settings(settings.data().toString(), drives, file).rootKey());
    StoppedMirrors.change(
        settings, Change.KEYS, home -> tell.accept(transfer.run(settings, home, before)), tell);
  }

  private String run(
      NodeConfiguration configured, NodeConfiguration settings, Optional<RootKeySource> before) {
    var folder = settings.data();
    DataFolder.clusterIdOf(folder);
    try (var locked = DataFolder.open(folder, settings.zone())) {
      var old = before.orElseGet(() -> inFolder(folder));
      var source = old instanceof GeneratedFile ? inFolder(folder) : old;
      var target =
          settings.rootKey() instanceof GeneratedFile && !(source instanceof Passphrase)
              ? passphrase.orElse(settings.rootKey())
              : settings.rootKey();
      if (source.equals(target)) {
        throw new StartException("the root key is " + described(target, folder) + " already");
      }
      new HostSecrets(configured, locked).moveKey(source, target);
      var rest =
          source instanceof KeyFile(var file) && Files.exists(file)
              ? "; " + file + " is no longer used"
              : "";
      return "the root key is now " + described(target, folder) + rest;
    }
  }

  private NodeConfiguration settings(
      @Nullable String data, List<String> drives, @Nullable String config) {
    return NodeConfiguration.of(NodeOptions.ofFolder(data, config, drives), environment);
  }

  /** The source that the files in the data folder belong to. */
  private RootKeySource inFolder(Path folder) {
    if (Files.exists(folder.resolve(RootKeys.GENERATED_FILE))) {
      return new GeneratedFile();
    }
    if (Files.exists(folder.resolve(RootKeys.SEALED_FILE))) {
      return passphrase.orElseThrow(
          () -> new StartException("the root key has a passphrase: set " + PASSPHRASE));
    }
    throw new StartException(
        "the root key is not in "
            + folder
            + ": pass the node's previous configuration file with --from");
  }

  private static String described(RootKeySource source, Path folder) {
    return switch (source) {
      case GeneratedFile() ->
          "in " + SecretLinks.target(folder.resolve(RootKeys.GENERATED_FILE)) + ", unprotected";
      case Passphrase secret -> "under the passphrase of " + PASSPHRASE;
      case KeyFile(var file) -> "in " + file + ": keep a copy of it elsewhere";
      case Outside(var seal) -> "sealed by " + seal.name();
    };
  }
}
