package coffer.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value of the configuration file or the environment. Errors name its place, its name, the value
 * unless it is secret, and what was expected.
 *
 * @param name the full name, for example {@code lifecycle.interval}
 */
record Setting(String name, ConfigValue value) {
  private static final String KEY = "it";
  private static final String ENVIRONMENT = "the environment";
  private static final int SHOWN_CHARS_MAX = 60;
  private static final Pattern ZERO = Pattern.compile("0+(\\.0+)?");
  private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");

  /** Typographic quotes, which word processors and chat programs insert. */
  private static final String TYPOGRAPHIC =
      "\u201C\u201D\u201E\u201F\u2018\u2019\u201A\u201B\u00AB\u00BB";

  /** The settings that hold secrets. */
  private static final List<String> SECRET = List.of("secret-access-key");

  static Setting ofVariable(String name, String text) {
    return new Setting(name, ConfigValueFactory.fromAnyRef(text, ENVIRONMENT));
  }

  /** Returns {@code the configuration file FILE, line N}. */
  static String place(ConfigOrigin origin) {
    var file =
        origin.description().replaceFirst("^merge of ", "").replaceFirst("[:,] ?[0-9]+.*$", "");
    int line = origin.lineNumber();
    return "the configuration file " + file + (line < 1 ? "" : ", line " + line);
  }

  String place() {
    return value.origin().description().equals(ENVIRONMENT) ? ENVIRONMENT : place(value.origin());
  }

  /** Returns the place of the element within this value that a message refers to. */
  String placeOf(String message) {
    return place(mentioned(value, message).orElse(value).origin());
  }

  /** Finds the element that a message refers to: the first whose name or text occurs in it. */
  private static Optional<ConfigValue> mentioned(ConfigValue element, String message) {
    return switch (element) {
      case ConfigObject object ->
          object.entrySet().stream()
              .flatMap(
                  entry ->
                      message.matches("(?s).*\\b" + Pattern.quote(entry.getKey()) + "\\b.*")
                          ? Stream.of(entry.getValue())
                          : mentioned(entry.getValue(), message).stream())
              .findFirst();
      case ConfigList list ->
          list.stream().flatMap(one -> mentioned(one, message).stream()).findFirst();
      default ->
          element.unwrapped() instanceof String text && text.length() > 2 && message.contains(text)
              ? Optional.of(element)
              : Optional.empty();
    };
  }

  /**
   * @param expected for example {@code a number from 0 to 65535}
   */
  StartException invalid(String expected) {
    return new StartException(
        place() + ": " + name + (isSecret() ? "" : " = " + shown()) + ": expected " + expected);
  }

  private boolean isSecret() {
    return SECRET.stream().anyMatch(name::endsWith);
  }

  private String shown() {
    return switch (value.valueType()) {
      case OBJECT -> "{...}";
      case LIST -> "[...]";
      case NULL -> "null";
      case NUMBER, BOOLEAN, STRING -> {
        var text = scalar().strip().replaceAll("\\p{Cntrl}", " ");
        yield text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
      }
    };
  }

  /** Returns the value as written: {@code 000000000000} is not 0. */
  private String scalar() {
    return wrapped().getString(KEY);
  }

  /** Whether the value was written as this text. */
  boolean isText(String text) {
    return switch (value.valueType()) {
      case OBJECT, LIST, NULL -> false;
      case NUMBER, BOOLEAN, STRING -> scalar().equalsIgnoreCase(text);
    };
  }

  String text() {
    return text("a string");
  }

  private String text(String expected) {
    return switch (value.valueType()) {
      case OBJECT, LIST, NULL -> throw invalid(expected);
      case NUMBER, BOOLEAN, STRING -> {
        var text = scalar();
        requirePlainQuotes(text);
        yield text;
      }
    };
  }

  /** Rejects quotes that the parser would make a part of the value. */
  private void requirePlainQuotes(String text) {
    if (text.isEmpty()) {
      return;
    }
    char first = text.charAt(0);
    char last = text.charAt(text.length() - 1);
    if (TYPOGRAPHIC.indexOf(first) >= 0 || TYPOGRAPHIC.indexOf(last) >= 0) {
      throw invalid("plain double quotes around it: these are typographic ones");
    }
    if (text.length() > 1 && first == '\'' && last == '\'') {
      throw invalid("double quotes around it: single quotes become a part of the value");
    }
  }

  int number(int min, int max) {
    var expected = "a number from " + min + " to " + max;
    text(expected);
    try {
      int number = wrapped().getInt(KEY);
      if (number >= min && number <= max) {
        return number;
      }
    } catch (ConfigException notANumber) {
      // Reported below.
    }
    throw invalid(expected);
  }

  boolean flag() {
    var expected = "true or false";
    return switch (text(expected).strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw invalid(expected);
    };
  }

  /** Parses a size such as {@code 512 MiB} or {@code 10GB}; the default unit is bytes. */
  long bytes() {
    var expected = "a size, for example 512 MiB";
    return Units.bytes(text(expected)).orElseThrow(() -> invalid(expected));
  }

  /**
   * Parses a duration such as {@code 90s} or {@code 1 h}. Only 0 needs no unit: HOCON would take 24
   * for milliseconds.
   */
  Duration duration() {
    var expected = "a duration in ms, s, m, h or d, for example 1h";
    var text = text(expected).strip();
    Duration duration;
    try {
      duration = wrapped().getDuration(KEY);
    } catch (ConfigException | ArithmeticException noDuration) {
      throw invalid(expected);
    }
    if (!Character.isLetter(text.charAt(text.length() - 1)) && !ZERO.matcher(text).matches()) {
      throw invalid("a unit after the number: ms, s, m, h or d");
    }
    if (duration.isNegative()) {
      throw invalid("a duration that is not negative");
    }
    return duration;
  }

  /** Parses a path, which may begin with {@code ~}. */
  Path path() {
    var text = text();
    try {
      return UserPath.of(text);
    } catch (StartException wrong) {
      throw new StartException(place() + ": " + name + ": " + wrong.getMessage());
    }
  }

  List<Setting> list() {
    try {
      return wrapped().getList(KEY).stream().map(one -> new Setting(name, one)).toList();
    } catch (ConfigException noList) {
      throw invalid("a list in brackets, [...]");
    }
  }

  /** Wraps the value, since the library converts only values of a {@link Config}. */
  private Config wrapped() {
    return value.atKey(KEY);
  }

  /** Returns the JSON of a document that is given as an object or as text. */
  String document() {
    return value.unwrapped() instanceof String ? text() : json();
  }

  /** Returns the value as JSON on one line. */
  String json() {
    return asWritten(value).render(ConfigRenderOptions.concise());
  }

  /**
   * Turns a number into text unless it is a plain integer. Otherwise a prefix that is written
   * without quotes, such as 2024.10 or 01, would become 2024.1 or 1, and match other objects.
   */
  private static ConfigValue asWritten(ConfigValue element) {
    return switch (element) {
      case ConfigObject object ->
          ConfigValueFactory.fromMap(
              object.entrySet().stream()
                  .collect(
                      Collectors.toMap(Map.Entry::getKey, entry -> asWritten(entry.getValue()))));
      case ConfigList list ->
          ConfigValueFactory.fromIterable(list.stream().map(Setting::asWritten).toList());
      default -> {
        if (element.valueType() != ConfigValueType.NUMBER) {
          yield element;
        }
        var text = element.atKey(KEY).getString(KEY);
        yield INTEGER.matcher(text).matches() ? element : ConfigValueFactory.fromAnyRef(text);
      }
    };
  }
}
