package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import coffer.node.cli.CofferCommand;
import coffer.node.cli.ServeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests of durations, paths and options that a parser would read otherwise than people mean them.
 */
final class AmbiguousInputTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lifecycle.interval",
        "lifecycle.day",
        "lifecycle.garbage-interval",
        "lifecycle.garbage-grace",
        "lifecycle.quarantine",
        "audit.file-age",
        "access-log.file-age"
      })
  void durationNeedsAUnit(String name) {
    for (var value : List.of("24", "\"24\"", "\"24 \"", "1.5", "1e3", "0.0000001", "-1h", "\"\"")) {
      var message = refusal(() -> read(name + " = " + value));
      assertTrue(message.contains("line 1: " + name + " = "), message);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, PT0S", "0s, PT0S", "90s, PT90S", "1.5 h, PT90M", "2 days, P2D"})
  void durationWithAUnitOrZeroIsRead(String value, Duration meant) throws IOException {
    assertEquals(meant, read("lifecycle.quarantine = " + value).lifecycle().quarantine());
  }

  @Test
  void onlyADayBelow24HoursIsShortened() throws IOException {
    assertTrue(read("lifecycle.day = 23h").lifecycle().dayIsShortened());
    assertFalse(read("lifecycle.day = 1d").lifecycle().dayIsShortened());
    assertEquals(Duration.ofDays(1), read("").lifecycle().quarantine());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "serve",
        "init",
        "token",
        "status",
        "doctor",
        "backup",
        "restore",
        "cluster",
        "quarantine"
      })
  void secondDataFolderIsRefused(String command) {
    var words = List.of(command, "--data=a", "--data", "b");
    assertTrue(
        refusal(() -> CofferCommand.parse(words)).startsWith("--data is given more than once"));
  }

  @Test
  void plainServeRefusesItTooAndTakesTheLastOfOtherOptions() {
    refusal(() -> ServeCommand.parsePlain(List.of("serve", "--data", "a", "--data", "b")));
    var options = NodeOptions.parsePlain(List.of("--port", "1", "--port", "2")).orElseThrow();
    assertEquals(2, NodeConfiguration.of(options, Map.of()).port());
  }

  @ParameterizedTest
  @CsvSource({
    "~, /home/ann",
    "~/, /home/ann",
    "~//data, /home/ann/data",
    "~ann/data, /home/ann/data",
    "./~/data, ./~/data",
    "data~, data~"
  })
  void leadingTildeIsTheHomeFolder(String written, Path meant) {
    assertEquals(meant, UserPath.of(written, "/home/ann", "ann"));
  }

  @Test
  void tildeThatCannotBeExpandedIsRefused() {
    assertTrue(refusal(() -> UserPath.of("~bob/data", "/home/ann", "ann")).contains("~bob/data"));
    assertTrue(refusal(() -> UserPath.of("~/data", "?", "ann")).contains("HOME"));
    assertTrue(refusal(() -> read("data = ~nobody-here/data")).contains("line 1: data: "));
  }

  @Test
  void tildeIsExpandedInEverySettingAndOption() throws IOException {
    var home = UserPath.of("~");
    var settings =
        read(
            """
            data = ~/data, root-key-file = "~/key"
            access-log { enabled = true, folder = ~/logs }
            file-systems = [{ name = reports, folder = ~/reports }]
            """);
    assertEquals(home.resolve("data"), settings.data());
    assertEquals(new RootKeySource.KeyFile(home.resolve("key")), settings.rootKey());
    assertEquals(home.resolve("logs"), settings.accessLog().orElseThrow().folder());
    assertEquals(Map.of("reports", home.resolve("reports")), settings.fileSystems());
    var options = NodeOptions.parse("--data=~/data", "--config=~/coffer.conf");
    assertEquals(home.resolve("data"), options.data().orElseThrow());
    assertEquals(home.resolve("coffer.conf"), options.config().orElseThrow());
  }

  private NodeConfiguration read(String text) throws IOException {
    var file = Files.writeString(folder.resolve("coffer.conf"), text);
    return NodeConfiguration.of(NodeOptions.parse("--config", file.toString()), Map.of());
  }

  private static String refusal(Executable start) {
    return String.valueOf(assertThrows(StartException.class, start).getMessage());
  }
}
