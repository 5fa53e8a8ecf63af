package coffer.kms.rootkey;

import coffer.durable.DurableFile;
import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * The root key files in a rotation: the switch to a new key, and the record of the later stages.
 * The caller holds the data folder's lock.
 *
 * <p>Two files change in a switch. The new check is first written beside the old one; then the new
 * key takes the place of the old, which decides; then its check does. {@link RootKeys#open} repeats
 * that last step, so that one of the two keys opens the folder at any time.
 */
public final class RootKeyRotation {
  static final String NEXT_CHECK_FILE = RootKeys.CHECK_FILE + ".next";

  private RootKeyRotation() {}

  /** A random key. */
  public static RootKey generate() {
    return taken(RootKeys.generate(new SecureRandom()));
  }

  /**
   * Reads a key file, or a copy of the file in which another node has its root key.
   *
   * @param source opens such a copy
   * @throws RootKeyException with the reason
   */
  public static RootKey read(Path file, RootKeySource source) {
    try {
      var content =
          Files.isRegularFile(file) ? PrivateFile.read(file, RootKeys.FILE_BYTES_MAX) : new byte[0];
      if (source instanceof Passphrase(char[] characters) && SealedRootKey.isSealed(content)) {
        return taken(SealedRootKey.open(content, characters));
      }
      if (source instanceof Outside(var seal) && WrappedRootKey.isWrapped(content)) {
        return taken(seal.open(content, file));
      }
      Arrays.fill(content, (byte) 0);
      return taken(RootKeys.given(file));
    } catch (TamperedException wrong) {
      throw new RootKeyException("the new passphrase does not open " + file, wrong);
    } catch (IOException failed) {
      throw new RootKeyException("cannot read " + file + ": " + Reason.of(failed), failed);
    }
  }

  private static RootKey taken(byte[] bytes) {
    var key = RootKey.copyOf(bytes);
    Arrays.fill(bytes, (byte) 0);
    return key;
  }

  /**
   * Makes another key that of the folder, at the stage {@link Stage#SWITCHED}.
   *
   * @param present as {@link RootKeys#open} returned it
   * @param to where the folder has its key from now on; a key file must hold {@code next}
   * @return as {@link RootKeys#open} does from now on
   * @throws RootKeyException with the reason
   */
  public static RootKey switchTo(RootKey next, RootKey present, RootKeySource to, Path dataDir) {
    if (present.earlier().size() == RotatedCheck.EARLIER_MAX) {
      throw new RootKeyException(
          "a root key can be rotated " + RotatedCheck.EARLIER_MAX + " times at most");
    }
    var rotation = new Rotation(Stage.SWITCHED, present.rotation().sharedAge() + 1);
    var check = RotatedCheck.encode(next, present.all(), rotation);
    var bytes = next.copy();
    try {
      if (to instanceof KeyFile) {
        PrivateFile.supersede(dataDir.resolve(RootKeys.CHECK_FILE), check);
      } else {
        PrivateFile.supersede(dataDir.resolve(NEXT_CHECK_FILE), check);
        RootKeyMove.write(bytes, to, dataDir);
      }
    } catch (IOException failed) {
      throw new RootKeyException("cannot write the root key: " + Reason.of(failed), failed);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
    return RootKeys.open(to, dataDir);
  }

  /** Puts the next check in place if it is that of this key. */
  static void completeSwitch(RootKey key, Path check) throws IOException {
    var next = check.resolveSibling(NEXT_CHECK_FILE);
    if (Files.exists(next)
        && RotatedCheck.names(key, PrivateFile.read(next, RootKeys.FILE_BYTES_MAX))) {
      VitalFile.withoutCopy(check, () -> Files.move(next, check, StandardCopyOption.ATOMIC_MOVE));
      DurableFile.forceFolder(check.toAbsolutePath().resolveSibling(""));
      VitalFile.protect(check);
    }
  }

  /** Records durably that the folder has reached a stage, and lets the key act accordingly. */
  public static void reach(Stage stage, RootKey key, Path dataDir) throws IOException {
    var next = key.rotation().at(stage);
    PrivateFile.write(
        dataDir.resolve(RootKeys.CHECK_FILE), RotatedCheck.encode(key, key.earlier(), next));
    key.reach(next);
  }
}
