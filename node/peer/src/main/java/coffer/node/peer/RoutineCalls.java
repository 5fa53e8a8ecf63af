package coffer.node.peer;

import java.util.List;
import java.util.function.Predicate;

/**
 * The schedule of a task that asks other nodes whether one has moved, was cloned or was removed.
 * Each of these changes the members, or stops the calls between two nodes in one direction at
 * least. So the task calls in every turn while that is so and for a while after, and otherwise only
 * rarely. For one thread, which takes a turn each second.
 */
public final class RoutineCalls {
  static final int TURNS = 10;

  private final Predicate<Member> linked;
  private List<Member> known = List.of();
  private long turn;
  private long disturbedIn;

  /**
   * @param linked whether calls pass in both directions between this node and another
   */
  public RoutineCalls(Predicate<Member> linked) {
    this.linked = linked;
  }

  /** Takes a turn, and returns whether the task should call in it. */
  public boolean areDue(List<Member> others) {
    turn++;
    if (!others.equals(known) || !others.stream().allMatch(linked)) {
      known = others;
      disturbedIn = turn;
    }
    return turn - disturbedIn < TURNS || turn % TURNS == 0;
  }
}
