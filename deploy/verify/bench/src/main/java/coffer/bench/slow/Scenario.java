package coffer.bench.slow;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** A load with its own table. */
public enum Scenario {
  DOWNLOADS,
  /** Counts what the nodes read during the slow downloads. */
  READS,
  UPLOADS,
  /** Measures fast transfers beside paused downloads. */
  PAUSED;

  /** Parses the option {@code --scenario}. */
  public static Set<Scenario> parse(String text) {
    var chosen = EnumSet.noneOf(Scenario.class);
    for (var word : text.split(",", -1)) {
      chosen.add(
          Arrays.stream(values())
              .filter(one -> one.word().equals(word))
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "--scenario takes downloads, reads, uploads and paused, not " + word)));
    }
    return chosen;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the rows of its table. */
  Set<Figure> rows() {
    var rows = EnumSet.range(Figure.COMPLETE, Figure.WRONG);
    switch (this) {
      case DOWNLOADS, UPLOADS -> rows.addAll(EnumSet.range(Figure.WAIT_SECONDS, Figure.SOCKET_MIB));
      case READS -> rows.add(Figure.READ_PER_BYTE);
      case PAUSED -> {
        rows.add(Figure.WAIT_SECONDS);
        rows.addAll(EnumSet.range(Figure.HEAP_MIB, Figure.SOCKET_MIB));
        rows.addAll(EnumSet.range(Figure.NOT_PAUSED, Figure.GET_SHARE));
      }
    }
    return rows;
  }
}
