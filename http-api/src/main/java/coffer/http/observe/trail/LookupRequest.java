package coffer.http.observe.trail;

import coffer.audit.AuditQuery;
import coffer.audit.AuditQuery.Attribute;
import coffer.audit.AuditQuery.AttributeKey;
import coffer.http.observe.trail.TrailException.Code;
import coffer.http.wire.JsonBodies;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request of LookupEvents. AWS takes one attribute; here several may be given, which an event
 * must all have.
 *
 * @param insight whether it asks for Insights events, of which there are none
 * @see <a
 *     href="https://docs.aws.amazon.com/awscloudtrail/latest/APIReference/API_LookupEvents.html">LookupEvents</a>
 */
record LookupRequest(
    List<Attribute> attributes,
    long first,
    long last,
    int max,
    Optional<String> token,
    boolean insight) {
  private static final ObjectMapper JSON = new ObjectMapper(JsonBodies.limited());
  private static final int EVENTS_MAX = 50;
  private static final int ATTRIBUTES_MAX = 8;
  private static final int VALUE_CHARS_MAX = 2000;

  /**
   * @throws TrailException for what AWS refuses
   */
  static LookupRequest parse(byte[] body) {
    var request = json(body);
    long first = second(request, "StartTime", 0);
    long last = second(request, "EndTime", Long.MAX_VALUE >> 1);
    if (first > last) {
      throw new TrailException(Code.InvalidTimeRangeException, "StartTime is after EndTime.");
    }
    var max = request.path("MaxResults");
    if (!absent(max) && (!max.isInt() || max.intValue() < 1 || max.intValue() > EVENTS_MAX)) {
      throw new TrailException(
          Code.InvalidMaxResultsException, "MaxResults must be between 1 and " + EVENTS_MAX + ".");
    }
    var category = request.path("EventCategory");
    if (!absent(category) && !category.asText().equals("insight")) {
      throw new TrailException(
          Code.InvalidEventCategoryException, "The only event category is insight.");
    }
    var token = request.path("NextToken");
    return new LookupRequest(
        attributes(request.path("LookupAttributes")),
        first,
        last,
        max.asInt(EVENTS_MAX),
        absent(token) ? Optional.empty() : Optional.of(token.asText()),
        !absent(category));
  }

  private static JsonNode json(byte[] body) {
    try {
      var request = JSON.readTree(body.length == 0 ? new byte[] {'{', '}'} : body);
      if (request.isObject()) {
        return request;
      }
    } catch (IOException malformed) {
      throw new TrailException(Code.SerializationException, JsonBodies.problem(malformed));
    }
    throw new TrailException(Code.SerializationException, "The request is not a JSON object.");
  }

  private static boolean absent(JsonNode member) {
    return member.isMissingNode() || member.isNull();
  }

  private static long second(JsonNode request, String name, long absent) {
    var time = request.path(name);
    if (absent(time)) {
      return absent;
    }
    if (!time.isNumber()) {
      throw new TrailException(
          Code.SerializationException, name + " must be in seconds since 1970.");
    }
    return time.longValue();
  }

  private static List<Attribute> attributes(JsonNode list) {
    if (absent(list)) {
      return List.of();
    }
    if (!list.isArray()) {
      throw new TrailException(Code.SerializationException, "LookupAttributes must be a list.");
    }
    if (list.size() > ATTRIBUTES_MAX) {
      throw invalid("At most " + ATTRIBUTES_MAX + " lookup attributes can be given.");
    }
    var attributes = new ArrayList<Attribute>();
    for (var one : list) {
      var name = one.path("AttributeKey").asText();
      var value = one.path("AttributeValue").asText();
      if (value.isEmpty() || value.length() > VALUE_CHARS_MAX) {
        throw invalid("AttributeValue must have 1 to " + VALUE_CHARS_MAX + " characters.");
      }
      attributes.add(new Attribute(key(name), value));
    }
    return attributes;
  }

  private static AttributeKey key(String name) {
    for (var key : AttributeKey.values()) {
      if (key.name().equals(name)) {
        return key;
      }
    }
    throw invalid("AttributeKey must be one of " + Arrays.toString(AttributeKey.values()) + ".");
  }

  private static TrailException invalid(String message) {
    return new TrailException(Code.InvalidLookupAttributesException, message);
  }

  AuditQuery query(Set<String> accounts) {
    return new AuditQuery(accounts, attributes, first, last, max);
  }

  /** As the audit log shows it. */
  Map<String, Object> parameters() {
    var shown = new LinkedHashMap<String, Object>();
    if (!attributes.isEmpty()) {
      shown.put(
          "lookupAttributes",
          attributes.stream()
              .map(one -> Map.of("attributeKey", one.key().name(), "attributeValue", one.value()))
              .toList());
    }
    shown.put("maxResults", max);
    return shown;
  }
}
