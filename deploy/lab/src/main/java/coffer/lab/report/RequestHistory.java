package coffer.lab.report;

import coffer.lab.gateway.Execution;
import coffer.lab.gateway.RequestRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The latest attempts, in which lost answers are followed. When it is full, the lost answers of its
 * older half are judged for good, and that half is dropped.
 */
final class RequestHistory {
  /** Each lost answer is followed through at least this many later attempts. */
  static final int HALF = 10_000;

  /** S3 refuses longer names of buckets and keys, so such requests change nothing. */
  private static final int NAME_MAX = 255 + 1024;

  private final List<SeenAttempt> attempts = new ArrayList<>();
  private LostAnswers judged = LostAnswers.NONE;

  synchronized void add(RequestRecord attempt, Execution execution) {
    var call = attempt.call();
    if (call.bucket().isEmpty() || call.bucket().length() + call.key().length() > NAME_MAX) {
      return;
    }
    attempts.add(SeenAttempt.of(attempt, execution));
    if (attempts.size() == 2 * HALF) {
      judged = judgedUpTo(HALF);
      attempts.subList(0, HALF).clear();
    }
  }

  synchronized LostAnswers lostAnswers() {
    return judgedUpTo(attempts.size());
  }

  private LostAnswers judgedUpTo(int end) {
    // A client's next request can be recorded before the one whose answer it has just got.
    attempts.sort(Comparator.comparing(SeenAttempt::begin));
    return judged.and(LostAnswerSearch.in(attempts, end));
  }
}
