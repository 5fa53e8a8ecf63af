package coffer.simulation.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.simulation.client.JobReport.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JobReportTest {
  private static final List<Row> ROWS = List.of(new Row("a", true), new Row("b", false));
  private static final Map<String, Boolean> CHANGED = Map.of("a", true, "b", false);

  private static int contradictions(String status, int succeeded, List<Row> rows) {
    return new JobReport(status, 2, succeeded, 2 - succeeded, rows).contradictions(CHANGED).size();
  }

  @Test
  void failedJobsAndWrongCountsAreFound() {
    assertEquals(0, contradictions("Complete", 1, ROWS));
    assertEquals(1, contradictions("Failed", 1, ROWS));
    assertEquals(1, contradictions("Complete", 2, ROWS));
  }

  @Test
  void falseRepeatedAndMissingRowsAreFound() {
    assertEquals(1, contradictions("Complete", 2, List.of(ROWS.getFirst(), new Row("b", true))));
    assertEquals(2, contradictions("Complete", 2, List.of(ROWS.getFirst(), ROWS.getFirst())));
  }
}
