package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunCommandTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "throttled, no-such-program, there is no program no-such-program",
    "throttled, /no/such/program, there is no program /no/such/program",
    "throttle, true, did you mean throttled?",
    "az-power, true, did you mean az-power-interruption?",
    "binary, true, is not UTF-8 text"
  })
  void refusesMistakesBeforeAnythingStarts(String scenario, String command, String complaint)
      throws IOException {
    Files.write(folder.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xff});
    var lab = folder.resolve("lab");
    var name = scenario.equals("binary") ? folder.resolve(scenario).toString() : scenario;
    var lines = complaints(2, "run", "--folder", lab.toString(), name, "--", command);
    assertTrue(lines.getFirst().contains(complaint), lines::toString);
    assertFalse(Files.exists(lab));
  }

  @Test
  void refusesAReportThatCannotBeWritten() {
    var report = folder.resolve("missing/report.html").toString();
    var lab = folder.resolve("lab").toString();
    var lines =
        complaints(2, "run", "--folder", lab, "--report", report, "throttled", "--", "true");
    assertTrue(lines.getFirst().contains("cannot be written to " + report), lines::toString);
  }

  @Test
  void saysInALineWhyNoLabStarts() throws IOException {
    Files.writeString(folder.resolve("letter"), "mine");
    var lines = complaints(1, "run", "--folder", folder.toString(), "throttled", "--", "true");
    assertEquals(2, lines.size(), lines::toString);
    assertTrue(
        lines.getFirst().contains("is not empty and does not contain a lab"), lines::toString);
  }

  private static List<String> complaints(int exitCode, String... words) {
    var printed = new ByteArrayOutputStream();
    var console = System.err;
    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      assertEquals(exitCode, Main.run(words));
    } finally {
      System.setErr(console);
    }
    return printed.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
