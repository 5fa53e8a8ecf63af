package coffer.node.cli.folder;

import coffer.kms.rootkey.PrivateFile;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.stage.Reason;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The operator's copy of the file in which a data folder has its root key. Backups do not contain
 * it.
 *
 * @param copy of any name
 * @param name of the file in a data folder
 */
record KeptRootKey(Path copy, String name) {
  /**
   * Returns the copy; empty for a key file of the configuration, which needs none, and for a key
   * that is sealed outside and whose copy is in the backup.
   *
   * @throws StartException when the file is missing or does not fit the settings
   */
  static Optional<KeptRootKey> of(RootKeySource source, Optional<Path> copy) {
    return switch (source) {
      case KeyFile file -> Optional.empty();
      case Outside outside ->
          copy.map(file -> required(copy, RootKeys.WRAPPED_FILE, "in addition to root-key-seal, "));
      case GeneratedFile() -> {
        var kept = required(copy, RootKeys.GENERATED_FILE, "");
        if (kept.isEncrypted()) {
          throw new StartException(
              kept.copy + " is encrypted with a passphrase: set COFFER_ROOT_PASSPHRASE");
        }
        yield Optional.of(kept);
      }
      case Passphrase passphrase -> {
        var kept = required(copy, RootKeys.SEALED_FILE, "in addition to COFFER_ROOT_PASSPHRASE, ");
        if (!kept.isEncrypted()) {
          throw new StartException(
              kept.copy
                  + " is not encrypted with a passphrase: unset COFFER_ROOT_PASSPHRASE, or name a"
                  + " copy of root-key.sealed");
        }
        yield Optional.of(kept);
      }
    };
  }

  private static KeptRootKey required(Optional<Path> copy, String name, String beside) {
    var file =
        copy.orElseThrow(
            () ->
                new StartException(
                    "the root key is not in the backup: "
                        + beside
                        + "name the copy of the file "
                        + name
                        + " with --root-key, or configure the key as for coffer serve"));
    if (!Files.isRegularFile(file)) {
      throw new StartException("--root-key " + file + ": there is no such file");
    }
    return new KeptRootKey(file, name);
  }

  private boolean isEncrypted() {
    return RootKeys.isSealed(content());
  }

  private byte[] content() {
    try {
      return PrivateFile.read(copy, RootKeys.FILE_BYTES_MAX);
    } catch (IOException failed) {
      throw new StartException("--root-key " + copy + " cannot be read: " + Reason.of(failed));
    }
  }

  /** Puts the file where a node of that data folder looks for it. */
  void copyTo(Path folder) throws IOException {
    PrivateFile.write(folder.resolve(name), content());
  }

  /** A message about the file in a data folder, as one about the operator's copy. */
  String named(String message, Path folder) {
    return message.replace(folder.resolve(name).toString(), copy.toString());
  }
}
