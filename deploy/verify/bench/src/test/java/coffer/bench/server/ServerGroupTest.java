package coffer.bench.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerGroupTest {
  @TempDir Path parent;

  private static ProcessBuilder shell(String script) {
    return new ProcessBuilder("sh", "-c", script);
  }

  @Test
  void eachStartIsAwaitedByItsOwnLineAndAllEndWithTheGroup() throws Exception {
    var group = new ServerGroup(parent, "servers");
    try (group) {
      for (var url : new String[] {"first", "second"}) {
        var server = group.start("node", shell("echo ready " + url + "; exec sleep 60"));
        assertEquals(url, server.awaitLine("ready "));
      }
    }
    assertFalse(group.processes().stream().anyMatch(Process::isAlive));
    assertFalse(Files.exists(group.folder()));
  }

  @Test
  void serverThatEndsFailsWithItsOutput() throws Exception {
    try (var group = new ServerGroup(parent, "servers")) {
      var server = group.start("node", shell("echo the port is taken >&2"));
      var failure = assertThrows(IOException.class, () -> server.awaitLine("ready "));
      assertTrue(failure.toString().contains("the port is taken"), failure::toString);
    }
  }
}
