package coffer.node.cluster.rotation;

import coffer.kms.rootkey.PassphraseRule;
import coffer.kms.rootkey.RootKeyMove;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.SecretFile;
import coffer.node.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The change of the passphrase that a stopped node has its root key under. */
public final class PassphraseChange {
  private PassphraseChange() {}

  /**
   * Changes the passphrase; may be repeated. Blocks.
   *
   * @param file has the new passphrase
   * @return a sentence about what was done
   */
  public static String run(NodeConfiguration settings, Path file) {
    var data = settings.data();
    DataFolder.clusterIdOf(data);
    var sealed = data.resolve(RootKeys.SEALED_FILE);
    if (Files.notExists(sealed)) {
      throw new StartException(
          "the root key of " + data + " has no passphrase: coffer root-key move gives it one");
    }
    if (!(settings.rootKey() instanceof Passphrase present)) {
      throw new StartException("set COFFER_ROOT_PASSPHRASE to the current passphrase");
    }
    var next = read(file, present);
    try (var folder = DataFolder.open(data, settings.zone())) {
      return RootKeyMove.changePassphrase(present, next, folder.path())
          ? ("the root key has the new passphrase: start the node with it, and make a backup. Until"
                  + " then your backups need the old one, which still opens them and your copies"
                  + " of %s")
              .formatted(sealed)
          : "the root key has the new passphrase already";
    }
  }

  /** Reads the only line of a file, which must differ from the present passphrase. */
  static Passphrase read(Path file, Passphrase present) {
    var option = "--new-passphrase-file " + file;
    var line = SecretFile.read("--new-passphrase-file", file);
    // Whoever copies it into a variable would lose these, and with them the root key.
    if (!line.equals(line.strip()) || line.chars().anyMatch(Character::isISOControl)) {
      throw new StartException(
          option + " must be one line, without control characters or spaces at its ends");
    }
    if (Arrays.equals(line.toCharArray(), present.characters())) {
      throw new StartException(
          option + " has the passphrase of COFFER_ROOT_PASSPHRASE, which must be the old one");
    }
    PassphraseRule.require(line.toCharArray());
    return new Passphrase(line.toCharArray());
  }
}
