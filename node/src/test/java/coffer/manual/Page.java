package coffer.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of a Markdown page, for tests that compare its tables with the code. */
public record Page(String text) {
  static final Path CHECKOUT = Path.of("..");

  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  public static Page reference(String name) throws IOException {
    return new Page(Files.readString(CHECKOUT.resolve("docs/reference").resolve(name)));
  }

  /**
   * Returns the rows of all tables whose header begins with these columns.
   *
   * @throws IllegalArgumentException if there are none, so that no comparison is empty by accident
   */
  public List<List<String>> rows(String... columns) {
    var header = "| " + String.join(" | ", columns) + " |";
    var rows = new ArrayList<List<String>>();
    for (var paragraph : text.split("\n\n")) {
      if (paragraph.startsWith(header)) {
        paragraph.lines().skip(2).map(Page::cells).forEach(rows::add);
      }
    }
    if (rows.isEmpty()) {
      throw new IllegalArgumentException("the page has no table " + header);
    }
    return rows;
  }

  private static List<String> cells(String row) {
    return Stream.of(row.split("\\|")).skip(1).map(String::strip).toList();
  }

  /** Returns what stands in back quotes. */
  public static List<String> code(String text) {
    return CODE.matcher(text).results().map(span -> span.group(1)).toList();
  }
}
