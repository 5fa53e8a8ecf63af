package coffer.kms.rootkey;

import coffer.durable.DurableFile;
import coffer.durable.ProcessUser;
import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loader of a data folder's root key, which creates the key on first start. The folder then
 * contains
 *
 * <ul>
 *   <li>{@code root-key.check}, by which later starts detect a different root key, see {@link
 *       RootKeyCheck},
 *   <li>{@code root-key}, the key in plaintext or a link to a {@link GeneratedKeyFile}, for {@link
 *       GeneratedFile} only,
 *   <li>{@code root-key.sealed}, the key encrypted with a passphrase, for {@link Passphrase} only,
 *   <li>{@code root-key.wrapped}, a {@link WrappedRootKey}, for {@link Outside} only.
 * </ul>
 *
 * The caller holds the data folder's lock.
 */
public final class RootKeys {
  /** File names in the data folder. */
  public static final String GENERATED_FILE = "root-key";

  public static final String SEALED_FILE = "root-key.sealed";
  public static final String WRAPPED_FILE = "root-key.wrapped";
  public static final String CHECK_FILE = "root-key.check";

  /** Limit of the size of each of these files. */
  public static final int FILE_BYTES_MAX = WrappedRootKey.BYTES_MAX;

  private static final Logger LOG = LoggerFactory.getLogger(RootKeys.class);

  private RootKeys() {}

  /**
   * @param dataDir the data folder, created if it does not exist
   * @throws RootKeyException with a message for the operator: the key is missing, unreadable,
   *     readable by others or not the one of this folder, or the passphrase is wrong
   */
  public static RootKey open(RootKeySource source, Path dataDir) {
    return open(source, dataDir, new SecureRandom());
  }

  static RootKey open(RootKeySource source, Path dataDir, SecureRandom random) {
    try {
      DurableFile.createFolders(dataDir);
      if (Files.notExists(dataDir.resolve(CHECK_FILE))) {
        // A new check would accept any key, and would lack the keys from before a rotation.
        VitalFile.mend(dataDir.resolve(CHECK_FILE));
      }
      byte[] bytes =
          switch (source) {
            case GeneratedFile() -> generated(dataDir, random);
            case Passphrase(char[] characters) -> sealed(dataDir, characters, random);
            case KeyFile(Path file) -> given(file);
            case Outside(OutsideSeal seal) -> wrapped(dataDir, seal, random);
          };
      RootKey key = RootKey.copyOf(bytes);
      Arrays.fill(bytes, (byte) 0);
      return checked(key, dataDir.resolve(CHECK_FILE));
    } catch (AccessDeniedException denied) {
      String user = ProcessUser.name();
      String file = denied.getFile();
      throw new RootKeyException(
          "the user " + user + " may not use " + file + ": chown " + user + " " + file, denied);
    } catch (IOException e) {
      throw new RootKeyException("cannot read or write the root key: " + Reason.of(e), e);
    }
  }

  /** Whether a file's content is a root key that is encrypted with a passphrase. */
  public static boolean isSealed(byte[] content) {
    return SealedRootKey.isSealed(content);
  }

  private static byte[] generated(Path dataDir, SecureRandom random) throws IOException {
    Path file = dataDir.resolve(GENERATED_FILE);
    if (Files.notExists(file)) {
      requireNewFolder(dataDir, GeneratedKeyFile.target(file));
      byte[] key = generate(random);
      GeneratedKeyFile.writeFor(dataDir, key);
      Arrays.fill(key, (byte) 0);
      LOG.info(
          "generated a root key in {}: keep a copy of it elsewhere", GeneratedKeyFile.target(file));
    }
    return given(file);
  }

  private static byte[] sealed(Path dataDir, char[] passphrase, SecureRandom random)
      throws IOException {
    if (passphrase.length == 0) {
      throw new RootKeyException("the root key's passphrase is empty");
    }
    Path file = dataDir.resolve(SEALED_FILE);
    if (Files.notExists(file)) {
      requireNewFolder(dataDir, file);
      byte[] key = generate(random);
      PrivateFile.write(file, SealedRootKey.seal(key, passphrase, random));
      Arrays.fill(key, (byte) 0);
    }
    try {
      return SealedRootKey.open(PrivateFile.read(file, SealedRootKey.BYTES), passphrase);
    } catch (TamperedException e) {
      throw new RootKeyException("wrong passphrase for " + file + ", or the file is damaged", e);
    }
  }

  private static byte[] wrapped(Path dataDir, OutsideSeal seal, SecureRandom random)
      throws IOException {
    Path file = dataDir.resolve(WRAPPED_FILE);
    if (Files.notExists(file)) {
      requireNewFolder(dataDir, file);
      byte[] key = generate(random);
      PrivateFile.write(file, seal.seal(key, random));
      Arrays.fill(key, (byte) 0);
    }
    return seal.open(PrivateFile.read(file, FILE_BYTES_MAX), file);
  }

  static byte[] given(Path file) throws IOException {
    ServiceCredential.requirePresent(file);
    if (!Files.isRegularFile(file)) {
      throw new RootKeyException(
          "the root key file "
              + file
              + (Files.exists(file) ? " is not a regular file" : " does not exist"));
    }
    if (!PrivateFile.isOwnerOnly(file) && !ServiceCredential.is(file)) {
      throw new RootKeyException(
          "the root key file " + file + " is accessible by other users: chmod 600 " + file);
    }
    byte[] content = PrivateFile.read(file, KeyFileFormat.FILE_BYTES_MAX);
    byte[] key =
        KeyFileFormat.decode(content)
            .orElseThrow(
                () ->
                    new RootKeyException(
                        "the root key file "
                            + file
                            + " must hold 32 random bytes, raw, as 64 hexadecimal digits or as"
                            + " base64: "
                            + KeyFileFormat.describe(content)));
    Arrays.fill(content, (byte) 0);
    return key;
  }

  /**
   * A folder with a check file has had a root key: data encrypted with it would be lost under a new
   * one.
   */
  private static void requireNewFolder(Path dataDir, Path file) {
    if (Files.exists(dataDir.resolve(CHECK_FILE))) {
      throw new RootKeyException(
          "the data folder "
              + dataDir
              + " was created with a root key, but "
              + file
              + " is missing: restore it, or use the same root key source as before, which coffer"
              + " root-key move changes");
    }
  }

  private static RootKey checked(RootKey key, Path file) throws IOException {
    if (Files.notExists(file)) {
      PrivateFile.write(file, RootKeyCheck.macsRequired(key));
      return key;
    }
    try {
      RootKeyRotation.completeSwitch(key, file);
      return RootKeyCheck.open(key, file);
    } catch (RootKeyException refused) {
      key.close();
      throw refused;
    }
  }

  static byte[] generate(SecureRandom random) {
    byte[] key = new byte[RootKey.BYTES];
    random.nextBytes(key);
    return key;
  }
}
