package coffer.lab.report;

import coffer.lab.gateway.RequestRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The longest time in which an application tried to write and nothing succeeded. Times in which it
 * does not try do not count. Not thread-safe.
 */
final class WritePauses {
  private Instant lastSuccess = Instant.MIN;
  private Optional<Instant> tried = Optional.empty();
  private Duration longest = Duration.ZERO;
  private long succeeded;

  void add(RequestRecord attempt, boolean failed) {
    boolean beginsUpload = attempt.call().operation().equals("CreateMultipartUpload");
    if (!attempt.call().isWrite() && !(beginsUpload && failed)) {
      return;
    }
    var begin = tried.filter(attempt.begin()::isAfter).orElse(attempt.begin());
    if (failed) {
      tried = Optional.of(begin);
      return;
    }
    // An unmet condition is no success, but answers the retry of a write that was carried out.
    if (!attempt.succeeded() && attempt.attempt() == 1) {
      return;
    }
    succeeded += attempt.succeeded() ? 1 : 0;
    longest = longer(pause(begin, attempt.end()));
    lastSuccess = attempt.end().isAfter(lastSuccess) ? attempt.end() : lastSuccess;
    tried = Optional.empty();
  }

  private Duration pause(Instant begin, Instant end) {
    return Duration.between(begin.isAfter(lastSuccess) ? begin : lastSuccess, end);
  }

  private Duration longer(Duration other) {
    return other.compareTo(longest) > 0 ? other : longest;
  }

  Report.Writes writes() {
    return new Report.Writes(succeeded, tried.isPresent());
  }

  /** Returns the longest pause, the one that lasts at this time included. */
  Duration longest(Instant now) {
    return tried.map(begin -> longer(pause(begin, now))).orElse(longest);
  }
}
