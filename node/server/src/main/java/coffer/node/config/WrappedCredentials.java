package coffer.node.config;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKey;
import coffer.node.runtime.mark.CheckedProperties;
import coffer.node.runtime.mark.CheckedText;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Generated root credentials under the root key, as drives and backups have them. The file {@value
 * #FILE} is {@link CheckedText} with {@code version} and {@code wrapped}, in hex.
 */
public final class WrappedCredentials {
  public static final String FILE = "root-credentials.wrapped";

  private static final String PURPOSE = "backup/root-credentials";

  private WrappedCredentials() {}

  public static byte[] wrap(Credentials credentials, RootKey rootKey) {
    var text = credentials.accessKeyId() + "\n" + credentials.secret();
    return rootKey.alone().wrap(PURPOSE, text.getBytes(StandardCharsets.UTF_8));
  }

  public static Credentials unwrap(byte[] wrapped, RootKey rootKey) {
    var parts = new String(rootKey.unwrap(PURPOSE, wrapped), StandardCharsets.UTF_8).split("\n", 2);
    return new Credentials(parts[0], parts[1]);
  }

  /** Reads the file of a data folder; empty if it has none. */
  public static Optional<Credentials> read(Path folder, RootKey rootKey) throws IOException {
    var file = folder.resolve(FILE);
    if (!VitalFile.exists(file)) {
      return Optional.empty();
    }
    var wrapped = CheckedProperties.load(file).getProperty("wrapped", "");
    try {
      return Optional.of(unwrap(HexFormat.of().parseHex(wrapped), rootKey));
    } catch (TamperedException | IllegalArgumentException foreign) {
      throw new CheckedProperties.DamagedException(file, "the root key does not open it");
    }
  }

  /** Replaces the file of a data folder durably, and overwrites its earlier content. */
  public static void write(Path folder, Credentials credentials, RootKey rootKey)
      throws IOException {
    var file = folder.resolve(FILE);
    var wrapped = HexFormat.of().formatHex(wrap(credentials, rootKey));
    PrivateFile.supersede(file, CheckedText.encode("version=1\nwrapped=" + wrapped + "\n"));
    VitalFile.protect(file);
  }

  /** Moves the file of a data folder, if it has one, from an earlier root key to the present. */
  public static void rewrap(Path folder, RootKey rootKey) throws IOException {
    var credentials = read(folder, rootKey);
    if (credentials.isPresent()) {
      write(folder, credentials.get(), rootKey);
    }
  }
}
