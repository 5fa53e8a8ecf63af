package coffer.durable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The user that this process runs as, for messages about files that it may not use. */
public final class ProcessUser {
  private static final String UNKNOWN = "?";

  private ProcessUser() {}

  /**
   * Returns the name, or the number of a user without one, as in containers: {@code chown} takes
   * both.
   */
  public static String name() {
    var name = System.getProperty("user.name", UNKNOWN);
    if (!name.equals(UNKNOWN)) {
      return name;
    }
    try {
      return String.valueOf(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException notLinux) {
      return UNKNOWN;
    }
  }
}
