package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServeCommandTest {
  @ParameterizedTest
  @CsvSource({"0.0.0.0, localhost", "::, localhost", "[::], localhost", "192.0.2.1, 192.0.2.1"})
  void readyLineHasAHostThatClientsCanUse(String listening, String shown) {
    assertEquals(
        "coffer ready https://" + shown + ":9000",
        ServeCommand.readyLine("https://", listening, 9000, "https://localhost:9000"));
  }
}
