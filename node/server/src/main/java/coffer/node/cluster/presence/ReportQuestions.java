package coffer.node.cluster.presence;

import coffer.node.cluster.report.Edition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The questions to one node for its report, open and answered. Guarded by the {@link PeerTable}.
 */
final class ReportQuestions {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** A question may hang on a connection that is dead, so another follows. */
  private static final Duration PAUSE_WHILE_OPEN = Duration.ofSeconds(3);

  private static final int OPEN_MAX = 3;

  /**
   * @param at by the time for which this node has been awake
   * @param atNanos by the monotonic clock
   * @param known the edition that the answer builds on
   * @param over completes with the answer or the failure
   */
  record Asked(Duration at, long atNanos, Optional<Edition> known, CompletableFuture<Void> over) {}

  private final List<Asked> open = new ArrayList<>();
  private @Nullable Asked latest;
  private @Nullable Asked answered;
  private Optional<Edition> edition = Optional.empty();
  private boolean failed;

  boolean isDue(Duration now) {
    var pause = open.isEmpty() ? PAUSE : PAUSE_WHILE_OPEN;
    return latest == null || now.minus(latest.at()).compareTo(pause) >= 0;
  }

  /** Empty if too many are open. */
  Optional<Asked> begin(Duration now, long nanos) {
    if (open.size() >= OPEN_MAX) {
      return Optional.empty();
    }
    var question = new Asked(now, nanos, edition, new CompletableFuture<>());
    open.add(question);
    latest = question;
    return Optional.of(question);
  }

  /** Completes when the latest question is over. */
  CompletableFuture<Void> latestOver() {
    return open.isEmpty() ? CompletableFuture.completedFuture(null) : open.getLast().over();
  }

  /**
   * Closes a question; false if a later one has been answered, so that its outcome is of no use.
   */
  boolean close(Asked question) {
    open.remove(question);
    return answered == null || answered.atNanos() - question.atNanos() <= 0;
  }

  /** Returns whether the answer repeats the one before it. */
  boolean answered(Asked question, Edition answer) {
    boolean repeats = edition.filter(answer::repeats).isPresent();
    answered = question;
    edition = Optional.of(answer);
    failed = false;
    return repeats;
  }

  /** The next question asks for the whole report, in case the answer could not be read. */
  void failed() {
    edition = Optional.empty();
    failed = true;
  }

  /**
   * Whether the last question has failed, or one after the last answer has been open for so long.
   */
  boolean areLate(Duration wait, long nanos) {
    long since = answered == null ? Long.MIN_VALUE : answered.atNanos();
    return failed
        || open.stream()
            .anyMatch(one -> one.atNanos() >= since && nanos - one.atNanos() >= wait.toNanos());
  }

  /** Whether the last answered question was asked at least so long ago. */
  boolean isAnswerOlder(Duration age, long nanos) {
    return answered != null && nanos - answered.atNanos() >= age.toNanos();
  }
}
