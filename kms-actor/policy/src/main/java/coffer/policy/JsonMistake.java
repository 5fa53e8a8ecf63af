package coffer.policy;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.List;
import java.util.regex.Pattern;

/** Names what keeps a typed or pasted policy from being JSON. */
final class JsonMistake {
  /**
   * @param form what stands at the place of the mistake, outside of any text in quotes
   */
  private record Cause(Pattern form, String words) {
    Cause(String form, String words) {
      this(Pattern.compile(form), words);
    }
  }

  private static final List<Cause> CAUSES =
      List.of(
          new Cause("```|~~~", "a code fence of Markdown, which is no part of the policy"),
          new Cause("//|/\\*|#", "a comment, which JSON does not have"),
          new Cause(",\\s*+[\\]}]", "a trailing comma"),
          new Cause("[“”„‘’«»]", "a typographic quote"),
          new Cause("'", "a single quote, where JSON has double ones"),
          new Cause("[\\u00a0\\u202f\\u200b\\ufeff]", "a non-breaking or invisible space"),
          new Cause("%7[Bb]", "percent-encoding, which has to be decoded"),
          new Cause("\\\\\"", "a quote after a backslash, as if the policy was quoted twice"));

  private JsonMistake() {}

  /** The place of the mistake and, if it is a known one, its cause, to follow other words. */
  static String describe(String json, JsonProcessingException failure) {
    var location = failure.getLocation();
    if (location == null) {
      return "";
    }
    boolean quoted = false;
    long last = Math.min(location.getCharOffset(), json.length() - 1L);
    for (int at = 0; at <= last; at++) {
      char next = json.charAt(at);
      if (next == '"') {
        quoted = !quoted;
      } else if (quoted && next == '\\') {
        at++;
      } else if (!quoted) {
        for (var cause : CAUSES) {
          if (cause.form().matcher(json).region(at, json.length()).lookingAt()) {
            return place(json, at) + ": " + cause.words();
          }
        }
      }
    }
    return " at line "
        + location.getLineNr()
        + ", column "
        + location.getColumnNr()
        + other(failure);
  }

  private static String place(String json, int at) {
    var before = json.substring(0, at);
    long line = 1 + before.chars().filter(one -> one == '\n').count();
    return " at line " + line + ", column " + (at - before.lastIndexOf('\n'));
  }

  private static String other(JsonProcessingException failure) {
    var words = String.valueOf(failure.getOriginalMessage());
    if (words.startsWith("Duplicate field")) {
      return ": a member that its object has twice";
    }
    if (words.startsWith("Unexpected end-of-input")) {
      return ": the text ends too early";
    }
    return words.contains("was expecting comma") ? ": a comma or a bracket is missing" : "";
  }
}
