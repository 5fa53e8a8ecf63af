package coffer.lab.command;

import java.nio.file.Path;

/**
 * A path in an argument, where a shell has not expanded {@code ~}, as in {@code --folder=~/lab}.
 */
final class HomePath {
  private HomePath() {}

  static Path of(String written) {
    if (!written.equals("~") && !written.startsWith("~/")) {
      return Path.of(written);
    }
    var home = System.getenv().getOrDefault("HOME", "");
    return Path.of(home.isEmpty() ? System.getProperty("user.home") : home, written.substring(1));
  }
}
