package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every source that names a CSV file has its cells made by {@link coffer.store.text.Csv}. */
final class CsvWritersTest {
  private static final Pattern FILE = Pattern.compile("\\.csv\\b|text/csv|CSV file|in CSV");
  private static final Pattern ENCODER = Pattern.compile("\\bCsv(\\.|::)|\\bCells\\.of\\(");

  /** These read such files, or leave the rows to another class. */
  private static final Set<String> WITHOUT_CELLS =
      Set.of(
          "CaseRunner.java",
          "CsvRows.java",
          "ImportCommand.java",
          "InventoryReport.java",
          "InventoryTasks.java",
          "Manifest.java",
          "Plan.java",
          "package-info.java");

  private static boolean lacksEncoder(String source) {
    return FILE.matcher(source).find() && !ENCODER.matcher(source).find();
  }

  @Test
  void everyWriterUsesTheEncoder() throws IOException {
    var without = new TreeSet<String>();
    for (var file : SourcesTest.sources()) {
      if (file.toString().contains("/src/main/") && lacksEncoder(Files.readString(file))) {
        without.add(file.getFileName().toString());
      }
    }
    assertEquals(new TreeSet<>(WITHOUT_CELLS), without);
  }

  @Test
  void writerOfItsOwnCellsIsFound() {
    assertTrue(lacksEncoder("write(\"keys.csv\", key + \",\")"));
    assertFalse(lacksEncoder("write(\"keys.csv\", Csv.name(key))"));
  }
}
