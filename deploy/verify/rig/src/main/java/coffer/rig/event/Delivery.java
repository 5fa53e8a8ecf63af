package coffer.rig.event;

import coffer.rig.history.Subject;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * An event that a receiver has accepted.
 *
 * @param versionId empty if the message has none, like {@code etag}
 */
record Delivery(
    Subject subject,
    String event,
    String requestId,
    String versionId,
    String etag,
    String sequencer) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Reads a message in AWS's format. A test message has no events.
   *
   * @throws IOException if it is neither
   */
  static List<Delivery> allIn(String message) throws IOException {
    var root = JSON.readTree(message);
    if (root.path("Event").asText().equals("s3:TestEvent")) {
      return List.of();
    }
    var events = new ArrayList<Delivery>();
    for (var record : root.path("Records")) {
      events.add(of(record));
    }
    if (events.isEmpty()) {
      throw new IOException("no records");
    }
    return events;
  }

  private static Delivery of(JsonNode record) throws IOException {
    var object = record.at("/s3/object");
    var sequencer = object.path("sequencer").asText();
    var key = object.path("key").asText();
    if (!sequencer.matches("[0-9A-F]{16}")
        || !key.matches("([\\p{Graph}&&[^%]]|%\\p{XDigit}{2})+")) {
      throw new IOException("no sequencer of 16 digits, or no encoded key");
    }
    return new Delivery(
        new Subject(
            record.at("/s3/bucket/name").asText(), URLDecoder.decode(key, StandardCharsets.UTF_8)),
        record.path("eventName").asText(),
        record.at("/responseElements/x-amz-request-id").asText(),
        object.path("versionId").asText(""),
        object.path("eTag").asText(""),
        sequencer);
  }

  /** Whether it tells of a new version or delete marker. */
  boolean addsVersion() {
    return !versionId.isEmpty()
        && (event.startsWith("ObjectCreated:") || event.equals(Write.MARKER));
  }
}
