package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped units and containers keep keys off the disks, and turn off nothing that is used. */
final class ConfinementTest {
  private static final List<String> NEEDED = List.of("LimitCORE=0", "MemorySwapMax=0");

  /** The first makes openat2 fail. The others hide the device of an HSM. */
  private static final List<String> HARMFUL =
      List.of("RestrictSUIDSGID=", "PrivateDevices=", "ProtectClock=");

  private static List<String> faults(List<String> unit) {
    var faults = new ArrayList<>(NEEDED);
    faults.removeAll(unit);
    unit.stream().filter(line -> HARMFUL.stream().anyMatch(line::startsWith)).forEach(faults::add);
    return faults;
  }

  @Test
  void everyServiceHasTheSettings() throws IOException {
    try (var files = Files.list(Path.of("../deploy/package/debian"))) {
      var units = files.filter(file -> file.toString().endsWith(".service")).toList();
      assertFalse(units.isEmpty());
      for (var unit : units) {
        assertEquals(List.of(), faults(Files.readAllLines(unit)), unit.toString());
      }
    }
  }

  @Test
  void rejectedPinEndsTheService() throws IOException {
    var unit = Files.readAllLines(Path.of("../deploy/package/debian/coffer.service"));
    assertTrue(unit.contains("RestartPreventExitStatus=77"));
  }

  @Test
  void missingAndHarmfulSettingsAreFound() {
    assertEquals(
        List.of("MemorySwapMax=0", "PrivateDevices=yes"),
        faults(List.of("LimitCORE=0", "PrivateDevices=yes")));
  }

  /** Native libraries are loaded from there, and Docker mounts it with noexec unless told. */
  @ParameterizedTest
  @ValueSource(strings = {"deploy/container/compose.yaml", "docs/operate/install.md"})
  void temporaryFolderOfAContainerIsExecutable(String file) throws IOException {
    var mounts =
        Pattern.compile("(?<=tmpfs:? )/\\S+").matcher(Files.readString(Path.of("..", file)));
    assertEquals(List.of("/tmp:exec"), mounts.results().map(MatchResult::group).toList());
  }
}
