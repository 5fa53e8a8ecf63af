package coffer.simulation.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The history of one key, and the search for an order of its operations that explains it (Wing and
 * Gong's algorithm, with a memory of dead ends). Each write has a value of its own, except that all
 * deletions write {@link #ABSENT}.
 */
final class Register {
  static final int ABSENT = 0;

  /** The end of a write that failed. It may take effect at any later time, or never. */
  static final long NEVER = Long.MAX_VALUE;

  private final List<Operation> operations = new ArrayList<>();

  record Operation(boolean writes, int value, long begunNanos, long endedNanos) {
    @Override
    public String toString() {
      var end = endedNanos == NEVER ? "failed" : "to %.3f s".formatted(endedNanos / 1e9);
      return "%s %s from %.3f s, %s"
          .formatted(
              writes ? "write" : "read",
              value == ABSENT ? "nothing" : value,
              begunNanos / 1e9,
              end);
    }
  }

  private record State(BitSet done, int value) {}

  void add(Operation operation) {
    operations.add(operation);
  }

  /**
   * The operations around the first that no order explains; empty if the history is linearizable.
   */
  List<Operation> counterexample() {
    var read =
        operations.stream()
            .filter(one -> !one.writes())
            .map(Operation::value)
            .collect(Collectors.toSet());
    var relevant =
        operations.stream()
            .filter(one -> one.endedNanos() != NEVER || read.contains(one.value()))
            .sorted(Comparator.comparingLong(Operation::begunNanos))
            .toList();
    var seen = new HashSet<State>();
    var open = new ArrayDeque<>(List.of(new State(new BitSet(), ABSENT)));
    int furthest = 0;
    while (!open.isEmpty()) {
      var state = open.pop();
      var pending =
          IntStream.range(0, relevant.size()).filter(at -> !state.done().get(at)).toArray();
      long deadline =
          IntStream.of(pending).mapToLong(at -> relevant.get(at).endedNanos()).min().orElse(NEVER);
      if (deadline == NEVER) {
        return List.of();
      }
      // Failed deletions that have begun are interchangeable, so only the first is tried.
      var failedValues = new HashSet<Integer>();
      for (int at : pending) {
        var next = relevant.get(at);
        furthest = next.endedNanos() == deadline ? Math.max(furthest, at) : furthest;
        if (next.begunNanos() <= deadline
            && (next.writes() || next.value() == state.value())
            && (next.endedNanos() != NEVER || failedValues.add(next.value()))) {
          var after = new State((BitSet) state.done().clone(), next.value());
          after.done().set(at);
          if (seen.add(after)) {
            open.push(after);
          }
        }
      }
    }
    return relevant.subList(Math.max(0, furthest - 6), Math.min(relevant.size(), furthest + 3));
  }
}
