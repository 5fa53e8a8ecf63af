package coffer.node.cli;

import coffer.node.cli.folder.RootKeyTransfer;
import coffer.node.cluster.rotation.KeyReplacement;
import coffer.node.cluster.rotation.KeyStatus;
import coffer.node.cluster.rotation.PassphraseChange;
import coffer.node.config.NodeOptions;
import coffer.node.config.NodeSettings;
import coffer.node.config.OffsetClock;
import coffer.node.config.StartException;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.mirror.StoppedMirrors;
import coffer.node.folder.mirror.StoppedMirrors.Change;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer root-key}. */
@Command(
    name = "root-key",
    customSynopsis = "coffer root-key (move|passphrase|rotate|status) [OPTIONS]",
    description = {
      "Manages the root key. All actions except status need a stopped node.",
      "  move        moves it to a file, under a passphrase, or under an external key",
      "  passphrase  changes its passphrase",
      "  rotate      replaces it with a new one, and rewraps the keys that it protects",
      "  status      shows its fingerprint, and the progress of a rotation on each node"
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class RootKeyCommand implements Runnable {
  @Parameters(arity = "0..1", hidden = true)
  private String action = "";

  @Option(names = "--data", paramLabel = "DIR", description = "data folder (default: data)")
  private @Nullable String data;

  @Option(names = "--drive", paramLabel = "DIR", description = FolderOptions.DRIVE)
  private List<String> drives = new ArrayList<>();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "configuration file of the node; for move, the new one")
  private @Nullable String config;

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description =
          "move: the previous configuration file, if it sets root-key-file or root-key-seal"
              + " (default: the key in the data folder)")
  private @Nullable String from;

  @Option(
      names = "--new-key",
      paramLabel = "FILE",
      description =
          "rotate: a key file, or a copy of root-key, root-key.sealed or root-key.wrapped of the"
              + " node that was rotated first (default: a random key)")
  private @Nullable Path newKey;

  @Option(
      names = "--new-passphrase-file",
      paramLabel = "FILE",
      description = "file with the new passphrase; COFFER_ROOT_PASSPHRASE holds the current one")
  private @Nullable Path newPassphrase;

  @Override
  public void run() {
    switch (action) {
      case "move" -> {
        refuse("--new-key", newKey);
        refuse("--new-passphrase-file", newPassphrase);
        RootKeyTransfer.run(data, drives, from, config, System.getenv(), RootKeyCommand::tell);
      }
      case "passphrase" -> {
        refuse("--from", from);
        refuse("--new-key", newKey);
        if (newPassphrase == null) {
          throw new StartException("coffer root-key passphrase needs --new-passphrase-file");
        }
        var file = newPassphrase;
        change(Change.KEYS, home -> tell(PassphraseChange.run(home, file)));
      }
      case "rotate" -> {
        refuse("--from", from);
        change(
            Change.KEYS_AND_INDEX,
            home ->
                new KeyReplacement(
                        home,
                        Optional.ofNullable(newKey),
                        Optional.ofNullable(newPassphrase),
                        OffsetClock.system(),
                        RootKeyCommand::tell)
                    .run());
      }
      case "status" -> {
        refuse("--from", from);
        refuse("--new-key", newKey);
        refuse("--new-passphrase-file", newPassphrase);
        KeyStatus.of(Home.find(settings())).forEach(System.out::println);
      }
      default ->
          throw new StartException("coffer root-key needs move, passphrase, rotate or status");
    }
  }

  private void refuse(String option, @Nullable Object value) {
    if (value != null) {
      throw new StartException("coffer root-key " + action + " takes no " + option);
    }
  }

  private void change(Change change, Consumer<NodeSettings> command) {
    StoppedMirrors.change(settings(), change, command, RootKeyCommand::tell);
  }

  private NodeSettings settings() {
    return NodeSettings.of(NodeOptions.ofFolder(data, config, drives), System.getenv());
  }

  private static void tell(String text) {
    System.out.println("coffer: " + text);
  }
}
