package coffer.kms.rootkey;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/** Copies of a root key away from its data folder: in the operator's hands, and in backups. */
public final class RootKeyCopy {
  private static final Set<WrappingKey.Kind> SERVICES =
      EnumSet.of(WrappingKey.Kind.PKCS11, WrappingKey.Kind.TRANSIT, WrappingKey.Kind.KMS);

  private RootKeyCopy() {}

  /** The key as a line of 64 hexadecimal digits, which is a key file. The caller clears it. */
  public static byte[] exported(RootKey key) {
    var bytes = key.copy();
    var line = new byte[2 * bytes.length + 1];
    for (int at = 0; at < bytes.length; at++) {
      line[2 * at] = (byte) HexFormat.of().toHighHexDigit(bytes[at]);
      line[2 * at + 1] = (byte) HexFormat.of().toLowHexDigit(bytes[at]);
    }
    line[line.length - 1] = '\n';
    Arrays.fill(bytes, (byte) 0);
    return line;
  }

  /** The key in the content of a key file; empty if it is something else. */
  public static Optional<RootKey> plain(byte[] content) {
    return KeyFileFormat.decode(content).map(RootKeyCopy::taken);
  }

  /**
   * Opens the content of a key file, or of the file in which a source has its sealed key. Blocks.
   *
   * @param name of the content, for messages
   * @throws RootKeyException with the reason
   */
  public static RootKey open(byte[] content, RootKeySource source, Path name) {
    if (SealedRootKey.isSealed(content)) {
      if (!(source instanceof Passphrase(char[] characters))) {
        throw new RootKeyException(
            name + " is encrypted with a passphrase: set COFFER_ROOT_PASSPHRASE");
      }
      try {
        return taken(SealedRootKey.open(content, characters));
      } catch (TamperedException wrong) {
        throw new RootKeyException(
            "wrong passphrase for " + name + ", or the file is damaged", wrong);
      }
    }
    if (WrappedRootKey.isWrapped(content)) {
      if (!(source instanceof Outside(OutsideSeal seal))) {
        throw new RootKeyException(
            name + " is sealed by an external key: pass a --config that sets root-key-seal");
      }
      return taken(seal.open(content, name));
    }
    return plain(content)
        .orElseThrow(
            () ->
                new RootKeyException(
                    name + " is not a root key: " + KeyFileFormat.describe(content)));
  }

  /** The name of the file in which a data folder has the sealed key of a source. */
  public static Optional<String> sealedFile(RootKeySource source) {
    return switch (source) {
      case Passphrase _ -> Optional.of(RootKeys.SEALED_FILE);
      case Outside _ -> Optional.of(RootKeys.WRAPPED_FILE);
      case GeneratedFile _, KeyFile _ -> Optional.empty();
    };
  }

  /**
   * The keys that a rotated key has replaced. Closing the result closes the given key.
   *
   * @param check as {@link RootKeyCheck#rotated} made it
   * @throws RootKeyException if it is of another key
   */
  public static RootKey withEarlier(RootKey key, byte[] check, Path name) {
    return RotatedCheck.decode(key, check, name);
  }

  /** Puts a key where a new data folder with that source has it. Blocks. */
  public static void install(RootKey key, RootKeySource source, Path dataDir) throws IOException {
    var bytes = key.copy();
    try {
      RootKeyMove.write(bytes, source, dataDir);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  /**
   * Whether another machine can open this content of {@code root-key.wrapped}. A command may use
   * its machine's TPM, so it counts only if it is Clevis with a Tang server.
   */
  public static boolean opensElsewhere(byte[] wrapped) {
    try {
      var sealed = new WrappedRootKey(wrapped);
      return SERVICES.contains(sealed.kind()) || isOfTang(sealed.wrappedKey());
    } catch (TamperedException damaged) {
      return false;
    }
  }

  /** Clevis writes a compact JWE, whose first part is a header that names the pin. */
  static boolean isOfTang(byte[] output) {
    var header = new String(output, StandardCharsets.US_ASCII).split("\\.", 2)[0];
    try {
      var members = new ObjectMapper().readTree(Base64.getUrlDecoder().decode(header));
      return members.at("/clevis/pin").asText().equals("tang");
    } catch (IOException | IllegalArgumentException other) {
      return false;
    }
  }

  private static RootKey taken(byte[] bytes) {
    var key = RootKey.copyOf(bytes);
    Arrays.fill(bytes, (byte) 0);
    return key;
  }
}
