package coffer.store.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JsonLineTest {
  @Test
  void invisibleCharactersAreEscapedAndReadBack() throws IOException {
    var invisible = new String(new int[] {0x1b, 0x7f, 0x9b, 0x202e, 0x2028, 0x2066}, 0, 6);
    var escaped = "\\u001B\\u007F\\u009B\\u202E\\u2028\\u2066";
    var value = Map.of(invisible, "é" + invisible);
    for (var line : List.of(JsonLine.text(value), new String(JsonLine.bytes(value), UTF_8))) {
      assertEquals("{\"" + escaped + "\":\"é" + escaped + "\"}", line);
      assertEquals(value, new ObjectMapper().readValue(line, Map.class));
    }
    assertEquals("😀", new ObjectMapper().readValue(JsonLine.bytes("😀"), String.class));
  }
}
