package coffer.http.iam;

import coffer.iam.operation.Fields;
import coffer.store.text.XmlWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of an operation in AWS's query protocol: members of lists are elements named {@code
 * member}, entries of maps have {@code key} and {@code value}, times are in whole seconds.
 */
final class ResultWriter {
  private ResultWriter() {}

  static void write(Fields result, XmlWriter xml) {
    result.values().forEach((name, value) -> write(name, value, xml));
  }

  private static void write(String name, Object value, XmlWriter xml) {
    switch (value) {
      case Fields structure -> {
        xml.open(name);
        write(structure, xml);
        xml.close();
      }
      case List<?> members -> {
        xml.open(name);
        members.forEach(member -> write("member", member, xml));
        xml.close();
      }
      case Map<?, ?> entries -> {
        xml.open(name);
        entries.forEach(
            (key, content) ->
                xml.open("entry")
                    .text("key", String.valueOf(key))
                    .text("value", String.valueOf(content))
                    .close());
        xml.close();
      }
      default -> xml.text(name, text(value));
    }
  }

  private static String text(Object value) {
    return value instanceof Instant time
        ? time.truncatedTo(ChronoUnit.SECONDS).toString()
        : value.toString();
  }

  /** The same as JSON values. */
  static Map<String, Object> json(Fields result) {
    var values = new LinkedHashMap<String, Object>();
    result.values().forEach((name, value) -> values.put(name, json(value)));
    return values;
  }

  private static Object json(Object value) {
    return switch (value) {
      case Fields structure -> json(structure);
      case List<?> members -> members.stream().map(ResultWriter::json).toList();
      case Instant time -> time.getEpochSecond();
      default -> value;
    };
  }
}
