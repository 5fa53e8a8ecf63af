package coffer.http.sqs;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parameters of a call or of an entry in it, named as in the JSON protocol. Getters fail with
 * {@link SqsException}.
 */
record Parameters(JsonNode members) {
  /** Room for the largest policy. */
  private static final int AUDITED_CHARS_MAX = 48 << 10;

  Optional<String> text(String name) {
    return member(name).map(value -> textOf(name, value));
  }

  String required(String name) {
    return text(name).filter(value -> !value.isEmpty()).orElseThrow(() -> missing(name));
  }

  /** A whole number within a range; forms have it as text. */
  Optional<Integer> number(String name, int min, int max) {
    return member(name)
        .map(value -> value.isTextual() ? value.asText() : value.toString())
        .map(
            value ->
                within(value, min, max)
                    .orElseThrow(
                        () ->
                            SqsException.invalid(
                                name, value, "Must be between %d and %d".formatted(min, max))));
  }

  /** Empty if the text is no number of the range. */
  static Optional<Integer> within(String text, int min, int max) {
    try {
      return Optional.of(Integer.parseInt(text)).filter(value -> min <= value && value <= max);
    } catch (NumberFormatException none) {
      return Optional.empty();
    }
  }

  List<String> texts(String name) {
    return elements(name).stream().map(value -> textOf(name, value)).toList();
  }

  List<Parameters> entries(String name) {
    return elements(name).stream().map(Parameters::new).toList();
  }

  Map<String, String> map(String name) {
    var map = new LinkedHashMap<String, String>();
    for (var value : member(name).stream().toList()) {
      require(value.isObject(), name, "a map");
      value.properties().forEach(entry -> map.put(entry.getKey(), textOf(name, entry.getValue())));
    }
    return map;
  }

  /** What the audit log shows of a call, which is never a receipt handle. */
  Map<String, Object> audited() {
    var shown = new LinkedHashMap<String, Object>();
    for (var name : List.of("QueueName", "QueueUrl", "Attributes", "Tags", "tags", "TagKeys")) {
      var inRecord = Character.toLowerCase(name.charAt(0)) + name.substring(1);
      member(name)
          .filter(value -> value.toString().length() <= AUDITED_CHARS_MAX)
          .ifPresent(value -> shown.put(inRecord, value));
    }
    return shown;
  }

  private List<JsonNode> elements(String name) {
    var list = member(name);
    require(list.isEmpty() || list.get().isArray(), name, "a list");
    return list.stream().flatMap(JsonNode::valueStream).toList();
  }

  private Optional<JsonNode> member(String name) {
    return Optional.ofNullable(members.get(name)).filter(value -> !value.isNull());
  }

  private static String textOf(String name, JsonNode value) {
    require(value.isTextual(), name, "text");
    return value.asText();
  }

  private static void require(boolean holds, String name, String kind) {
    if (!holds) {
      throw new SqsException(
          SqsError.SerializationException, "Expected %s in %s.".formatted(kind, name));
    }
  }

  static SqsException missing(String name) {
    return new SqsException(
        SqsError.MissingRequiredParameterException,
        "The request must contain the parameter " + name + ".");
  }
}
