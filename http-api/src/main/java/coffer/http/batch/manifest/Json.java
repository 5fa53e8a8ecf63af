package coffer.http.batch.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;

/** The JSON of saved positions and of the lists of files. */
final class Json {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  static String write(Object value) {
    try {
      return MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("it holds texts and numbers", impossible);
    }
  }

  static <T> T read(String position, Class<T> type) {
    try {
      return MAPPER.readValue(position, type);
    } catch (JsonProcessingException damaged) {
      throw ManifestObjects.invalid("The saved position in the manifest is unreadable.");
    }
  }
}
