package coffer.http.observe.trail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.audit.AuditQuery.Attribute;
import coffer.audit.AuditQuery.AttributeKey;
import coffer.http.observe.trail.TrailException.Code;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LookupRequestTest {
  private static LookupRequest parse(String json) {
    return LookupRequest.parse(json.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void everythingIsOptional() {
    var request = parse("");
    assertEquals(List.of(), request.attributes());
    assertEquals(50, request.max());
    assertEquals(Optional.empty(), request.token());
  }

  @Test
  void membersAreThoseOfAws() {
    var request =
        parse(
            """
            {"LookupAttributes": [{"AttributeKey": "Username", "AttributeValue": "alice"}],
             "StartTime": 1767225600.5, "EndTime": 1767225700, "MaxResults": 5, "NextToken": "t"}
            """);
    var alice = List.of(new Attribute(AttributeKey.Username, "alice"));
    assertEquals(
        new LookupRequest(alice, 1767225600, 1767225700, 5, Optional.of("t"), false), request);
  }

  @Test
  void errorsAreThoseOfAws() {
    Map.of(
            "[]", Code.SerializationException,
            "{", Code.SerializationException,
            "{\"StartTime\": \"today\"}", Code.SerializationException,
            "{\"StartTime\": 2, \"EndTime\": 1}", Code.InvalidTimeRangeException,
            "{\"MaxResults\": 0}", Code.InvalidMaxResultsException,
            "{\"MaxResults\": 51}", Code.InvalidMaxResultsException,
            "{\"EventCategory\": \"data\"}", Code.InvalidEventCategoryException,
            "{\"LookupAttributes\": [{\"AttributeKey\": \"Name\", \"AttributeValue\": \"a\"}]}",
                Code.InvalidLookupAttributesException,
            "{\"LookupAttributes\": [{\"AttributeKey\": \"EventName\"}]}",
                Code.InvalidLookupAttributesException)
        .forEach(
            (json, code) ->
                assertEquals(
                    code, assertThrows(TrailException.class, () -> parse(json), json).code()));
  }
}
