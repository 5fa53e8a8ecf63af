package coffer.http.sqs;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The rules for the tags of a queue. */
final class QueueTags {
  private static final int TAGS_MAX = 50;
  private static final String CHARACTER = "[\\p{L}\\p{Z}\\p{N}_.:/=+@-]";
  private static final Pattern KEY = Pattern.compile(CHARACTER + "{1,128}");
  private static final Pattern VALUE = Pattern.compile(CHARACTER + "{0,256}");

  private QueueTags() {}

  static Map<String, String> added(Map<String, String> tags, Map<String, String> more) {
    more.forEach(QueueTags::check);
    var all = new HashMap<>(tags);
    all.putAll(more);
    if (all.size() > TAGS_MAX) {
      throw new SqsException(
          SqsError.InvalidParameterValueException,
          "A queue can have at most " + TAGS_MAX + " tags.");
    }
    return all;
  }

  private static void check(String key, String value) {
    if (!KEY.matcher(key).matches() || key.toLowerCase(Locale.ROOT).startsWith("aws:")) {
      throw SqsException.invalid(
          "Tags",
          key,
          "A key has 1 to 128 letters, digits, spaces or _.:/=+-@, and no prefix aws:");
    }
    if (!VALUE.matcher(value).matches()) {
      throw SqsException.invalid(
          "Tags", value, "A value has up to 256 letters, digits, spaces or _.:/=+-@");
    }
  }

  static Map<String, String> removed(Map<String, String> tags, List<String> keys) {
    var left = new HashMap<>(tags);
    keys.forEach(left::remove);
    return left;
  }
}
