package coffer.node.runtime.mark;

import coffer.kms.durable.DurableFile;
import coffer.kms.stage.Reason;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.zip.CRC32C;

/**
 * A properties file with a checksum. Its last line is {@code # check=}, followed by the CRC32C of
 * the preceding lines in hex. Values are not escaped.
 */
public final class CheckedProperties {
  /** A comment for shells and for {@link Properties}. */
  private static final String CHECK = "# check=";

  /** The file could be read, and is not what was written. */
  public static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedException(Path file, String why) {
      super(file + " is damaged: " + why);
    }
  }

  private CheckedProperties() {}

  public static Properties load(Path file) throws IOException {
    var text = Files.readString(file);
    var check = text.lastIndexOf(CHECK);
    if (check < 0
        || !text.substring(check).strip().equals(CHECK + checksum(text.substring(0, check)))) {
      throw new DamagedException(file, "its checksum does not match");
    }
    var properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IllegalArgumentException malformed) {
      throw new DamagedException(file, Reason.of(malformed));
    }
    return properties;
  }

  private static String checksum(String lines) {
    var crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(crc.getValue());
  }

  /** Replaces the file atomically and durably. */
  public static void write(Path file, Properties properties) throws IOException {
    DurableFile.replace(file, encoded(properties));
  }

  private static byte[] encoded(Properties properties) {
    var text = new StringBuilder();
    properties.stringPropertyNames().stream()
        .sorted()
        .forEach(
            name ->
                text.append(name).append('=').append(properties.getProperty(name)).append('\n'));
    var checksum = checksum(text.toString());
    text.append(CHECK).append(checksum).append('\n');
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }
}
