package coffer.lab.scenario;

import coffer.lab.control.CheckedObjects;
import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import coffer.lab.report.Report.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The verdicts on a run. What the run has not put to the test counts as broken: an application that
 * uses another S3, or a misspelt bucket, would otherwise pass every scenario.
 */
record Verdicts(Report report, CheckedObjects objects, LostAnswers answers) {

  /** Names the failed requests of a failed command, unless an expectation does. */
  Verdict onCommand(int exitCode, List<Expectation> expectations) {
    boolean names =
        exitCode != 0
            && report.totals().failed() > 0
            && !expectations.contains(new Expectation.NoFailure());
    var found = "exit code " + exitCode + (names ? "; " + FailedRequests.text(report) : "");
    return new Verdict("the command succeeds", exitCode == 0, found);
  }

  /** Returns a broken verdict with the likely remedy if the lab got no request. */
  Optional<Verdict> onSilence(boolean proxied) {
    var remedy =
        proxied
            ? "none did; the client must use HTTPS_PROXY, and trust the CA in SSL_CERT_FILE"
            : "none did; if the client has AWS's host names built in, add --proxy";
    return reason(report.totals().attempts() == 0 && report.inProgress() == 0, remedy)
        .map(found -> new Verdict("a request reaches the lab", false, found));
  }

  /** Returns a broken verdict for each fault that cannot have shown anything. */
  List<Verdict> onFaults() {
    var verdicts = new ArrayList<Verdict>();
    for (var fault : report.faults()) {
      var unmet =
          report.totals().attempts() == 0 ? "no request reached the lab" : fault.contact().unmet();
      if (!unmet.isEmpty()) {
        verdicts.add(new Verdict(fault.text() + " meets a request", false, unmet));
      }
    }
    return verdicts;
  }

  Verdict on(Expectation expectation) {
    var verdict = expectation.check(report, objects.missing(), answers);
    if (!verdict.held()) {
      return verdict;
    }
    var found = expectation instanceof Expectation.NoObjectLost ? objectsRead() : verdict.found();
    return untested(expectation)
        .map(reason -> new Verdict(expectation.text(), false, "not tested: " + reason))
        .orElseGet(() -> new Verdict(expectation.text(), true, found));
  }

  private Optional<String> untested(Expectation expectation) {
    return switch (expectation) {
      case Expectation.NoFailure _ ->
          reason(report.inProgress() > 0, "requests still in progress: " + report.inProgress())
              .or(() -> reason(report.latency().isEmpty(), "no request succeeded"))
              .or(() -> noneInFaults("request", Report.Contact::requests));
      case Expectation.LatencyBelow _ -> noneInFaults("request", Report.Contact::requests);
      case Expectation.WritesGoOn _ ->
          reason(report.writes().succeeded() == 0, "no write succeeded")
              .or(() -> noneInFaults("write", Report.Contact::writes));
      case Expectation.NoWriteTwice _ -> Optional.empty();
      case Expectation.NoObjectLost _ ->
          // An application may clean up after itself.
          reason(
              objects.checked() == 0 && report.writes().succeeded() == 0,
              "the application left no object that it wrote or read");
    };
  }

  private Optional<String> noneInFaults(String what, ToLongFunction<Report.Contact> count) {
    return reason(
        report.faults().stream().allMatch(fault -> count.applyAsLong(fault.contact()) == 0),
        "no " + what + " arrived while a fault was active");
  }

  private static Optional<String> reason(boolean applies, String text) {
    return applies ? Optional.of(text) : Optional.empty();
  }

  private String objectsRead() {
    int others = objects.checked() - objects.compared();
    return "%d read, %d compared by content".formatted(objects.checked(), objects.compared())
        + (others > 0 ? ", " + others + " by ETag" : "")
        + (objects.skipped() > 0 ? "; " + objects.skipped() + " more were not tracked" : "");
  }
}
