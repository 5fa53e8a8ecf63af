package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * Messages between nodes as release 0.5.0 encodes them. Nodes of that release and of this one serve
 * together while a cluster is upgraded.
 */
public final class ReleasedMessages {
  private ReleasedMessages() {}

  /**
   * A message.
   *
   * @param name of its type, as the protocol names it
   */
  public record Message(String name, byte[] bytes) {}

  /** The messages of one protocol: the first word of their lines. */
  public static List<Message> of(String protocol) {
    try (var in = ReleasedMessages.class.getResourceAsStream("/messages-0.5.0.txt")) {
      assertNotNull(in);
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .map(line -> line.split(" ", -1))
          .filter(line -> line[0].equals(protocol))
          .map(line -> new Message(line[1], HexFormat.of().parseHex(line[2])))
          .toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Requires each field of the released message with its value; there may be further fields. */
  public static void assertKept(String where, JsonNode released, JsonNode now) {
    if (released.isObject()) {
      released
          .properties()
          .forEach(
              field -> {
                var name = where + "." + field.getKey();
                var kept = now.get(field.getKey());
                assertNotNull(kept, name);
                assertKept(name, field.getValue(), kept);
              });
    } else if (released.isArray()) {
      assertEquals(released.size(), now.size(), where);
      for (int index = 0; index < released.size(); index++) {
        assertKept(where + "[" + index + "]", released.get(index), now.get(index));
      }
    } else {
      assertEquals(released, now, where);
    }
  }
}
