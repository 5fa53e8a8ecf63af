package coffer.node.config;

import coffer.node.runtime.mark.CheckedProperties;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The last secrets that a node's drives have had in the clear, and that old drives and free blocks
 * may therefore still hold. The file {@value #FILE} has them as {@link CheckedProperties}.
 *
 * @param rootKey a fingerprint; empty for none
 * @param accessKeyId of the root credentials; empty for none
 */
public record ExposedSecrets(String rootKey, String accessKeyId) {
  public static final String FILE = "exposed";
  public static final ExposedSecrets NONE = new ExposedSecrets("", "");

  public static ExposedSecrets in(Path folder) throws IOException {
    if (!VitalFile.exists(folder.resolve(FILE))) {
      return NONE;
    }
    var found = CheckedProperties.load(folder.resolve(FILE));
    return new ExposedSecrets(
        found.getProperty("root-key", ""), found.getProperty("access-key-id", ""));
  }

  public void writeTo(Path folder) throws IOException {
    var properties = new Properties();
    properties.setProperty("version", "1");
    properties.setProperty("root-key", rootKey);
    properties.setProperty("access-key-id", accessKeyId);
    CheckedProperties.writeVital(folder.resolve(FILE), properties);
  }
}
