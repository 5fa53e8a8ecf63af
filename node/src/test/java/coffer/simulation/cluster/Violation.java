package coffer.simulation.cluster;

import java.util.List;
import java.util.stream.Collectors;

/** A promise that the simulated cluster has broken. */
public final class Violation extends AssertionError {
  private static final int EVIDENCE_LINES_MAX = 12;

  /** The first line of the message names the promise, and is the same in every run. */
  public Violation(String promise, List<String> evidence) {
    super(
        "expected that "
            + promise
            + evidence.stream()
                .limit(EVIDENCE_LINES_MAX)
                .map(line -> "\n    " + line)
                .collect(Collectors.joining()));
  }

  public static void unlessEmpty(String promise, List<String> evidence) {
    if (!evidence.isEmpty()) {
      throw new Violation(promise, evidence);
    }
  }
}
