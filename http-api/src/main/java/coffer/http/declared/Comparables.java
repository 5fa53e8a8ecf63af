package coffer.http.declared;

import coffer.store.text.XmlElement;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** The forms in which settings are compared, without white space or an order of members. */
final class Comparables {
  static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

  private static final int FINGERPRINT_BYTES = 16;

  private Comparables() {}

  /** Fails with a {@link Refusal} for text that is not JSON. */
  static JsonNode tree(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException malformed) {
      throw new Refusal("This is not valid JSON.");
    }
  }

  /** Returns other text than JSON as it is, so that the API can say what is wrong with it. */
  static String ofJson(String json) {
    try {
      return json.isEmpty() ? "" : JSON.writeValueAsString(JSON.readTree(json));
    } catch (JsonProcessingException malformed) {
      return json;
    }
  }

  /** Elements of the same name keep their order. */
  static String ofXml(XmlElement element) {
    if (element.children().isEmpty()) {
      var text = element.text().isBlank() ? "" : element.text();
      return element.name() + "=" + text.length() + ":" + text;
    }
    return element.children().stream()
        .sorted(Comparator.comparing(XmlElement::name))
        .map(Comparables::ofXml)
        .collect(Collectors.joining(",", element.name() + "{", "}"));
  }

  static String fingerprint(String text) {
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash, 0, FINGERPRINT_BYTES);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
