package coffer.node.cli.doctor;

import java.util.Locale;

/**
 * The result of one check.
 *
 * @param subject for example {@code open files}
 * @param text what was found, and how to mend it if it is not fine
 */
public record Finding(Level level, String subject, String text) {

  /** How much a finding matters. */
  public enum Level {
    OK,
    /** The node runs, but something may hurt later. */
    WARNING,
    /** The node will not start, or lose data. */
    PROBLEM
  }

  static Finding ok(String subject, String text) {
    return new Finding(Level.OK, subject, text);
  }

  static Finding warning(String subject, String text) {
    return new Finding(Level.WARNING, subject, text);
  }

  static Finding problem(String subject, String text) {
    return new Finding(Level.PROBLEM, subject, text);
  }

  @Override
  public String toString() {
    return "%-8s %s: %s".formatted(level.name().toLowerCase(Locale.ROOT), subject, text);
  }
}
