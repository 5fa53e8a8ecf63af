package coffer.node.cluster.join;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.SecretLinks;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The files of the root key for a joining node, as in the data folder.
 *
 * @param form which of the files {@code key} is
 * @param key for {@link Form#GIVEN}: {@code root-key.wrapped}, or nothing
 * @param check {@code root-key.check}, with which {@link RootKeys#open} detects a wrong key or
 *     passphrase
 */
public record RootKeyShare(Form form, byte[] key, byte[] check) {
  /** The way in which a cluster's nodes get the root key. */
  public enum Form {
    /** From {@code root-key}: the key in plaintext. */
    GENERATED,
    /**
     * From {@code root-key.sealed}, with the passphrase, which the operator provides on each node.
     */
    SEALED,
    /**
     * From a key file that the operator provides on each node, or from {@code root-key.wrapped}
     * with a key outside Coffer that all nodes use.
     */
    GIVEN
  }

  /** Reads this node's own files, which {@link RootKeys#open} has created. Blocks. */
  public static RootKeyShare of(RootKeySource source, Path dataDir) {
    try {
      var check = PrivateFile.read(dataDir.resolve(RootKeys.CHECK_FILE), RootKeys.FILE_BYTES_MAX);
      return switch (source) {
        case GeneratedFile() ->
            new RootKeyShare(Form.GENERATED, read(dataDir, RootKeys.GENERATED_FILE), check);
        case Passphrase passphrase ->
            new RootKeyShare(Form.SEALED, read(dataDir, RootKeys.SEALED_FILE), check);
        case KeyFile file -> new RootKeyShare(Form.GIVEN, new byte[0], check);
        case Outside outside ->
            new RootKeyShare(Form.GIVEN, read(dataDir, RootKeys.WRAPPED_FILE), check);
      };
    } catch (IOException failed) {
      throw new StartException("cannot read the root key in " + dataDir + ": " + Reason.of(failed));
    }
  }

  private static byte[] read(Path dataDir, String name) throws IOException {
    return PrivateFile.read(dataDir.resolve(name), RootKeys.FILE_BYTES_MAX);
  }

  /**
   * Writes the files to a new data folder, for {@link RootKeys#open}; may be repeated.
   *
   * @throws StartException when the folder has another root key, or {@code source} differs from how
   *     the cluster gets its key
   */
  public void install(RootKeySource source, Path dataDir) {
    var fits =
        switch (source) {
          case GeneratedFile() -> form == Form.GENERATED;
          case Passphrase passphrase -> form == Form.SEALED;
          case KeyFile file -> true;
          case Outside outside -> form == Form.GIVEN && key.length > 0;
        };
    if (!fits) {
      throw new StartException(
          switch (form) {
            case GENERATED ->
                "the cluster has its root key in a generated file: do not configure a root key on"
                    + " this node";
            case SEALED ->
                "the cluster has its root key under a passphrase: set the same passphrase on this"
                    + " node";
            case GIVEN ->
                key.length > 0
                    ? "the cluster has its root key sealed by an external key: set the same"
                        + " root-key-seal on this node"
                    : "the cluster has its root key in a key file: set root-key-file to the same"
                        + " key on this node";
          });
    }
    try {
      requireAbsentOrEqual(dataDir.resolve(RootKeys.CHECK_FILE), check);
      switch (source) {
        case GeneratedFile() ->
            write(SecretLinks.target(dataDir.resolve(RootKeys.GENERATED_FILE)), key);
        // The cluster may have sealed its key anew since an earlier attempt.
        case Passphrase passphrase when Files.exists(dataDir.resolve(RootKeys.CHECK_FILE)) ->
            PrivateFile.supersede(dataDir.resolve(RootKeys.SEALED_FILE), key);
        case Passphrase passphrase -> write(dataDir.resolve(RootKeys.SEALED_FILE), key);
        case Outside outside -> PrivateFile.supersede(dataDir.resolve(RootKeys.WRAPPED_FILE), key);
        case KeyFile file -> {
          // The check file will show whether the key is right.
        }
      }
      // Last, since a folder with a check and no key does not start.
      write(dataDir.resolve(RootKeys.CHECK_FILE), check);
    } catch (IOException failed) {
      throw new StartException(
          "cannot write the root key to " + dataDir + ": " + Reason.of(failed));
    }
  }

  private static void write(Path file, byte[] content) throws IOException {
    requireAbsentOrEqual(file, content);
    if (Files.notExists(file)) {
      PrivateFile.write(file, content);
    }
  }

  private static void requireAbsentOrEqual(Path file, byte[] content) throws IOException {
    if (!Files.notExists(file)
        && !MessageDigest.isEqual(content, PrivateFile.read(file, RootKeys.FILE_BYTES_MAX))) {
      throw new StartException(
          "the data folder " + file.getParent() + " has a different root key than the cluster");
    }
  }

  void clear() {
    Arrays.fill(key, (byte) 0);
  }

  @Override
  public String toString() {
    return "RootKeyShare[" + form + "]";
  }
}
