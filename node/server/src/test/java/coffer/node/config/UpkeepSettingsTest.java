package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Rates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UpkeepSettingsTest {
  @TempDir Path folder;

  private UpkeepSettings read(String text) throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), text);
    return UpkeepSettings.of(SettingsFile.read(Optional.of(file)));
  }

  @Test
  void everySettingTakesEffect() throws IOException {
    var read =
        read(
            """
            repair { floor = 1 MiB, cap = 2 MiB }
            scrub { floor = 3 MiB, cap = 4 MiB, period = 5d }
            kept-log-size = 0
            """);

    var pace =
        new PaceLimits(
            new Rates(1 << 20, 2 << 20), new Rates(3 << 20, 4 << 20), Duration.ofDays(5));
    assertEquals(new UpkeepSettings(pace, 0, Duration.ofMinutes(30)), read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "repair { floor = 2 MiB, cap = 1 MiB } | repair.floor must not be above repair.cap",
        "scrub.cap = 100 | scrub.cap must be from 64 KiB",
        "scrub.period = 30 | a unit after the number",
        "repair.period = 30d | repair.period",
        "kept-log-size = -1 | kept-log-size"
      })
  void errorsNameTheirLine(String text, String expected) {
    var said = String.valueOf(assertThrows(StartException.class, () -> read(text)).getMessage());

    assertTrue(said.contains("line 1") && said.contains(expected), said);
  }

  @Test
  void minRedundancyLeavesTheReleasedComponentsAsTheyAre() throws IOException {
    assertTrue(
        read("min-redundancy = 2") instanceof UpkeepSettings(var pace, var kept, var out)
            && new UpkeepSettings(pace, kept, out).minRedundancy() == 2);
  }
}
