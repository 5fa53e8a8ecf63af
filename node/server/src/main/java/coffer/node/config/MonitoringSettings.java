package coffer.node.config;

import coffer.kms.rootkey.RootKeyException;
import coffer.node.config.seal.Secret;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Who may read {@code /-/status} and {@code /-/metrics}.
 *
 * @param requireAuthentication whether clients on the node's own machine must authenticate too
 */
public record MonitoringSettings(boolean requireAuthentication, Optional<Path> tokenFile) {
  static final MonitoringSettings OPEN = new MonitoringSettings(false, Optional.empty());

  static final String GROUP = "monitoring";
  private static final String REQUIRE = "require-authentication";
  private static final String TOKEN_FILE = "token-file";
  static final Set<String> NAMES = Set.of(REQUIRE, TOKEN_FILE);

  static MonitoringSettings of(Setting group) {
    var section = Section.in(group, NAMES);
    var file = section.find(TOKEN_FILE).map(setting -> setting.path().toAbsolutePath());
    return new MonitoringSettings(required(group).orElse(file.isPresent()), file);
  }

  /** The setting {@code require-authentication}, if the group has it. */
  static Optional<Boolean> required(Setting group) {
    return Section.in(group, NAMES).find(REQUIRE).map(Setting::flag);
  }

  /**
   * Reads the bearer token. Commands that share the node's settings need not be able to.
   *
   * @throws StartException if the file is unusable
   */
  public Optional<String> readToken() {
    return tokenFile.map(MonitoringSettings::read);
  }

  private static String read(Path file) {
    var setting = GROUP + "." + TOKEN_FILE + ": ";
    try {
      var token = Secret.in(file).read();
      if (!token.matches("[!-~]{16,1024}")) {
        throw new StartException(
            setting
                + file
                + " must have one word of 16 to 1024 ASCII characters, as from openssl rand -hex"
                + " 32");
      }
      return token;
    } catch (RootKeyException unusable) {
      throw new StartException(setting + unusable.getMessage());
    }
  }
}
