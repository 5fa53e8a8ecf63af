package coffer.node.config;

import coffer.kms.rootkey.SavedText;
import coffer.kms.rootkey.ServiceCredential;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The reader of a secret that an option names: a file as any editor or shell saves it ({@link
 * SavedText}), or {@code -} for the standard input. No error has any of the content.
 */
public final class SecretFile {
  private static final int BYTES_MAX = 64 << 10;

  private SecretFile() {}

  /**
   * Returns the text without a byte order mark and without the line ends after it.
   *
   * @throws StartException if it is unreadable, not text, blank, or longer than 64 KiB
   */
  public static String read(String option, Path file) {
    var named = option + " " + file;
    String text;
    try {
      text = SavedText.decode(content(file));
    } catch (CharacterCodingException other) {
      throw new StartException(named + ": " + other.getMessage());
    } catch (IOException failed) {
      throw new StartException(named + " cannot be read: " + Reason.of(failed));
    }
    if (text.isBlank()) {
      throw new StartException(named + " is empty");
    }
    return text.replaceFirst("(?<![\r\n])[\r\n]++\\z", "");
  }

  /**
   * Returns the secret of a variable, or of the file that the variable {@code NAME_FILE} names, if
   * Coffer has one of that name.
   *
   * @throws StartException if both are set, or as {@link #read} does
   */
  public static Optional<String> ofVariable(String name, Map<String, String> variables) {
    var value = Optional.ofNullable(variables.get(name)).filter(given -> !given.isEmpty());
    var other = name + "_FILE";
    var path = variables.getOrDefault(other, "").strip();
    if (path.isEmpty() || !Environment.KNOWN.contains(other)) {
      return value;
    }
    if (value.isPresent()) {
      throw new StartException(name + " and " + other + " are mutually exclusive");
    }
    var file = UserPath.of(path).toAbsolutePath();
    ServiceCredential.requirePresent(file);
    return Optional.of(read(other, file));
  }

  private static byte[] content(Path file) throws IOException {
    if (!file.toString().equals("-")) {
      return PrivateFile.read(file, BYTES_MAX);
    }
    var content = System.in.readNBytes(BYTES_MAX + 1);
    if (content.length > BYTES_MAX) {
      throw new IOException("the input is larger than " + BYTES_MAX + " bytes");
    }
    return content;
  }
}
