package coffer.node.config;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The environment variables of a node. Values from files may contain stray line breaks or quotes,
 * and misspelt names would be ignored silently, so that both are reported.
 */
record Environment(Map<String, String> variables) {
  private static final Logger LOG = LoggerFactory.getLogger(Environment.class);
  private static final String PREFIX = "COFFER_";

  /** All variables, including those that only the launcher reads. */
  static final List<String> KNOWN =
      List.of(
          "COFFER_SOURCE_ACCESS_KEY_ID",
          "COFFER_SOURCE_SECRET_ACCESS_KEY",
          "COFFER_SOURCE_SESSION_TOKEN",
          "COFFER_SOURCE_REGION",
          "COFFER_SOURCE_CA_BUNDLE",
          "COFFER_ROOT_ACCESS_KEY_ID",
          "COFFER_ROOT_SECRET_ACCESS_KEY",
          "COFFER_ROOT_SECRET_ACCESS_KEY_FILE",
          "COFFER_ROOT_PASSPHRASE",
          "COFFER_ROOT_PASSPHRASE_FILE",
          "COFFER_ROOT_KEY_SAVED",
          "COFFER_SEAL_PIN",
          "COFFER_SEAL_TOKEN",
          "COFFER_REGION",
          DriveFolders.VARIABLE,
          HostFolder.VARIABLE,
          DeclarationSettings.VARIABLE,
          ConfigurationReader.SINGLE_NODE_ZONES_VARIABLE,
          ConfigurationReader.SIMULATED_ZONES_VARIABLE,
          DrainSettings.DELAY_VARIABLE,
          DrainSettings.TIMEOUT_VARIABLE,
          "COFFER_JOIN_TOKEN",
          "COFFER_TARGET_SECRET",
          "COFFER_LOG_LEVEL",
          "COFFER_LOG_FORMAT",
          "COFFER_MEMORY",
          "COFFER_JAVA_OPTS",
          "COFFER_JAVA_HOME",
          "COFFER_BUILD");

  /**
   * Names that differ in fewer letters are rejected as misspelt; others may belong to other
   * programs.
   */
  private static final int TYPO_LETTERS = 3;

  private static final List<String> LEVELS =
      List.of("OFF", "ERROR", "WARN", "INFO", "DEBUG", "TRACE", "ALL");

  /**
   * @throws StartException for a misspelt variable name or an unknown log format
   */
  static Environment of(Map<String, String> variables) {
    for (var name : variables.keySet()) {
      if (name.startsWith(PREFIX) && !KNOWN.contains(name)) {
        NearestName.of(name, KNOWN).ifPresent(known -> misspelt(name, known));
      }
    }
    var environment = new Environment(variables);
    environment
        .text("COFFER_LOG_LEVEL")
        .filter(level -> LEVELS.stream().noneMatch(level::equalsIgnoreCase))
        .ifPresent(
            level ->
                LOG.warn(
                    "COFFER_LOG_LEVEL = {} is unknown, using DEBUG: expected one of {}",
                    level,
                    LEVELS));
    environment
        .text("COFFER_LOG_FORMAT")
        .filter(format -> !format.equalsIgnoreCase("text") && !format.equalsIgnoreCase("json"))
        .ifPresent(
            format -> {
              throw new StartException("COFFER_LOG_FORMAT = " + format + ": expected text or json");
            });
    return environment;
  }

  private static void misspelt(String name, String known) {
    if (NearestName.distance(name, known) < TYPO_LETTERS) {
      throw new StartException("unknown variable " + name + ": did you mean " + known + "?");
    }
    LOG.warn("unknown variable {} is ignored: did you mean {}?", name, known);
  }

  /** Returns a value without surrounding white space; empty if nothing is left. */
  Optional<String> text(String name) {
    return Optional.ofNullable(variables.get(name))
        .map(value -> value.replace("\uFEFF", "").strip())
        .filter(value -> !value.isEmpty());
  }

  /** Returns a value that is parsed like those of the configuration file. */
  Optional<Setting> setting(String name) {
    return text(name).map(text -> Setting.ofVariable(name, text));
  }

  /**
   * Returns a secret unchanged, since other systems may use the same value; logs a warning if it
   * probably contains stray characters.
   */
  Optional<String> secret(String name) {
    var value = SecretFile.ofVariable(name, variables);
    value
        .flatMap(Environment::oddity)
        .ifPresent(oddity -> LOG.warn("{} {}, which is used as a part of the value", name, oddity));
    return value;
  }

  private static Optional<String> oddity(String secret) {
    if (!secret.equals(secret.strip())) {
      return Optional.of("begins or ends with white space or a line break");
    }
    if (secret.contains("\uFFFD")) {
      return Optional.of(
          "has letters that cannot be read without LC_ALL=C.UTF-8, and for each a placeholder");
    }
    boolean quoted =
        secret.length() > 1
            && Arrays.asList("\"\"", "''")
                .contains("" + secret.charAt(0) + secret.charAt(secret.length() - 1));
    return quoted ? Optional.of("is in quotes") : Optional.empty();
  }
}
