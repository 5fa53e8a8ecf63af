package coffer.kms.rootkey;

import java.nio.file.Path;

/** The source of the root key. */
public sealed interface RootKeySource {

  /** Whether {@link RootKeys#open} would fail now, since a key outside does not answer. */
  default boolean isLost() {
    return this instanceof Outside(OutsideSeal seal) && !seal.isReachable();
  }

  /**
   * A key file (mode 0600) that Coffer generates on first start: where the symbolic link {@code
   * root-key} in the data folder points, or under that name if there is no link.
   */
  record GeneratedFile() implements RootKeySource {}

  /**
   * A random root key in the data folder, encrypted with a key that Argon2id derives from a
   * passphrase.
   *
   * @param characters at least one; the caller may clear them after {@link RootKeys#open}
   */
  record Passphrase(char[] characters) implements RootKeySource {
    @Override
    public String toString() {
      return "Passphrase[secret]";
    }
  }

  /**
   * A key file supplied by the operator, outside the data folder and readable by its owner only: 32
   * raw bytes, their hexadecimal or base64 encoding, or a file created for {@link GeneratedFile}.
   */
  record KeyFile(Path file) implements RootKeySource {}

  /** A random root key in the data folder, encrypted with the help of a key outside Coffer. */
  record Outside(OutsideSeal seal) implements RootKeySource {}
}
