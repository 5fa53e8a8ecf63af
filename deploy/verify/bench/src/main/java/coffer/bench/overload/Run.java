package coffer.bench.overload;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one load on one store.
 *
 * @param name for example {@code 20x}
 * @param figures lacks those that were not measured
 * @param notes the names of errors and conditions
 */
record Run(String store, String name, Kind kind, Map<Figure, Double> figures, List<String> notes) {
  /** The purpose of a run, on which its targets depend. */
  enum Kind {
    /** Measures the best rate. */
    BEST,
    /** Has a multiple of the connections that saturate the store. */
    OVERLOAD,
    /** Uses the AWS SDK. */
    SDK,
    /** Has one node frozen. */
    FROZEN,
    /** Has its leader killed. */
    KILLED;

    /** Returns the rows of its table. */
    Set<Figure> rows() {
      return switch (this) {
        case BEST, OVERLOAD, SDK -> EnumSet.range(Figure.CONNECTIONS, Figure.RECOVERY_SECONDS);
        case FROZEN ->
            EnumSet.of(
                Figure.SLOW_DOWNS,
                Figure.OTHER_ERRORS,
                Figure.NORMAL_P99_MILLIS,
                Figure.FROZEN_P99_MILLIS,
                Figure.P99_RATIO);
        case KILLED -> EnumSet.of(Figure.WRITE_PAUSE_SECONDS);
      };
    }
  }

  Run {
    figures = Map.copyOf(figures);
    notes = List.copyOf(notes);
  }

  /** Formats a figure; a dash if it was not measured. */
  String text(Figure figure) {
    var value = figures.get(figure);
    return value == null ? "-" : figure.text(value);
  }
}
