package coffer.rig.soak;

import java.util.List;
import java.util.Map;

/**
 * The result of a trial.
 *
 * @param faults number of injected faults by kind
 * @param failures the checks that it failed, or why it could not be run; empty if it passed
 */
public record TrialResult(Trial trial, Map<String, Integer> faults, List<String> failures) {
  public TrialResult {
    faults = Map.copyOf(faults);
    failures = List.copyOf(failures);
  }

  public boolean passed() {
    return failures.isEmpty();
  }
}
