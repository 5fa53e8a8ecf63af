package coffer.rig.check;

import java.util.List;

/**
 * The result of a check.
 *
 * @param offences a description of each violation, the first in full
 */
public record Finding(String check, Status status, String summary, List<String> offences) {
  /** The status of a check. */
  public enum Status {
    OK,
    VIOLATED,
    /** The check was inconclusive, which counts as a failure. */
    UNKNOWN,
    /** The run has no data for this check. */
    NOT_CHECKED
  }

  public Finding {
    offences = List.copyOf(offences);
  }

  /** Creates a finding that passes if there are no offences. */
  public static Finding of(String check, String summary, List<String> offences) {
    return new Finding(check, offences.isEmpty() ? Status.OK : Status.VIOLATED, summary, offences);
  }

  public static Finding notChecked(String check, String why) {
    return new Finding(check, Status.NOT_CHECKED, why, List.of());
  }

  public boolean passes() {
    return switch (status) {
      case OK, NOT_CHECKED -> true;
      case VIOLATED, UNKNOWN -> false;
    };
  }
}
