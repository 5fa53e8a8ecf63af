package coffer.node.cli;

import coffer.node.cli.folder.KeyCopyPlace;
import coffer.node.cli.folder.RootKeyExport;
import coffer.node.cli.folder.RootKeyTransfer;
import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.cluster.rotation.KeyReplacement;
import coffer.node.cluster.rotation.KeyStatus;
import coffer.node.cluster.rotation.PassphraseChange;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.StoppedMirrors;
import coffer.node.folder.mirror.StoppedMirrors.Change;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code coffer root-key}. */
@LocalOnly("it handles the root key")
@Command(
    name = "root-key",
    description = "Manages the root key. All actions except export and status need a stopped node.",
    subcommands = {
      RootKeyCommand.Export.class,
      RootKeyCommand.Move.class,
      RootKeyCommand.Passphrase.class,
      RootKeyCommand.Rotate.class,
      RootKeyCommand.Status.class
    })
final class RootKeyCommand {
  private static final String NEW_PASSPHRASE =
      "file with the new passphrase, or - for the standard input; COFFER_ROOT_PASSPHRASE holds the"
          + " current one";

  @Command(
      name = "export",
      description = {
        "Writes a copy of the root key, and records that you have one.",
        "A backup that does not contain the sealed key fails until then."
      })
  static final class Export implements Runnable {
    @Parameters(
        paramLabel = "FILE",
        description = "a new file outside the store and its backups, or - for the standard output")
    private String file = "";

    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      var remarks = file.equals(RootKeyExport.PIPE) ? System.err : System.out;
      new RootKeyExport(
              folder.settingsWithKey(),
              new KeyCopyPlace(folder.configured()),
              System.out,
              text -> remarks.println("coffer: " + text))
          .to(file, Clock.systemUTC().instant());
    }
  }

  @Command(
      name = "move",
      description = "Moves the root key to a file, under a passphrase, or under an external key.")
  static final class Move implements Runnable {
    @Option(names = "--data", paramLabel = "DIR", description = "data folder (default: data)")
    private @Nullable String data;

    @Option(names = "--drive", paramLabel = "DIR", description = FolderOptions.DRIVE)
    private List<String> drives = new ArrayList<>();

    @Option(names = "--host-folder", hidden = true, description = "host folder of that node")
    private @Nullable String hostFolder;

    @Option(names = "--config", paramLabel = "FILE", description = "the new configuration file")
    private @Nullable String config;

    @Option(
        names = "--from",
        paramLabel = "FILE",
        description =
            "the previous configuration file, if it sets root-key-file or root-key-seal (default:"
                + " the key in the data folder)")
    private @Nullable String from;

    @Override
    public void run() {
      RootKeyTransfer.run(
          data, drives, hostFolder, from, config, System.getenv(), RootKeyCommand::tell);
    }
  }

  @Command(name = "passphrase", description = "Changes the passphrase of the root key.")
  static final class Passphrase implements Runnable {
    @Option(names = "--new-passphrase-file", paramLabel = "FILE", description = NEW_PASSPHRASE)
    private @Nullable Path newPassphrase;

    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      var file = newPassphrase;
      if (file == null) {
        throw new StartException("coffer root-key passphrase needs --new-passphrase-file");
      }
      change(folder, Change.KEYS, home -> tell(PassphraseChange.run(home, file)));
    }
  }

  @Command(
      name = "rotate",
      description = "Replaces the root key with a new one, and rewraps the keys that it protects.")
  static final class Rotate implements Runnable {
    @Option(
        names = "--new-key",
        paramLabel = "FILE",
        description =
            "a key file, or a copy of root-key, root-key.sealed or root-key.wrapped of the node"
                + " that was rotated first (default: a random key)")
    private @Nullable Path newKey;

    @Option(names = "--new-passphrase-file", paramLabel = "FILE", description = NEW_PASSPHRASE)
    private @Nullable Path newPassphrase;

    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      change(
          folder,
          Change.KEYS_AND_INDEX,
          home ->
              new KeyReplacement(
                      home,
                      locked -> new HostSecrets(folder.configured(), locked),
                      Optional.ofNullable(newKey),
                      Optional.ofNullable(newPassphrase),
                      Clock.systemUTC(),
                      RootKeyCommand::tell)
                  .run());
    }
  }

  @Command(
      name = "status",
      description =
          "Shows the root key's fingerprint, and the progress of a rotation on each node.")
  static final class Status implements Runnable {
    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      var home = folder.settingsWithKey();
      KeyStatus.of(home).forEach(System.out::println);
      KeyStatus.withoutHostFolder(folder.configured(), home).ifPresent(System.out::println);
    }
  }

  private static void change(
      FolderOptions folder, Change change, Consumer<NodeConfiguration> command) {
    StoppedMirrors.change(folder.configured(), change, command, RootKeyCommand::tell);
  }

  private static void tell(String text) {
    System.out.println("coffer: " + text);
  }
}
