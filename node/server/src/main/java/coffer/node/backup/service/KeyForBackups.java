package coffer.node.backup.service;

import coffer.kms.rootkey.PassphraseRule;
import coffer.kms.rootkey.RootKeyCopy;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a node's backups get of its root key.
 *
 * @param underPassphrase the file {@code root-key.sealed}, if they may have it
 */
record KeyForBackups(RootKeySource source, Map<String, byte[]> underPassphrase) {
  /** Call it at the start, which has just shown that the passphrase opens the file. */
  static KeyForBackups read(RootKeySource source, Path data) {
    if (!(source instanceof Passphrase(char[] characters) && PassphraseRule.accepts(characters))) {
      return new KeyForBackups(source, Map.of());
    }
    var file = data.resolve(RootKeys.SEALED_FILE);
    try {
      return new KeyForBackups(
          source, Map.of(RootKeys.SEALED_FILE, PrivateFile.read(file, RootKeys.FILE_BYTES_MAX)));
    } catch (IOException failed) {
      throw new StartException("cannot read " + file + ": " + Reason.of(failed));
    }
  }

  /** Returns the encrypted files of a backup, with the key under its passphrase. */
  Map<String, byte[]> addedTo(Map<String, byte[]> sealed) {
    var all = new LinkedHashMap<>(sealed);
    all.putAll(underPassphrase);
    return all;
  }

  /**
   * @param sealed the encrypted files of a backup
   */
  KeyCustody custody(Map<String, byte[]> sealed, boolean exported) {
    var own =
        switch (source) {
          case GeneratedFile _, KeyFile _ -> KeyCustody.ON_MACHINE;
          case Passphrase _ ->
              underPassphrase.isEmpty() ? KeyCustody.WEAK_PASSPHRASE : KeyCustody.IN_BACKUP;
          case Outside _ when source.isLost() -> KeyCustody.LOST_SEAL;
          case Outside _ ->
              RootKeyCopy.opensElsewhere(sealed.getOrDefault(RootKeys.WRAPPED_FILE, new byte[0]))
                  ? KeyCustody.IN_BACKUP
                  : KeyCustody.MACHINE_SEAL;
        };
    return exported && !own.isSaved() ? KeyCustody.EXPORTED : own;
  }
}
