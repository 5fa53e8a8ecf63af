package coffer.node.peer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The schedule of a task that asks other nodes whether one has moved, was cloned or was removed.
 * Each of these changes the members, or stops the calls between two nodes in one direction at
 * least. So the task calls in every turn while that is so and for a while after, and otherwise only
 * rarely. For one thread, which takes a turn each second.
 */
public final class RoutineCalls {
  static final int TURNS = 10;

  /** Every node asks every other for its report a little less often than once a turn. */
  private static final int SILENT_TURNS = 2;

  private final Predicate<Member> answers;
  private final ToLongFunction<String> callsFrom;
  private final Map<String, Count> counts = new HashMap<>();
  private List<Member> known = List.of();
  private long turn;
  private long disturbedIn;

  private record Count(long calls, long sinceTurn) {}

  /**
   * @param callsFrom the number of calls that have arrived from the node with an id
   */
  public RoutineCalls(Predicate<Member> answers, ToLongFunction<String> callsFrom) {
    this.answers = answers;
    this.callsFrom = callsFrom;
  }

  /** Takes a turn, and returns whether the task should call in it. */
  public boolean areDue(List<Member> others) {
    turn++;
    if (!others.equals(known)) {
      known = others;
      counts.clear();
      disturbedIn = turn;
    }
    for (var node : others) {
      if (hasStoppedCalling(node.nodeId()) || !answers.test(node)) {
        disturbedIn = turn;
      }
    }
    return turn - disturbedIn < TURNS || turn % TURNS == 0;
  }

  private boolean hasStoppedCalling(String nodeId) {
    long calls = callsFrom.applyAsLong(nodeId);
    var last = counts.get(nodeId);
    if (last == null || last.calls() != calls) {
      counts.put(nodeId, new Count(calls, turn));
      return false;
    }
    return turn - last.sinceTurn() >= SILENT_TURNS;
  }
}
