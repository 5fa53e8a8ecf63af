package coffer.node.config;

import coffer.durable.ProcessUser;
import coffer.kms.rootkey.SavedText;
import coffer.kms.rootkey.ServiceCredential;
import coffer.stage.Reason;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The text of a configuration file, with the causes and lines of its syntax errors. The parser's
 * own messages quote unexpected text, which may be a secret, so that only punctuation marks and
 * line numbers are taken from them.
 */
final class ConfigurationText {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigurationText.class);
  private static final long BYTES_MAX = 16 << 20;
  private static final int LEVELS_MAX = 64;
  private static final Pattern NAME = Pattern.compile("^[\\s{,]*\"?([A-Za-z-]{1,40})");
  private static final Pattern RESERVED = Pattern.compile("Reserved character '(.)'");
  private static final Pattern MARK = Pattern.compile("(?:got|token:) '([:=,{}\\[\\]+])'");
  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{[^}]{1,200}}");

  private static final String NO_VALUE = "expected a value after the name";

  private final Path file;
  private final String text;

  private ConfigurationText(Path file, String text) {
    this.file = file;
    this.text = text;
  }

  /**
   * @throws StartException if the file cannot be read or is malformed
   */
  static Config parse(Path file) {
    var read = read(file);
    try {
      var parsed = read.parsed(new Includes(file, BYTES_MAX, ConfigurationText::included));
      if (!parsed.isResolved() && Substitutions.resolvedChars(parsed.root()) > BYTES_MAX) {
        throw new StartException(
            "the configuration file " + file + " is larger than 16 MiB with its ${substitutions}");
      }
      return parsed.resolve(ConfigResolveOptions.defaults().appendResolver(new UsualCredentials()));
    } catch (ConfigException malformed) {
      throw read.invalid(malformed);
    } catch (StackOverflowError endless) {
      // The library follows each link of a chain by recursion.
      throw new StartException(
          "the configuration file "
              + file
              + " has too long a chain of ${substitutions}, += or includes");
    }
  }

  private static ConfigObject included(Path file, ConfigIncluder includer) {
    var read = read(file);
    try {
      return read.parsed(includer).root();
    } catch (ConfigException malformed) {
      throw read.invalid(malformed);
    }
  }

  private static ConfigurationText read(Path file) {
    if (Files.isDirectory(file)) {
      throw new StartException("the configuration file " + file + " is a folder");
    }
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw new StartException("the configuration file " + file + " is larger than 16 MiB");
      }
      var text = SavedText.decode(Files.readAllBytes(file));
      if (text.isBlank()) {
        LOG.warn("the configuration file {} is empty: all settings have their defaults", file);
      }
      // The parser ends comments at \n only.
      return new ConfigurationText(file, text.replace("\r\n", "\n").replace('\r', '\n'));
    } catch (CharacterCodingException notText) {
      throw new StartException("the configuration file " + file + ": " + notText.getMessage());
    } catch (NoSuchFileException missing) {
      throw new StartException("the configuration file " + file + " does not exist");
    } catch (AccessDeniedException denied) {
      throw new StartException(
          "the user " + ProcessUser.name() + " may not read the configuration file " + file);
    } catch (IOException failed) {
      throw new StartException(
          "cannot read the configuration file " + file + ": " + Reason.of(failed));
    }
  }

  private Config parsed(ConfigIncluder includer) {
    var tooDeep = Brackets.lineDeeperThan(LEVELS_MAX, text);
    if (tooDeep.isPresent()) {
      throw new StartException(
          "the configuration file %s, line %d: more than %d levels of brackets and dots"
              .formatted(file, tooDeep.getAsInt(), LEVELS_MAX));
    }
    var name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    var options =
        ConfigParseOptions.defaults()
            .setOriginDescription(file.toString())
            .setSyntax(name.endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
            .setIncluder(includer);
    return ConfigFactory.parseString(text, options);
  }

  /** Lets commands beside the service read a file that names systemd's credentials. */
  private record UsualCredentials() implements ConfigResolver {
    @Override
    public @Nullable ConfigValue lookup(String name) {
      return name.equals(ServiceCredential.VARIABLE)
          ? ConfigValueFactory.fromAnyRef(ServiceCredential.USUAL_FOLDER.toString())
          : null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }

  private StartException invalid(ConfigException malformed) {
    var message = String.valueOf(malformed.getMessage());
    var origin = malformed.origin();
    if (origin == null || origin.lineNumber() < 1) {
      return new StartException("the configuration file " + file + ": " + cause(message));
    }
    int line = lineWithoutValue(origin.lineNumber(), message);
    return line > 0
        ? new StartException(
            "the configuration file " + file + ", line " + line + ": " + settingOf(line) + NO_VALUE)
        : new StartException(
            Setting.place(origin) + ": " + settingOf(origin.lineNumber()) + cause(message));
  }

  /**
   * Finds the line whose value is missing, if that is the error: the parser takes the next lines
   * for the value and reports those.
   *
   * @return 0 if there is none
   */
  private int lineWithoutValue(int line, String message) {
    if (find(MARK, message).isEmpty() && !message.contains("end of file")) {
      return 0;
    }
    var lines = text.lines().toList();
    for (int at = Math.min(line, lines.size()); at > 0; at--) {
      var code = lines.get(at - 1).replaceFirst("(#|//).*", "").strip();
      if (code.endsWith("=") || code.endsWith(":")) {
        return at;
      }
      if (at < line && !code.isEmpty()) {
        return 0;
      }
    }
    return 0;
  }

  /**
   * Returns the name at the start of a line if it is that of a setting; other words may be secrets.
   */
  private String settingOf(int line) {
    return text.lines()
        .skip(Math.max(0, line - 1))
        .findFirst()
        .flatMap(first -> find(NAME, first))
        .map(name -> name.group(1))
        .filter(SettingsFile::isName)
        .map(name -> name + ": ")
        .orElse("");
  }

  private String cause(String message) {
    if (message.contains("part of a cycle")) {
      return "a ${substitution} refers to itself";
    }
    if (message.contains("Could not resolve")) {
      return find(SUBSTITUTION, message).map(Matcher::group).orElse("a ${NAME}")
          + " is not set in the environment";
    }
    if (message.contains("still open")) {
      return "a quote is not closed";
    }
    if (message.contains("unescaped")) {
      return "a quoted value contains a tab or control character: write \\t";
    }
    if (message.contains("backslash")) {
      return "a backslash in a quoted value must be doubled: \\\\";
    }
    if (message.contains("end of file")) {
      return Brackets.unclosed(text)
          .map(open -> "the " + open.mark() + " of line " + open.line() + " is not closed")
          .orElse("expected NAME = VALUE");
    }
    if (message.contains("unbalanced") || message.contains("trailing tokens")) {
      return "a closing bracket has no opening one";
    }
    return find(RESERVED, message)
        .or(() -> find(MARK, message))
        .map(mark -> mark.group(1))
        .map(mark -> mark.equals(",") ? "a value is missing before a comma" : unexpected(mark))
        .orElse("expected NAME = VALUE");
  }

  private static String unexpected(String mark) {
    return "did not expect " + mark + " here: put a value that holds it in double quotes";
  }

  private static Optional<Matcher> find(Pattern pattern, String message) {
    var matcher = pattern.matcher(message);
    return matcher.find() ? Optional.of(matcher) : Optional.empty();
  }
}
