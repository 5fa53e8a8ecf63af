package coffer.kms.rootkey;

import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * The file {@code root-key.check} of a data folder: a value derived from the root key, by which a
 * different root key is detected, and a version that tells whether the index may contain rows
 * without a MAC.
 *
 * <pre>
 * version  u8: 1 if there may be such rows, written by older releases; 2 if there are none
 * value    32 bytes, derived from the root key for this version
 * note     version 2 only, a text for operators; because of its length, releases that only support version 1 reject the file
 * </pre>
 *
 * A folder created with version 2 never held the value of version 1, so that an attacker with write
 * access to the disk cannot make Coffer accept rows without a MAC again. Version 3 is that of a
 * folder whose key was rotated, see {@link RotatedCheck}; all its rows have a MAC.
 */
public final class RootKeyCheck {
  private static final int VALUE_BYTES = 32;
  private static final byte SOME_UNBOUND = 1;
  private static final byte ALL_BOUND = 2;
  private static final byte[] NOTE =
      "\nA later release of Coffer wrote to this data folder: start that one, or a newer one.\n"
          .getBytes(StandardCharsets.US_ASCII);

  private RootKeyCheck() {}

  private static byte[] content(RootKey key, byte version, byte[] note) {
    var content = new byte[1 + VALUE_BYTES + note.length];
    content[0] = version;
    var value = key.derive("coffer/root-key-check/v" + version, VALUE_BYTES);
    System.arraycopy(value, 0, content, 1, VALUE_BYTES);
    System.arraycopy(note, 0, content, 1 + VALUE_BYTES, note.length);
    return content;
  }

  /** The content for a folder that may contain rows without a MAC; all releases accept it. */
  public static byte[] macsOptional(RootKey key) {
    return content(key, SOME_UNBOUND, new byte[0]);
  }

  /** The content for a new folder of a rotated key, in which nothing is left to rotate. */
  public static byte[] rotated(RootKey key) {
    return RotatedCheck.encode(key, key.earlier(), Rotation.DONE);
  }

  static byte[] macsRequired(RootKey key) {
    return content(key, ALL_BOUND, NOTE);
  }

  /**
   * Verifies the root key against the file. Returns whether all index rows have a MAC.
   *
   * @throws RootKeyException if the file belongs to a different root key or was written by a later
   *     release
   */
  public static boolean verify(RootKey key, Path file) throws IOException {
    var found = PrivateFile.read(file, RootKeys.FILE_BYTES_MAX);
    if (found.length > 0 && found[0] > RotatedCheck.VERSION) {
      throw new RootKeyException(
          file
              + " has version "
              + found[0]
              + ", but this release supports versions 1 to "
              + RotatedCheck.VERSION
              + ": start a later release");
    }
    if (RotatedCheck.is(found)) {
      RotatedCheck.decode(key, found, file).earlier().forEach(RootKey::close);
      return true;
    }
    if (MessageDigest.isEqual(macsRequired(key), found)) {
      return true;
    }
    if (MessageDigest.isEqual(macsOptional(key), found)) {
      return false;
    }
    throw new RootKeyException(
        "this is not the root key that the data folder "
            + file.getParent()
            + " was created with: start it with the same key file or passphrase as before");
  }

  /** As {@link #verify}; returns the key with the earlier ones that the file has. */
  static RootKey open(RootKey key, Path file) throws IOException {
    var found = PrivateFile.read(file, RootKeys.FILE_BYTES_MAX);
    if (RotatedCheck.is(found)) {
      return RotatedCheck.decode(key, found, file);
    }
    verify(key, file);
    return key;
  }

  /** Records durably and permanently that all index rows have a MAC. */
  public static void requireMacs(RootKey key, Path file) throws IOException {
    PrivateFile.write(file, macsRequired(key));
  }
}
