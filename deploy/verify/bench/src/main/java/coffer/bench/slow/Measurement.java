package coffer.bench.slow;

import coffer.bench.wire.ErrorResponseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The figures of one scenario on one store, and the reasons for its failures. Thread-safe. */
final class Measurement {
  private static final int NOTES_MAX = 20;

  private final Map<Figure, Double> figures = new ConcurrentHashMap<>();
  private final Map<String, Integer> notes = new ConcurrentSkipListMap<>();

  /** Returns a figure; NaN if it was not measured. */
  double get(Figure figure) {
    return figures.getOrDefault(figure, Double.NaN);
  }

  void add(Figure figure, double value) {
    figures.merge(figure, value, Double::sum);
  }

  /** Keeps the highest value of a figure. */
  void peak(Figure figure, double value) {
    figures.merge(figure, value, Math::max);
  }

  /** Counts a failure, and notes its reason. */
  void count(Figure figure, Exception failure) {
    add(figure, 1);
    note(
        figure,
        failure instanceof ErrorResponseException error ? error.code() : failure.toString());
  }

  /** Marks a figure as not measured, whatever other samples say. */
  void discard(Figure figure, Exception failure) {
    figures.put(figure, Double.NaN);
    note(figure, failure.toString());
  }

  void note(Figure figure, String reason) {
    var text = figure.label + ": " + reason;
    notes.merge(
        notes.size() < NOTES_MAX || notes.containsKey(text) ? text : "other reasons",
        1,
        Integer::sum);
  }

  List<String> notes() {
    return notes.entrySet().stream()
        .map(note -> note.getKey() + " (" + note.getValue() + "x)")
        .toList();
  }
}
