package coffer.node.storage.drive;

import coffer.node.runtime.mark.CheckedProperties;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The record of which store and node a drive belongs to: the file {@code drive}, with {@code
 * version}, {@code store}, {@code node} and {@code drive} as {@link CheckedProperties}.
 *
 * @param id 8 hex digits, unique within the node
 */
public record DriveIdentity(String store, String node, String id) {
  static final String FILE = "drive";
  static final int ID_DIGITS = 8;
  private static final String VERSION = "1";

  /** The identity of a further drive; empty if the folder has none. Blocks. */
  public static Optional<DriveIdentity> in(Path folder) throws IOException {
    var file = folder.resolve(FILE);
    Properties found;
    try {
      found = CheckedProperties.load(file);
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
    if (!VERSION.equals(found.getProperty("version"))) {
      throw new IOException(file + " was written by a later release");
    }
    var id = found.getProperty("drive", "");
    if (!isId(id)) {
      throw new CheckedProperties.DamagedException(file, "it has no id");
    }
    return Optional.of(
        new DriveIdentity(found.getProperty("store", ""), found.getProperty("node", ""), id));
  }

  static boolean isId(String text) {
    return text.length() == ID_DIGITS && text.chars().allMatch(HexFormat::isHexDigit);
  }

  static String newId() {
    return HexFormat.of().toHexDigits(new SecureRandom().nextInt());
  }

  void writeTo(Path folder) throws IOException {
    var properties = new Properties();
    properties.putAll(Map.of("version", VERSION, "store", store, "node", node, "drive", id));
    CheckedProperties.writeVital(folder.resolve(FILE), properties);
  }
}
