package coffer.lab.scenario;

import coffer.lab.fault.Operations;
import coffer.lab.fault.Suggestion;
import coffer.lab.fault.TimeText;
import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import coffer.lab.report.Report.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Something that must hold for the application while faults are under way. */
public sealed interface Expectation {
  /** The forms, as people write them. */
  List<String> FORMS =
      List.of(
          "no request fails after the SDK's retries",
          "p99 below 800 ms",
          "p99 of GetObject below 800 ms",
          "writes go on within 3 s",
          NoWriteTwice.TEXT,
          "no object lost");

  /** Returns the text that {@link #parse} reads. */
  String text();

  /**
   * @param lost objects that were acknowledged and are missing
   * @param answers the writes that were executed, but whose answer was lost
   */
  Verdict check(Report report, List<String> lost, LostAnswers answers);

  /** No request was given up by its client. */
  record NoFailure() implements Expectation {
    @Override
    public String text() {
      return FORMS.getFirst();
    }

    @Override
    public Verdict check(Report report, List<String> lost, LostAnswers answers) {
      // A test whose application uses another S3 proves nothing.
      return report.totals().requests() == 0
          ? new Verdict(text(), false, "no request reached the lab")
          : new Verdict(text(), report.totals().failed() == 0, FailedRequests.text(report));
    }
  }

  /**
   * A share of the requests succeeded in less than a time, retries included. Those that failed for
   * good are among the rest.
   *
   * @param percentile 50, 90 or 99
   * @param operation empty for all
   */
  record LatencyBelow(int percentile, String operation, Duration limit) implements Expectation {
    @Override
    public String text() {
      var of = operation.isEmpty() ? "" : " of " + operation;
      return "p" + percentile + of + " below " + TimeText.of(limit);
    }

    @Override
    public Verdict check(Report report, List<String> lost, LostAnswers answers) {
      return row(report)
          .map(row -> verdict(report, row))
          .orElseGet(() -> new Verdict(text(), false, "no such request succeeded"));
    }

    private Verdict verdict(Report report, Report.Latency row) {
      long all = row.count() + row.failed();
      return row.count() * 100 < percentile * all
          ? new Verdict(text(), false, FailedRequests.text(report, operation, row.failed(), all))
          : new Verdict(text(), value(row) < limit.toMillis(), found(row));
    }

    private Optional<Report.Latency> row(Report report) {
      return report.latency().stream().filter(row -> row.operation().equals(operation)).findFirst();
    }

    private double value(Report.Latency row) {
      return switch (percentile) {
        case 50 -> row.p50();
        case 90 -> row.p90();
        default -> row.p99();
      };
    }

    private String found(Report.Latency row) {
      return "%.0f ms".formatted(value(row));
    }
  }

  /** While the application tries to write, a write succeeds at least this often. */
  record WritesGoOn(Duration limit) implements Expectation {
    @Override
    public String text() {
      return "writes go on within " + TimeText.of(limit);
    }

    @Override
    public Verdict check(Report report, List<String> lost, LostAnswers answers) {
      if (report.writes().failing()) {
        var found =
            report.writes().succeeded() == 0
                ? "no write succeeded"
                : "the last writes failed, and none succeeded after them";
        return new Verdict(text(), false, found);
      }
      boolean held = report.writePause() * 1000 <= limit.toMillis();
      return new Verdict(text(), held, "longest pause %.1f s".formatted(report.writePause()));
    }
  }

  /** The application does not repeat a change that was executed, but whose answer was lost. */
  record NoWriteTwice() implements Expectation {
    private static final String TEXT = "no write is applied twice";

    @Override
    public String text() {
      return TEXT;
    }

    @Override
    public Verdict check(Report report, List<String> lost, LostAnswers answers) {
      if (answers.count() == 0) {
        return new Verdict(
            TEXT, false, "not tested: no write lost its answer; inject reset-before-answer");
      }
      var ofAll = " of " + answers.count() + " writes with a lost answer";
      if (answers.twice() == 0 && answers.unclear() == 0) {
        return new Verdict(TEXT, true, "0" + ofAll + " applied twice");
      }
      var found =
          answers.twice() > 0
              ? answers.twice() + ofAll + " applied twice"
              : "not tested: the requests leave it open for " + answers.unclear() + ofAll;
      return new Verdict(TEXT, false, found + ", such as " + answers.named().getFirst().text());
    }
  }

  /** Each acknowledged object can be read after the faults, and is what was written. */
  record NoObjectLost() implements Expectation {
    @Override
    public String text() {
      return FORMS.getLast();
    }

    @Override
    public Verdict check(Report report, List<String> lost, LostAnswers answers) {
      var found =
          lost.isEmpty()
              ? "all objects are intact"
              : lost.size() + " lost, including " + lost.getFirst();
      return new Verdict(text(), lost.isEmpty(), found);
    }
  }

  /**
   * Reads an expectation.
   *
   * @throws IllegalArgumentException with a suggestion, if it is none
   */
  static Expectation parse(String text) {
    if (text.equals("no request fails") || text.equals(FORMS.getFirst())) {
      return new NoFailure();
    }
    if (text.equals(FORMS.getLast())) {
      return new NoObjectLost();
    }
    if (text.equals(NoWriteTwice.TEXT)) {
      return new NoWriteTwice();
    }
    var latency = match("p(50|90|99)(?: of (\\w+))? below (.+)", text);
    if (latency.isPresent()) {
      var parts = latency.get();
      var operation = Optional.ofNullable(parts.group(2)).map(Operations::known).orElse("");
      return new LatencyBelow(Integer.parseInt(parts.group(1)), operation, time(parts.group(3)));
    }
    return match("writes go on within (.+)", text)
        .map(parts -> new WritesGoOn(time(parts.group(1))))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unknown expectation " + text + Suggestion.of(text, FORMS)));
  }

  private static Optional<Matcher> match(String pattern, String text) {
    var matcher = Pattern.compile(pattern).matcher(text);
    return matcher.matches() ? Optional.of(matcher) : Optional.empty();
  }

  /** Reads a time with or without a space before its unit. */
  private static Duration time(String text) {
    return TimeText.parse(text.replace(" ", ""));
  }
}
