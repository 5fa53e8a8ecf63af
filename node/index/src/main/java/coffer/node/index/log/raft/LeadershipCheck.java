package coffer.node.index.log.raft;

import coffer.stage.Timeouts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The confirmation of leadership without a log entry (Ongaro, "Consensus: Bridging Theory and
 * Practice", 6.4). A later leader would have been elected by a majority, whose terms would be later
 * too. So if a majority is still in the leader's term at some time after a read began, no later
 * leader can have acknowledged anything before that read.
 *
 * <p>It asks only as many voters as it needs, starting with those that confirmed last, and the
 * others if these are slow or fail.
 */
public final class LeadershipCheck {
  private static final Duration OTHERS_AFTER = Duration.ofMillis(10);
  private static final Duration LIMIT = Duration.ofMillis(400);

  /** After a failed check, entries are used instead for a while. */
  private static final long DOUBT_NANOS = 1_000_000_000;

  private final Function<String, CompletionStage<Long>> termOf;
  private final LongSupplier nanoTime;
  private volatile List<String> answeredLast = List.of();
  private volatile long doubtfulUntil;
  private volatile boolean doubtful;

  /**
   * @param termOf asks a voter for its term
   */
  LeadershipCheck(Function<String, CompletionStage<Long>> termOf, LongSupplier nanoTime) {
    this.termOf = termOf;
    this.nanoTime = nanoTime;
  }

  /** Whether a check failed recently. */
  boolean doubtful() {
    return doubtful && nanoTime.getAsLong() - doubtfulUntil < 0;
  }

  /**
   * Whether a majority of the voters, including this replica, was in the term at some time after
   * the call. Never fails.
   *
   * @param term in which this replica leads
   * @param others the other voters
   */
  CompletionStage<Boolean> confirmed(long term, List<String> others) {
    var round = new Round(term, preferred(others));
    round.askNeeded();
    return round.done.thenApply(
        yes -> {
          if (!yes) {
            doubtfulUntil = nanoTime.getAsLong() + DOUBT_NANOS;
          }
          doubtful = !yes;
          return yes;
        });
  }

  private List<String> preferred(List<String> others) {
    var last = answeredLast;
    var ordered = new ArrayList<>(others);
    ordered.sort(Comparator.comparing(voter -> !last.contains(voter)));
    return ordered;
  }

  /** One round of questions to the voters. */
  private final class Round {
    private final long term;
    private final int needed;
    private final Queue<String> unasked;
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private final List<String> confirmations = new ArrayList<>();
    private int pending;

    Round(long term, List<String> others) {
      this.term = term;
      this.needed = (others.size() + 1) / 2;
      this.unasked = new ArrayDeque<>(others);
    }

    void askNeeded() {
      for (int asked = 0; asked < needed; asked++) {
        askNext();
      }
      if (!done.isDone()) {
        Timeouts.SHORT.unless(done, OTHERS_AFTER.toNanos(), this::askOthers);
      }
    }

    private void askOthers() {
      var left = LIMIT.minus(OTHERS_AFTER);
      Timeouts.SHARED.unless(done, left.toNanos(), () -> done.complete(false));
      while (!done.isDone() && askNext()) {
        // Ask all remaining voters.
      }
    }

    private boolean askNext() {
      String voter;
      synchronized (this) {
        voter = unasked.poll();
        if (voter == null) {
          return false;
        }
        pending++;
      }
      termOf.apply(voter).whenComplete((answer, failure) -> answered(voter, answer));
      return true;
    }

    private void answered(String voter, @Nullable Long answer) {
      boolean more;
      synchronized (this) {
        pending--;
        if (answer != null && answer == term) {
          confirmations.add(voter);
          if (confirmations.size() == needed) {
            answeredLast = List.copyOf(confirmations);
          }
        }
        more = confirmations.size() < needed;
      }
      if (!more) {
        done.complete(true);
      } else if (answer != null && answer > term) {
        done.complete(false);
      } else if (((answer != null && answer == term) || !askNext()) && exhausted()) {
        done.complete(false);
      }
    }

    private synchronized boolean exhausted() {
      return pending == 0 && unasked.isEmpty();
    }
  }
}
