package coffer.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The totals in {@code compatibility.md} are the sums of their tables. */
final class CompatibilityPageTest {
  @Test
  void totalsAddUp() throws IOException {
    assertTotals(Page.reference("compatibility.md"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"| s3cmd", "| KMS | ", "| `test_iam.py`", "| All others"})
  void aChangedRowIsNoticed(String row) throws IOException {
    var page = Page.reference("compatibility.md").text();
    var changed = page.replaceAll("(?m)^(" + Pattern.quote(row) + ".*?\\| )(\\d+ \\|)", "$19$2");
    assertThrows(AssertionError.class, () -> assertTotals(new Page(changed)));
  }

  private static void assertTotals(Page page) {
    assertEquals(stated(page, "All (\\d+) steps"), sum(page.rows("Client", "Steps"), 1));
    page.rows("API", "Operations", "Parameters").forEach(row -> assertSumOfRest(row, 2));

    var ceph = page.rows("Files", "Cases");
    ceph.forEach(row -> assertSumOfRest(row, 1));
    for (int column = 1; column < ceph.getFirst().size(); column++) {
      total(ceph, column);
    }

    int failed = total(page.rows("Failing cases", "Count"), 1);
    assertEquals(stated(page, "of the (\\d+) cases"), stated(page, "passes (\\d+) of") + failed);
  }

  private static int stated(Page page, String pattern) {
    var found = Pattern.compile(pattern).matcher(page.text()).results().findFirst();
    return Integer.parseInt(found.orElseThrow().group(1));
  }

  private static void assertSumOfRest(List<String> row, int column) {
    int rest = row.stream().skip(column + 1L).mapToInt(Integer::parseInt).sum();
    assertEquals(Integer.parseInt(row.get(column)), rest, row.toString());
  }

  /** Returns the number in the last row, which must be the sum of the others. */
  private static int total(List<List<String>> rows, int column) {
    int total = Integer.parseInt(rows.getLast().get(column));
    assertEquals(total, sum(rows.subList(0, rows.size() - 1), column), rows.getLast().toString());
    return total;
  }

  private static int sum(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> Integer.parseInt(row.get(column))).sum();
  }
}
