package coffer.lab.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a file that a person has saved: UTF-8, or UTF-16 with a byte order mark. */
public final class SavedText {
  private static final String MARK = "\uFEFF";

  private SavedText() {}

  /**
   * @throws IllegalArgumentException if the file has another encoding
   */
  public static String read(Path file) throws IOException {
    var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    boolean wide = bytes.limit() >= 2 && (bytes.getChar(0) == 0xFEFF || bytes.getChar(0) == 0xFFFE);
    try {
      var text =
          (wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
              .newDecoder()
              .decode(bytes)
              .toString();
      return text.startsWith(MARK) ? text.substring(1) : text;
    } catch (CharacterCodingException wrong) {
      throw new IllegalArgumentException(file + " is not UTF-8 text", wrong);
    }
  }
}
