package coffer.node.cli;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.stage.Reason;
import coffer.node.backup.BackupKeys;
import coffer.node.backup.format.Manifest;
import coffer.node.cli.folder.BackupRootKey;
import coffer.node.config.NodeSettings;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The search for the keys with which {@code coffer backup verify} opens an index: at the node of
 * {@code --data} or of the folder that the backup was made from, else in the root key.
 *
 * @param settings asked only when keys are needed
 * @param keyFile as {@code --root-key} names it
 */
record VerifyKeys(
    Supplier<NodeSettings> settings, Optional<Path> keyFile, Consumer<String> report) {
  /** Says why a key file that was given is of no use. */
  Optional<BackupKeys> of(Manifest manifest) {
    try {
      var node = settings.get();
      var folders =
          Stream.concat(Stream.of(node.data()), Stream.ofNullable(manifest.folder()).map(Path::of))
              .toList();
      var served = folders.stream().flatMap(data -> BackupKeys.ofNode(data, manifest).stream());
      var found = served.findFirst();
      if (found.isPresent()) {
        return found;
      }
      var name =
          node.rootKey() instanceof RootKeySource.GeneratedFile
              ? RootKeys.GENERATED_FILE
              : RootKeys.SEALED_FILE;
      var file =
          keyFile.or(
              () ->
                  folders.stream()
                      .map(data -> data.resolve(name))
                      .filter(Files::exists)
                      .findFirst());
      return Optional.of(BackupKeys.of(new BackupRootKey(manifest, node.rootKey(), file).open()));
    } catch (IOException | StartException none) {
      if (keyFile.isPresent()) {
        report.accept(Reason.of(none));
      }
      return Optional.empty();
    }
  }
}
