package coffer.lab.scenario;

import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import java.util.regex.Pattern;

/** The report in a few lines of text. */
public final class ConsoleReport {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}]");

  private static final int LOST_ANSWERS_MAX = 20;

  private ConsoleReport() {}

  /** Returns the state of a run, in a line. */
  public static String progress(Report report) {
    var totals = report.totals();
    var waited =
        report.latency().isEmpty()
            ? ""
            : ", p99 %.0f ms".formatted(report.latency().getFirst().p99());
    return "lab: %.0f s: %s, %s, %d failed%s"
        .formatted(
            report.seconds(),
            counted(totals.requests(), "request", "requests"),
            counted(totals.retries(), "retry", "retries"),
            totals.failed(),
            waited);
  }

  private static String counted(long count, String one, String several) {
    return count + " " + (count == 1 ? one : several);
  }

  /** Returns the verdicts, a line each. */
  public static String verdicts(Report report) {
    var text = new StringBuilder(progress(report)).append('\n');
    for (var verdict : report.expectations()) {
      text.append(verdict.held() ? "  passed  " : "  FAILED  ")
          .append(verdict.expectation())
          .append(": ")
          .append(printable(verdict.found()))
          .append('\n');
    }
    return text.toString();
  }

  /** Returns the lost answers whose retry was refused or that did harm, a line each. */
  public static String lostAnswers(LostAnswers answers) {
    var text = new StringBuilder();
    answers.named().stream()
        .limit(LOST_ANSWERS_MAX)
        .forEach(one -> text.append("lab: ").append(printable(one.text())).append('\n'));
    if (answers.named().size() > LOST_ANSWERS_MAX) {
      text.append("lab: the report names more lost answers\n");
    }
    return text.toString();
  }

  /** Keys may hold line breaks, and what a terminal takes for a command. */
  private static String printable(String found) {
    return CONTROL
        .matcher(found)
        .replaceAll(one -> "\\\\u%04x".formatted(one.group().codePointAt(0)));
  }
}
