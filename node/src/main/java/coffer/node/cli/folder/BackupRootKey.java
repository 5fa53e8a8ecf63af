package coffer.node.cli.folder;

import coffer.kms.durable.DurableFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.format.Manifest;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The root key of a backup, as the operator gives it to a command that has no node to ask. */
public final class BackupRootKey {
  private final Manifest manifest;
  private final RootKeySource source;

  /** Empty for a root key that is outside of data folders. */
  private final Optional<KeptRootKey> kept;

  /**
   * @param keyFile the operator's copy of the root key's file, if data folders have one
   * @throws StartException when that is missing, or does not fit the source
   */
  public BackupRootKey(Manifest manifest, RootKeySource source, Optional<Path> keyFile) {
    this.manifest = manifest;
    this.source = source;
    kept = KeptRootKey.of(source, keyFile);
  }

  /**
   * Opens the key without writing to a data folder.
   *
   * @throws StartException when it cannot be opened, or is not that of the backup
   */
  public RootKey open() throws IOException {
    var aside = Files.createTempDirectory("coffer-restore-");
    try {
      writeTo(aside);
      var rootKey = RootKeys.open(source, aside);
      if (!rootKey.recognition().equals(manifest.rootKey())) {
        var given = rootKey.fingerprint();
        rootKey.close();
        throw new StartException(
            "this is not the root key that backup "
                + manifest.id()
                + " was made with: it needs "
                + manifest.fingerprint()
                + ", and this is "
                + given
                + "; nothing was written");
      }
      return rootKey;
    } catch (RootKeyException refused) {
      var reason = String.valueOf(refused.getMessage());
      throw new StartException(
          kept.map(file -> file.named(reason, aside)).orElse(reason) + "; nothing was written");
    } finally {
      DataFolder.delete(aside);
    }
  }

  /** Writes the file that the root key is opened from, if data folders have one. */
  void writeTo(Path folder) throws IOException {
    if (kept.isPresent()) {
      kept.get().copyTo(folder);
    } else if (source instanceof RootKeySource.Outside) {
      var content = manifest.sealed().get(RootKeys.WRAPPED_FILE);
      if (content == null) {
        throw new StartException(
            "backup "
                + manifest.id()
                + " was made with a root key that was not sealed by an external key: restore it"
                + " with that key, then use coffer root-key move; nothing was written");
      }
      DurableFile.replace(folder.resolve(RootKeys.WRAPPED_FILE), content);
    }
  }
}
