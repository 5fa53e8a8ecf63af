package coffer.bench.overload;

import java.util.List;
import java.util.Map;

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
    SDK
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
