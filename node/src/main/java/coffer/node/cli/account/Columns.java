package coffer.node.cli.account;

import java.util.List;

/** A table for a terminal, with each column as wide as its longest cell. Pure. */
public final class Columns {
  private Columns() {}

  public static String of(List<List<String>> rows) {
    var format = new StringBuilder();
    for (int column = 0; column < rows.getFirst().size() - 1; column++) {
      int at = column;
      int width = rows.stream().mapToInt(row -> row.get(at).length()).max().orElseThrow();
      format.append("%-").append(width + 2).append('s');
    }
    var line = format + "%s\n";
    var text = new StringBuilder();
    rows.forEach(row -> text.append(line.formatted(row.toArray())));
    return text.toString();
  }
}
