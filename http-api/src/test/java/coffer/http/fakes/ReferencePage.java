package coffer.http.fakes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page of the reference whose tables are generated from the code. Its prose is written by hand.
 */
public final class ReferencePage {
  private final String name;
  private final String committed;
  private String generated;

  public ReferencePage(String name) throws IOException {
    this(name, Files.readString(Path.of("../docs/reference", name)));
  }

  ReferencePage(String name, String text) {
    this.name = name;
    this.committed = text;
    this.generated = text;
  }

  /**
   * Replaces the first table of a section.
   *
   * @param header the titles of the columns, separated by {@code |}
   * @throws IllegalArgumentException if the page has no such section, or that has no table
   */
  public ReferencePage table(String heading, String header, Stream<List<String>> rows) {
    var table =
        Pattern.compile("(?m)^## " + Pattern.quote(heading) + "\n(?:(?![#|]).*\n)*((?:\\|.*\n)+)")
            .matcher(generated);
    if (!table.find()) {
      throw new IllegalArgumentException(name + " has no table under the heading " + heading);
    }
    var columns = List.of(header.split(" \\| "));
    generated =
        generated.substring(0, table.start(1))
            + row(columns)
            + "|---".repeat(columns.size())
            + "|\n"
            + rows.map(ReferencePage::row).collect(Collectors.joining())
            + generated.substring(table.end(1));
    return this;
  }

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  /** Compares the page with the generated one, and leaves that where it can be copied. */
  public void assertCurrent() throws IOException {
    Files.writeString(Path.of("target", name), generated);
    assertEquals(
        generated, committed, "To update it: cp http-api/target/" + name + " docs/reference/");
  }
}
