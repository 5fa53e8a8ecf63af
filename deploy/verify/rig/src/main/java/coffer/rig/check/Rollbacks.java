package coffer.rig.check;

import coffer.rig.check.LinearizabilityCheck.Answer;
import coffer.rig.history.Operation;
import coffer.rig.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The linearizability of a key across recoveries. A recovery continues from a prefix of the log: it
 * may put the key back, once, to a state that it had between {@link Recovery#appliedUntil} and
 * {@link Recovery#lostAt}. That is a read of the state in this period and a write of it during the
 * recovery; the search tries each state for which these two could fit into the history.
 */
final class Rollbacks {
  /** The number of the operations that stand for a recovery; no call has it. */
  static final long ID = -1;

  /** Limit of the combinations of states that are searched for one key. */
  private static final int SEARCHES_MAX = 2000;

  private final long configurationsMax;
  private int searches;

  private Rollbacks(long configurationsMax) {
    this.configurationsMax = configurationsMax;
  }

  /**
   * Counts one more lost attempt for writes that a survivor's log may have in another place than
   * the lost logs: those that were open when the quorum ended, and those that were refused after
   * the survivor had parted from the others, which it may have accepted as their last leader.
   */
  static List<Operation> withDivergedAttempts(
      List<Operation> operations, List<Recovery> recoveries) {
    return operations.stream()
        .map(op -> recoveries.stream().anyMatch(each -> diverges(op, each)) ? repeated(op) : op)
        .toList();
  }

  private static boolean diverges(Operation op, Recovery recovery) {
    boolean refused =
        op.outcome() instanceof Outcome.ConditionFailed || op.outcome() instanceof Outcome.Absent;
    return op.kind().writes()
        && recovery.survived()
        && recovery.concerns(op.subject().bucket())
        && op.invoked() <= recovery.lostAt()
        && op.returned() >= (refused ? recovery.appliedUntil() : recovery.lostAt());
  }

  private static Operation repeated(Operation op) {
    return new Operation(
        op.id(),
        op.process(),
        op.kind(),
        op.subject(),
        op.source(),
        op.condition(),
        op.invoked(),
        op.returned(),
        op.lostAttempts() + 1,
        op.endpoint(),
        op.outcome());
  }

  /**
   * Checks the operations on a key. If nothing explains them, the answer is that for a history
   * without rollbacks.
   *
   * @param recoveries of the key's group
   */
  static Answer check(
      List<KeyOperation> history, List<Recovery> recoveries, long configurationsMax) {
    return new Rollbacks(configurationsMax).search(history, recoveries);
  }

  private Answer search(List<KeyOperation> history, List<Recovery> recoveries) {
    if (recoveries.isEmpty()) {
      return ++searches > SEARCHES_MAX
          ? new Answer.GivenUp(searches)
          : LinearizabilityCheck.check(history, configurationsMax);
    }
    Optional<Answer> failure = Optional.empty();
    for (var rollback : choices(history, recoveries.getFirst())) {
      var extended = new ArrayList<>(history);
      extended.addAll(rollback);
      var answer = search(extended, recoveries.subList(1, recoveries.size()));
      if (answer instanceof Answer.Linearizable || searches > SEARCHES_MAX) {
        return answer;
      }
      if (failure.isEmpty() || answer instanceof Answer.GivenUp) {
        failure = Optional.of(answer);
      }
    }
    return failure.orElseThrow();
  }

  /** Returns what the recovery may have done to the key, each as further operations. */
  private static List<List<KeyOperation>> choices(List<KeyOperation> history, Recovery recovery) {
    if (!recovery.survived()) {
      return List.of(List.of(write(recovery, Effect.REMOVE)));
    }
    var choices = new ArrayList<List<KeyOperation>>();
    choices.add(List.of());
    var changes =
        history.stream()
            .filter(
                op -> !(op.change() instanceof Effect.Keep) && op.invoked() <= recovery.lostAt())
            .toList();
    if (changes.stream().allMatch(op -> op.returned() < recovery.appliedUntil())) {
      return choices;
    }
    choices.add(List.of(read(recovery, Precondition.ABSENT), write(recovery, Effect.REMOVE)));
    changes.reversed().stream()
        .filter(op -> !overwritten(op, changes, recovery.appliedUntil()))
        .map(KeyOperation::change)
        .distinct()
        .forEach(
            change -> {
              if (change instanceof Effect.Put(var version)) {
                var seen = new Precondition.Is(OptionalLong.of(version.value()), version.etag());
                choices.add(List.of(read(recovery, seen), write(recovery, change)));
              }
            });
    return choices;
  }

  private static boolean overwritten(KeyOperation op, List<KeyOperation> changes, long before) {
    return changes.stream()
        .anyMatch(later -> later.invoked() > op.returned() && later.returned() < before);
  }

  private static KeyOperation read(Recovery recovery, Precondition state) {
    return KeyOperation.completed(
        ID, recovery.appliedUntil(), recovery.lostAt(), state, Effect.KEEP);
  }

  private static KeyOperation write(Recovery recovery, Effect change) {
    return KeyOperation.completed(
        ID, recovery.lostAt() + 1, recovery.recoveredAt(), Precondition.ANY, change);
  }
}
