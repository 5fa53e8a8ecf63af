package coffer.node.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A path as a user wrote it, in an option or a setting. A shell expands {@code ~} neither in quotes
 * nor after {@code --data=}, and nothing does in a file.
 */
public final class UserPath {
  private UserPath() {}

  /**
   * Expands a leading {@code ~} to the home folder.
   *
   * @throws StartException for {@code ~name} of another user, and for what cannot be a path
   */
  public static Path of(String written) {
    var home =
        Optional.ofNullable(System.getenv("HOME"))
            .filter(variable -> !variable.isEmpty())
            .orElseGet(() -> System.getProperty("user.home", ""));
    return of(written, home, System.getProperty("user.name", ""));
  }

  static Path of(String written, String home, String user) {
    try {
      return written.startsWith("~") ? expanded(written, home, user) : Path.of(written);
    } catch (InvalidPathException wrong) {
      throw new StartException("a path contains a character that this system does not allow");
    }
  }

  private static Path expanded(String written, String home, String user) {
    int slash = written.indexOf('/');
    var name = written.substring(1, slash < 0 ? written.length() : slash);
    if (!name.isEmpty() && !name.equals(user)) {
      throw new StartException(
          "cannot expand %s: write the whole path, or ./%s for a name that begins with ~"
              .formatted(written, written));
    }
    if (!home.startsWith("/")) {
      throw new StartException(
          "cannot expand " + written + ", since HOME is not set: write the whole path");
    }
    return Path.of(home, slash < 0 ? "" : written.substring(slash));
  }
}
