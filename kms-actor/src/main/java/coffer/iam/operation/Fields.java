package coffer.iam.operation;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A structure of an answer: named values in order, which are strings, Booleans, numbers, times,
 * structures and lists of these. Mutable while it is built by one thread.
 */
public final class Fields {
  private static final int MEMBER_CHARS = "<member></member>".length();

  private final Map<String, Object> values = new LinkedHashMap<>();

  /** Adds a value; null adds nothing. */
  public Fields with(String name, @Nullable Object value) {
    if (value != null) {
      values.put(name, value);
    }
    return this;
  }

  /** Adds a value that may be absent. */
  public Fields with(String name, Optional<?> value) {
    return with(name, value.orElse(null));
  }

  /** Adds a time. */
  public Fields time(String name, long millis) {
    return with(name, Instant.ofEpochMilli(millis));
  }

  /** Adds tags, sorted by key; nothing if there are none. */
  public Fields tags(Map<String, String> tags) {
    return tags.isEmpty() ? this : with("Tags", tagList(tags));
  }

  static List<Fields> tagList(Map<String, String> tags) {
    return tags.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(tag -> new Fields().with("Key", tag.getKey()).with("Value", tag.getValue()))
        .toList();
  }

  public Map<String, Object> values() {
    return Collections.unmodifiableMap(values);
  }

  /** About how many characters a value of an answer has on the wire. */
  static long characters(Object value) {
    return switch (value) {
      case Fields structure ->
          structure.values.entrySet().stream()
              .mapToLong(field -> 2L * field.getKey().length() + characters(field.getValue()))
              .sum();
      case List<?> members ->
          members.stream().mapToLong(member -> MEMBER_CHARS + characters(member)).sum();
      default -> value.toString().length();
    };
  }

  @Override
  public String toString() {
    return "Fields" + values.keySet();
  }
}
