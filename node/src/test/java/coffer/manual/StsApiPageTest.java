package coffer.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.wire.parameter.FormParameters;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The page lists the operations in the parameter table, which the model walk checks on a node. */
final class StsApiPageTest {
  @Test
  void pageListsTheServedOperations() throws IOException {
    var served = new Properties();
    try (var table = FormParameters.class.getResourceAsStream("sts.properties")) {
      served.load(table);
    }
    assertEquals(
        served.stringPropertyNames().stream().sorted().toList(),
        Page.reference("sts-api.md").rows("Operation").stream().map(List::getFirst).toList());
  }
}
