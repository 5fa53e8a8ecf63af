package coffer.http.fakes;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReferencePageTest {
  private static final String TEXT =
      """
      ## Prose

      Only prose.

      ## Operations

      | Name |
      |---|
      | Get |
      | Put |

      More prose.
      """;

  @Test
  void aCurrentTablePasses() throws IOException {
    check("Operations", "Get", "Put");
  }

  @Test
  void missingAndInventedRowsFail() {
    assertThrows(AssertionError.class, () -> check("Operations", "Get", "Put", "Delete"));
    assertThrows(AssertionError.class, () -> check("Operations", "Get"));
  }

  @Test
  void aSectionWithoutItsOwnTableFails() {
    assertThrows(IllegalArgumentException.class, () -> check("Prose", "Get", "Put"));
  }

  private static void check(String heading, String... names) throws IOException {
    new ReferencePage("example.md", TEXT)
        .table(heading, "Name", Stream.of(names).map(List::of))
        .assertCurrent();
  }
}
