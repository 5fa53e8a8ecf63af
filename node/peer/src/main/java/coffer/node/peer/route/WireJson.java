package coffer.node.peer.route;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/**
 * The JSON of calls between nodes, and of the status. Unknown members are ignored, so that a later
 * release can add some. The first use is slow, so a node avoids it while it starts.
 */
public final class WireJson {
  static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private WireJson() {}

  public static String text(Object value) {
    try {
      return MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException fault) {
      throw new IllegalStateException("cannot encode " + value.getClass().getSimpleName(), fault);
    }
  }

  public static byte[] bytes(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException fault) {
      throw new IllegalStateException("cannot encode " + value.getClass().getSimpleName(), fault);
    }
  }

  /** Fails with {@link IllegalArgumentException}. */
  public static <T> T parse(byte[] json, Class<T> type) {
    try {
      return MAPPER.readValue(json, type);
    } catch (IOException malformed) {
      throw new IllegalArgumentException("not the expected JSON", malformed);
    }
  }
}
