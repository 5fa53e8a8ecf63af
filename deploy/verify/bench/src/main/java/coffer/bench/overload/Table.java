package coffer.bench.overload;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The text of runs beside their targets. */
final class Table {
  private Table() {}

  /** Returns a run in one line, followed by its notes. */
  static String line(Run run) {
    return Arrays.stream(Figure.values())
            .filter(run.figures()::containsKey)
            .map(figure -> figure.label() + " " + run.text(figure))
            .collect(Collectors.joining("; ", run.name() + ": ", ""))
        + run.notes().stream().map(note -> "\n    " + note).collect(Collectors.joining());
  }

  /**
   * Returns a column for each run.
   *
   * @param judged the store whose missed targets are marked
   */
  static String of(List<Run> runs, Verdict verdict, String judged) {
    var text = new StringBuilder();
    text.append(row("", "", runs, run -> run.store() + " "));
    text.append(row("", "target", runs, run -> run.name() + " "));
    for (var figure : runs.getFirst().kind().rows()) {
      text.append(
          row(
              figure.label(),
              verdict.target(figure).map(bound -> bound.text(figure)).orElse(""),
              runs,
              run ->
                  run.text(figure)
                      + (run.store().equals(judged) && verdict.missed(run).contains(figure)
                          ? "!"
                          : " ")));
    }
    for (var run : runs) {
      run.notes()
          .forEach(note -> text.append("%s %s: %s%n".formatted(run.store(), run.name(), note)));
    }
    return text.toString();
  }

  private static String row(String label, String target, List<Run> runs, Function<Run, String> of) {
    var row = new StringBuilder("%-24s %8s".formatted(label, target));
    for (var run : runs) {
      int width = Math.max(8, run.store().length() + 1);
      row.append((" %" + width + "s").formatted(of.apply(run)));
    }
    return row.toString().stripTrailing() + "\n";
  }
}
