package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class HostFolderTest {
  @TempDir Path folder;

  private static void assertRefused(String words, Executable call) {
    var message = assertThrows(StartException.class, call).getMessage();
    assertTrue(message.contains(words) && message.contains("--host-folder"), message);
  }

  @Test
  void defaultIsTheUsersFolderOfState() {
    var both = Map.of("XDG_STATE_HOME", "/state", "HOME", "/home/a");
    assertEquals(Path.of("/state/coffer"), HostFolder.usual(both, "/b").path());
    var relative = Map.of("XDG_STATE_HOME", "state", "HOME", "/home/a");
    assertEquals(Path.of("/home/a/.local/state/coffer"), HostFolder.usual(relative, "/b").path());
    assertEquals(Path.of("/b/.local/state/coffer"), HostFolder.usual(Map.of(), "/b").path());
    assertRefused("nor HOME is set", () -> HostFolder.usual(Map.of(), "?").path());
  }

  @Test
  void optionPrevailsOverVariableAndSetting() throws IOException {
    var config = "--config=" + Files.writeString(folder.resolve("conf"), "host-folder = /file");
    var variable = Map.of(HostFolder.VARIABLE, "/variable");
    assertEquals(Path.of("/file"), named(Map.of(), config));
    assertEquals(Path.of("/variable"), named(variable, config));
    assertEquals(Path.of("/option"), named(variable, config, "--host-folder=/option"));
  }

  private static Path named(Map<String, String> variables, String... options) {
    return NodeConfiguration.of(NodeOptions.parse(options), variables).hostFolder().path();
  }

  @Test
  void folderWithinADriveIsRefused() throws IOException {
    var drive = Files.createDirectory(folder.resolve("drive"));
    var link = Files.createSymbolicLink(folder.resolve("link"), drive);
    var options = NodeOptions.parse("--data=" + folder.resolve("data"), "--drive=" + drive);
    var settings = NodeConfiguration.of(options, Map.of());
    for (var within : List.of(settings.data(), drive.resolve("a/b"), link.resolve("new"))) {
      assertRefused("is within", () -> HostFolder.at(within).requireApartFrom(settings));
    }
    HostFolder.at(folder.resolve("drive2")).requireApartFrom(settings);
  }

  @Test
  void folderThatCannotBeWrittenIsRefused() throws IOException {
    var host = HostFolder.at(Files.createFile(folder.resolve("file")));
    assertRefused("cannot write to the host folder", () -> host.create(host.ofNode("a", "b")));
  }

  @Test
  void idsCannotLeadOutOfIt() {
    assertThrows(StartException.class, () -> HostFolder.at(folder).ofNode("../a", "b"));
  }
}
