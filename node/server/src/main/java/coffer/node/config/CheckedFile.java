package coffer.node.config;

import coffer.node.runtime.mark.CheckedProperties;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;

/** {@link CheckedProperties} whose damage prevents the start. */
final class CheckedFile {
  private CheckedFile() {}

  static Properties load(Path file) throws IOException {
    try {
      return CheckedProperties.load(file);
    } catch (CheckedProperties.DamagedException damaged) {
      throw new StartException(Reason.of(damaged));
    }
  }

  /** Replaces the file atomically and durably. */
  static void write(Path file, Properties properties) throws IOException {
    CheckedProperties.writeVital(file, properties);
  }
}
