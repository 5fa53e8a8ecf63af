package coffer.lab.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The files that browsers get from the lab. Those in {@code console} add a view to the console of
 * the nodes, which have nothing of it themselves.
 */
public final class LabFiles {
  /** By their path below {@code /-/console/}, with their types. */
  private static final Map<String, String> CONSOLE =
      Map.of(
          "lab.js", "text/javascript",
          "lab/view.js", "text/javascript",
          "lab/drawing.js", "text/javascript",
          "lab/report.css", "text/css");

  private LabFiles() {}

  /** A file and its content type. */
  public record File(String type, String text) {}

  /**
   * @param path below {@code /-/console/}
   */
  public static Optional<File> ofConsole(String path) {
    return Optional.ofNullable(CONSOLE.get(path))
        .map(type -> new File(type, text("console/" + path)));
  }

  static String text(String path) {
    try (var file = LabFiles.class.getResourceAsStream("/coffer/lab/" + path)) {
      if (file == null) {
        throw new IllegalStateException("the lab's installation is missing " + path);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
