package coffer.rig.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The linearizability check of a register with conditional writes and deletes: whether the
 * operations on a key have a total order that agrees with their times and explains all results.
 *
 * <p>The search is that of Wing and Gong (Testing and verifying concurrent objects, 1993) with
 * Lowe's cache of visited configurations, which are the set of completed operations and the
 * resulting state (Testing for linearizability, 2017). Three rules prune it without losing an
 * order: operations that change nothing are applied as soon as possible; optional ones are tried
 * only if they change the state; after an optional one, only operations that observe its effect are
 * tried, since otherwise it might as well not have happened.
 */
public final class LinearizabilityCheck {
  /** The result of the search. */
  public sealed interface Answer {
    /** An order exists. */
    record Linearizable() implements Answer {}

    /**
     * No order exists.
     *
     * @param stuck the operation that the longest order cannot include
     * @param state of the key at the end of that order
     * @param order ids of the operations in that order
     */
    record NotLinearizable(KeyOperation stuck, Optional<Version> state, List<Long> order)
        implements Answer {}

    /** The search reached its limit. */
    record GivenUp(long configurations) implements Answer {}
  }

  private static final int ABSENT = 0;

  private final KeyOperation[] operations;
  private final List<Optional<Version>> states = new ArrayList<>();
  private final int[] target;
  private final boolean[][] holds;
  private final long configurationsMax;
  private final long[] done;
  private final Set<Configuration> deadEnds = new HashSet<>();
  private final List<Integer> order = new ArrayList<>();
  private int openMandatory;
  private List<Integer> longest = List.of();
  private int longestState = ABSENT;
  private int fewestOpen = Integer.MAX_VALUE;
  private int stuck;
  private boolean gaveUp;

  private LinearizabilityCheck(List<KeyOperation> all, long configurationsMax) {
    this.configurationsMax = configurationsMax;
    operations =
        all.stream()
            .filter(op -> !(op.optional() && op.change() instanceof Effect.Keep))
            .sorted(Comparator.comparingLong(KeyOperation::invoked))
            .toArray(KeyOperation[]::new);
    target = new int[operations.length];
    done = new long[(operations.length + 63) / 64];
    openMandatory = (int) Arrays.stream(operations).filter(op -> !op.optional()).count();
    numberStates();
    holds = new boolean[operations.length][states.size()];
    for (int i = 0; i < operations.length; i++) {
      for (int state = 0; state < states.size(); state++) {
        holds[i][state] = operations[i].guard().holds(states.get(state));
      }
    }
  }

  private void numberStates() {
    Map<Version, Integer> numbers = new HashMap<>();
    states.add(Optional.empty());
    for (int i = 0; i < operations.length; i++) {
      target[i] =
          switch (operations[i].change()) {
            case Effect.Keep() -> -1;
            case Effect.Remove() -> ABSENT;
            case Effect.Put(var version) ->
                numbers.computeIfAbsent(
                    version,
                    added -> {
                      states.add(Optional.of(added));
                      return states.size() - 1;
                    });
          };
    }
  }

  /**
   * Checks the operations on a key that does not exist at first.
   *
   * @param configurationsMax limit of configurations to search
   */
  public static Answer check(List<KeyOperation> operations, long configurationsMax) {
    return new LinearizabilityCheck(operations, configurationsMax).answer();
  }

  private Answer answer() {
    if (search(ABSENT, false)) {
      return new Answer.Linearizable();
    }
    if (gaveUp) {
      return new Answer.GivenUp(deadEnds.size());
    }
    return new Answer.NotLinearizable(
        operations[stuck],
        states.get(longestState),
        longest.stream().map(i -> operations[i].id()).toList());
  }

  /**
   * @param unseen whether the state results from an optional operation that nothing has observed
   *     yet
   */
  private boolean search(int state, boolean unseen) {
    int depth = order.size();
    boolean looked = applyUnchanging(state);
    if (openMandatory == 0) {
      return true;
    }
    note(state);
    boolean found = false;
    if (deadEnds.size() >= configurationsMax) {
      gaveUp = true;
    } else if (deadEnds.add(new Configuration(done.clone(), state, unseen && !looked))) {
      found = tryChanges(state, unseen && !looked);
    }
    while (!found && order.size() > depth) {
      take(order.getLast());
    }
    return found;
  }

  private boolean applyUnchanging(int state) {
    boolean any = false;
    boolean more = true;
    while (more) {
      more = false;
      long horizon = horizon();
      for (int i = 0; i < operations.length && operations[i].invoked() <= horizon; i++) {
        if (target[i] < 0 && !isDone(i) && holds[i][state]) {
          put(i);
          more = true;
          any = true;
        }
      }
    }
    return any;
  }

  /** Tries operations with a known outcome first, since optional ones are seldom needed. */
  private boolean tryChanges(int state, boolean unseen) {
    long horizon = horizon();
    for (int pass = 0; pass < 2; pass++) {
      boolean optional = pass == 1;
      for (int i = 0; i < operations.length && operations[i].invoked() <= horizon; i++) {
        if (target[i] < 0
            || operations[i].optional() != optional
            || isDone(i)
            || !holds[i][state]
            || (optional && target[i] == state)
            || (unseen && operations[i].guard() instanceof Precondition.Any)) {
          continue;
        }
        put(i);
        if (search(target[i], optional)) {
          return true;
        }
        take(i);
        if (gaveUp) {
          return false;
        }
      }
    }
    return false;
  }

  /**
   * Returns the earliest return time of the remaining operations: one that was invoked later cannot
   * be next.
   */
  private long horizon() {
    long horizon = Long.MAX_VALUE;
    for (int i = 0; i < operations.length && operations[i].invoked() <= horizon; i++) {
      if (!operations[i].optional() && !isDone(i)) {
        horizon = Math.min(horizon, operations[i].returned());
      }
    }
    return horizon;
  }

  private boolean isDone(int i) {
    return (done[i >> 6] & 1L << i) != 0;
  }

  private void put(int i) {
    done[i >> 6] |= 1L << i;
    order.add(i);
    if (!operations[i].optional()) {
      openMandatory--;
    }
  }

  private void take(int i) {
    done[i >> 6] &= ~(1L << i);
    order.removeLast();
    if (!operations[i].optional()) {
      openMandatory++;
    }
  }

  private void note(int state) {
    if (openMandatory >= fewestOpen) {
      return;
    }
    fewestOpen = openMandatory;
    longest = List.copyOf(order);
    longestState = state;
    long first = Long.MAX_VALUE;
    for (int i = 0; i < operations.length; i++) {
      if (!operations[i].optional() && !isDone(i) && operations[i].returned() < first) {
        first = operations[i].returned();
        stuck = i;
      }
    }
  }

  private static final class Configuration {
    private final long[] done;
    private final int state;
    private final boolean unseen;

    Configuration(long[] done, int state, boolean unseen) {
      this.done = done;
      this.state = state;
      this.unseen = unseen;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Configuration that
          && state == that.state
          && unseen == that.unseen
          && Arrays.equals(done, that.done);
    }

    @Override
    public int hashCode() {
      return 31 * (31 * Arrays.hashCode(done) + state) + Boolean.hashCode(unseen);
    }
  }
}
