package coffer.node.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RouteTest {
  /** Only where the usual route led to an error in earlier releases is the other taken. */
  @ParameterizedTest
  @CsvSource({
    "FOLDER, true,  true,  FOLDER",
    "FOLDER, true,  false, FOLDER",
    "FOLDER, false, true,  SERVER",
    "FOLDER, false, false, FOLDER",
    "SERVER, true,  true,  SERVER",
    "SERVER, true,  false, FOLDER",
    "SERVER, false, true,  SERVER",
    "SERVER, false, false, SERVER"
  })
  void withoutOptions(Route usual, boolean folder, boolean aws, Route chosen) {
    assertEquals(chosen, usual.orTheOther(() -> folder, () -> aws));
  }
}
