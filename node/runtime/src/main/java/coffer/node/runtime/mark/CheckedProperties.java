package coffer.node.runtime.mark;

import coffer.durable.DurableFile;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Properties;

/** A properties file as {@link CheckedText}. Values are not escaped. */
public final class CheckedProperties {

  /** The file could be read, and is not what was written. */
  public static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedException(Path file, String why) {
      super(file + " is damaged: " + why);
    }
  }

  private CheckedProperties() {}

  /** Reads the file, or its {@link VitalFile} copy if it is missing or damaged. */
  public static Properties load(Path file) throws IOException {
    var text =
        CheckedText.decode(VitalFile.read(file, CheckedText::isIntact))
            .orElseThrow(() -> new DamagedException(file, "its checksum does not match"));
    var properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IllegalArgumentException malformed) {
      throw new DamagedException(file, Reason.of(malformed));
    }
    return properties;
  }

  /** Replaces the file atomically and durably. */
  public static void write(Path file, Properties properties) throws IOException {
    DurableFile.replace(file, encoded(properties));
  }

  /** As {@link #write}, and keeps a second copy. */
  public static void writeVital(Path file, Properties properties) throws IOException {
    VitalFile.write(file, encoded(properties));
  }

  private static byte[] encoded(Properties properties) {
    var text = new StringBuilder();
    properties.stringPropertyNames().stream()
        .sorted()
        .forEach(
            name ->
                text.append(name).append('=').append(properties.getProperty(name)).append('\n'));
    return CheckedText.encode(text.toString());
  }
}
