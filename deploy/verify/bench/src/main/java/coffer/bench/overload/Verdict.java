package coffer.bench.overload;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The targets of a store under overload.
 *
 * @param budgetMib the memory budget of a node
 */
record Verdict(long budgetMib) {
  private static final Set<String> TRUE_CONDITIONS =
      Set.of("OVERLOADED", "NODES_SLOW", "DRIVES_SHARE_FILE_SYSTEM", "SECRETS_ON_DRIVE");

  /** A limit of a figure, which may be reached. */
  record Bound(boolean lower, double value) {
    boolean holds(double measured) {
      return lower ? measured >= value : measured <= value;
    }

    String text(Figure figure) {
      return value == 0 ? "0" : (lower ? ">= " : "<= ") + figure.text(value);
    }
  }

  /** Whether a store that is only busy must not report the condition. */
  static boolean isFalse(String condition) {
    return !TRUE_CONDITIONS.contains(condition);
  }

  Optional<Bound> target(Figure figure) {
    return switch (figure) {
      case SHARE_OF_BEST -> Optional.of(new Bound(true, 0.9));
      case OTHER_ERRORS, FAILED_TRANSFERS, ELECTIONS, RESTARTS, FALSE_CONDITIONS -> atMost(0);
      case READY_SECONDS, STATUS_SECONDS -> atMost(1);
      case RESIDENT_MIB -> atMost((double) budgetMib);
      case RECOVERY_SECONDS -> atMost(10);
      case P99_RATIO -> atMost(2);
      // The rig's limit for a killed node.
      case WRITE_PAUSE_SECONDS -> atMost(3);
      case NORMAL_P99_MILLIS,
          FROZEN_P99_MILLIS,
          CONNECTIONS,
          RATE,
          SLOW_DOWNS,
          WRITTEN_PER_BYTE,
          PAUSE_SECONDS ->
          Optional.empty();
    };
  }

  private static Optional<Bound> atMost(double value) {
    return Optional.of(new Bound(false, value));
  }

  /** Returns the figures that miss their targets, or that have one and were not measured. */
  List<Figure> missed(Run run) {
    return run.kind().rows().stream()
        .filter(figure -> applies(figure, run.kind()))
        .filter(
            figure -> {
              var measured = run.figures().get(figure);
              return target(figure)
                  .filter(bound -> measured == null || !bound.holds(measured))
                  .isPresent();
            })
        .toList();
  }

  private static boolean applies(Figure figure, Run.Kind kind) {
    return switch (kind) {
      case BEST ->
          figure != Figure.FAILED_TRANSFERS
              && figure != Figure.SHARE_OF_BEST
              && figure != Figure.RECOVERY_SECONDS;
      case FROZEN, KILLED -> true;
      case OVERLOAD -> figure != Figure.FAILED_TRANSFERS;
      // The SDK takes much of the CPU time that the other client leaves to the nodes.
      case SDK -> figure != Figure.SHARE_OF_BEST;
    };
  }
}
