package coffer.store.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import org.jspecify.annotations.Nullable;

/**
 * JSON with users' text that people may look at unparsed. Characters that command a terminal, end a
 * line or reorder it are escaped, also those that JSON allows. A parser gets the same values.
 */
public final class JsonLine {
  private static final ObjectWriter WRITER = new ObjectMapper().writer().with(new Invisible());

  private JsonLine() {}

  /**
   * In UTF-8, without a line break.
   *
   * @throws IllegalArgumentException unless the value consists of JSON values
   */
  public static byte[] bytes(Object value) {
    try {
      return WRITER.writeValueAsBytes(value);
    } catch (JsonProcessingException notJson) {
      throw new IllegalArgumentException("a record holds JSON values only", notJson);
    }
  }

  /** As {@link #bytes}. */
  public static String text(Object value) {
    try {
      return WRITER.writeValueAsString(value);
    } catch (JsonProcessingException notJson) {
      throw new IllegalArgumentException("a message holds JSON values only", notJson);
    }
  }

  private static final class Invisible extends CharacterEscapes {
    private static final long serialVersionUID = 1L;

    private final int[] ascii = standardAsciiEscapesForJSON();

    Invisible() {
      ascii[0x7f] = ESCAPE_STANDARD;
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return ascii;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int unit) {
      return switch (Character.getType(unit)) {
        case Character.CONTROL,
            Character.FORMAT,
            Character.LINE_SEPARATOR,
            Character.PARAGRAPH_SEPARATOR ->
            new SerializedString("\\u%04X".formatted(unit));
        default -> null;
      };
    }
  }
}
