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

  /** The condition of a write that has none. */
  static final int ANY = -1;

  /** Stands for the values of all failed writes that nobody has read. */
  private static final int UNREAD = -2;

  private final List<Operation> operations = new ArrayList<>();

  enum Kind {
    READ,
    WRITE,
    /** A conditional write that was refused, because the key did not have the expected value. */
    REFUSAL
  }

  /**
   * @param expected the value that a conditional write requires, or {@link #ANY}
   */
  record Operation(Kind kind, int value, int expected, long begunNanos, long endedNanos) {
    static Operation read(int value, long begunNanos, long endedNanos) {
      return new Operation(Kind.READ, value, ANY, begunNanos, endedNanos);
    }

    private boolean isPossibleAt(int present) {
      return switch (kind) {
        case READ -> value == present;
        case WRITE -> expected == ANY || expected == present;
        case REFUSAL -> expected != present;
      };
    }

    @Override
    public String toString() {
      var end = endedNanos == NEVER ? "failed" : "to %.3f s".formatted(endedNanos / 1e9);
      var condition = expected == ANY ? "" : " if " + text(expected);
      return "%s %s%s from %.3f s, %s"
          .formatted(kind, text(value), condition, begunNanos / 1e9, end);
    }

    private static String text(int value) {
      return value == ABSENT ? "nothing" : String.valueOf(value);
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
            .filter(one -> one.kind() == Kind.READ)
            .map(Operation::value)
            .collect(Collectors.toSet());
    var relevant =
        operations.stream().sorted(Comparator.comparingLong(Operation::begunNanos)).toList();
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
      // A write that nobody has read matters only if it explains a refusal.
      boolean mustChange =
          IntStream.of(pending)
              .mapToObj(relevant::get)
              .anyMatch(
                  one ->
                      one.kind() == Kind.REFUSAL
                          && one.begunNanos() <= deadline
                          && one.expected() == state.value());
      // Failed writes with the same effect are interchangeable, so only the first is tried.
      var failedWrites = new HashSet<List<Integer>>();
      for (int at : pending) {
        var next = relevant.get(at);
        furthest = next.endedNanos() == deadline ? Math.max(furthest, at) : furthest;
        boolean failed = next.endedNanos() == NEVER;
        boolean unread = failed && next.value() != ABSENT && !read.contains(next.value());
        int value = next.kind() != Kind.WRITE ? state.value() : unread ? UNREAD : next.value();
        if (next.begunNanos() <= deadline
            && next.isPossibleAt(state.value())
            && (!unread || mustChange)
            && (!failed || failedWrites.add(List.of(next.expected(), value)))) {
          var after = new State((BitSet) state.done().clone(), value);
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
