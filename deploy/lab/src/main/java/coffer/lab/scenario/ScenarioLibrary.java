package coffer.lab.scenario;

import coffer.lab.cluster.SavedText;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.fault.Suggestion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ready-made scenarios, run by name. Those for events that AWS Fault Injection Service knows
 * have its names.
 */
public final class ScenarioLibrary {
  /** The names, as they are given to {@code coffer lab run}. */
  public static final List<String> NAMES =
      List.of(
          "az-power-interruption",
          "cross-az-traffic-slowdown",
          "s3-express-connectivity-disruption",
          "throttled");

  /** The name of the scenario that only runs the command. Unlike the others, it has no text. */
  public static final String NO_FAULTS = "no-faults";

  private static final int BYTES_MAX = 1 << 20;

  private ScenarioLibrary() {}

  /**
   * Reads a scenario.
   *
   * @param name of a ready-made one, or a file
   * @param seed in place of the scenario's own
   * @throws IllegalArgumentException with line and suggestion, if anything is wrong
   */
  public static Scenario read(String name, FaultSyntax faults, Optional<Long> seed)
      throws IOException {
    if (NAMES.contains(name)) {
      return ScenarioFile.parse(name, text(name), faults, seed);
    }
    var file = Path.of(name);
    if (!Files.isRegularFile(file)) {
      if (name.equals(NO_FAULTS)) {
        return new Scenario("No faults", seed.orElse(1L), List.of(), List.of());
      }
      var known = Stream.concat(NAMES.stream(), Stream.of(NO_FAULTS)).toList();
      throw new IllegalArgumentException(
          "there is no scenario or file " + name + Suggestion.of(name, known));
    }
    if (Files.size(file) > BYTES_MAX) {
      throw new IllegalArgumentException(name + " is larger than 1 MiB, the limit for a scenario");
    }
    return ScenarioFile.parse(name, SavedText.read(file), faults, seed);
  }

  /** Returns the text of a ready-made scenario. */
  public static String text(String name) throws IOException {
    try (var file = ScenarioLibrary.class.getResourceAsStream(name + ".conf")) {
      if (file == null) {
        throw new IOException("the scenario " + name + " is missing");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
