package coffer.lab.report;

import coffer.lab.gateway.Execution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The attempts on one object or bucket, in the order of their arrival. Not thread-safe. */
final class ObjectHistory {
  /**
   * The facts about a change whose answer was lost.
   *
   * @param acknowledged whether a retry has told the program of a success
   * @param refusal the status and error of a retry; empty if none was refused
   * @param overtaken whether another request changed the object before the last retry
   * @param shared whether the object has several users at a time, whose requests look alike
   * @param creates whether no earlier version of the object was seen
   * @param usualReads the fewest reads that precede a change; 0 if none preceded this one
   * @param reads between the last retry and the next change
   */
  record Loss(
      SeenAttempt write,
      boolean acknowledged,
      String refusal,
      boolean overtaken,
      boolean shared,
      boolean creates,
      int usualReads,
      int reads,
      Optional<SeenAttempt> nextChange) {}

  /**
   * An attempt and what preceded it.
   *
   * @param reads since the last change
   * @param creates whether the object was not known to be there
   */
  private record Step(SeenAttempt attempt, int reads, boolean creates) {}

  private final List<Step> steps = new ArrayList<>();

  /**
   * For the place of the first attempt of a change that got through, the place of its last retry.
   */
  private final Map<Integer, Integer> lastRetries = new HashMap<>();

  /** For each request, the place of that first attempt. */
  private final Map<UUID, Integer> firstAttempts = new HashMap<>();

  private int readsSinceChange;
  private int fewestReads = Integer.MAX_VALUE;
  private boolean exists;
  private boolean contended;

  /** Returns the place of the attempt. */
  int add(SeenAttempt attempt) {
    int place = steps.size();
    var first = firstAttemptOf(attempt);
    if (first.isPresent()) {
      lastRetries.put(first.get(), place);
    } else if (attempt.executed() || attempt.execution() == Execution.POSSIBLE) {
      firstAttempts.put(attempt.request(), place);
      lastRetries.put(place, place);
    } else if (attempt.refused() && attempt.execution() == Execution.NONE) {
      contended |= attempt.call().mayConflict();
    }
    steps.add(new Step(attempt, readsSinceChange, !exists));
    if (attempt.changedObject()) {
      fewestReads = readsSinceChange > 0 ? Math.min(fewestReads, readsSinceChange) : fewestReads;
      readsSinceChange = 0;
      exists = !attempt.deletes();
    } else if (attempt.readObject()) {
      readsSinceChange++;
    }
    return place;
  }

  /**
   * Returns the place of the change that an attempt retries, be it by the SDK or by the program.
   */
  private Optional<Integer> firstAttemptOf(SeenAttempt attempt) {
    return Optional.ofNullable(firstAttempts.get(attempt.request()))
        .filter(place -> attempt.retries(at(place)))
        .or(() -> attempt.refused() ? unansweredBefore(attempt) : Optional.empty());
  }

  /** A program that retries by itself sends a new request, straight after the one that failed. */
  private Optional<Integer> unansweredBefore(SeenAttempt attempt) {
    return Optional.of(steps)
        .filter(all -> !all.isEmpty())
        .map(all -> all.getLast().attempt())
        .filter(last -> last.call().equals(attempt.call()) && !last.acknowledged())
        .map(last -> firstAttempts.get(last.request()));
  }

  /** Whether the first change of this object was made after another attempt had begun. */
  boolean isCreatedAfter(SeenAttempt other) {
    return steps.stream()
        .map(Step::attempt)
        .filter(SeenAttempt::changedObject)
        .limit(1)
        .anyMatch(first -> first.begin().isAfter(other.begin()));
  }

  private SeenAttempt at(int place) {
    return steps.get(place).attempt();
  }

  /** Returns the facts if the attempt at a place has made a change whose answer was lost. */
  Optional<Loss> lostAt(int place) {
    var write = at(place);
    var last = lastRetries.get(place);
    // A client that retries has not got the answer, even if the gateway could send it.
    if (last == null || (write.acknowledged() && last == place)) {
      return Optional.empty();
    }
    var refusal = at(last).refusal();
    var others =
        steps.subList(place, last).stream()
            .map(Step::attempt)
            .filter(other -> !other.request().equals(write.request()))
            .toList();
    boolean shared = contended || !others.isEmpty();
    // Without other writers, only the change itself can have caused the refusal of its retry.
    if (!write.executed() && (shared || refusal.isEmpty())) {
      return Optional.empty();
    }
    int next = last + 1;
    int reads = 0;
    for (; next < steps.size() && !at(next).changedObject(); next++) {
      reads += at(next).readObject() ? 1 : 0;
    }
    var step = steps.get(place);
    return Optional.of(
        new Loss(
            write,
            at(last).acknowledged(),
            refusal,
            others.stream().anyMatch(SeenAttempt::changedObject),
            shared,
            step.creates(),
            Math.min(step.reads(), fewestReads),
            reads,
            next < steps.size() ? Optional.of(at(next)) : Optional.empty()));
  }
}
