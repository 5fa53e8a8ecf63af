package coffer.store.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class CsvTest {
  private static final String SIGNS = "=+-@;,\"\t\r\n %/.:07Eaé";
  private static final Pattern ACTIVE = Pattern.compile("(^|;)[ \"]*[-=+@]|\\p{Cc}");

  @Test
  void noCellIsAFormulaAndNamesComeBackExactly() {
    var random = new Random(1);
    for (int round = 0; round < 5000; round++) {
      var signs = new StringBuilder();
      random.ints(round % 6, 0, SIGNS.length()).forEach(at -> signs.append(SIGNS.charAt(at)));
      var text = signs.toString();
      var name = Csv.name(text);
      assertEquals(Optional.of(text), PercentCoding.decode(name, true));
      assertEquals('"' + name + '"', Csv.quoted(name));
      for (var cell : new String[] {name, Csv.text(text), Csv.quoted(text)}) {
        assertFalse(ACTIVE.matcher(cell).find(), cell);
      }
    }
  }

  @Test
  void onlyWhatASpreadsheetWouldChangeIsEscaped() {
    assertEquals("a-1/b.txt", Csv.name("a-1/b.txt"));
    assertEquals("%2DA1", Csv.name("-A1"));
    assertEquals("00%37", Csv.name("007"));
    assertEquals("\"2026-01-01T00:00:00.000Z\"", Csv.quoted("2026-01-01T00:00:00.000Z"));
    assertEquals("\"'=a,\"\"b\"\" c\"", Csv.text("=a,\"b\"\nc"));
  }
}
