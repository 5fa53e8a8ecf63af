package coffer.lab.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LabFolderTest {
  @TempDir private Path temporary;

  private static Process sleeping() throws IOException {
    return new ProcessBuilder("sleep", "60").start();
  }

  @Test
  void clearsWhatKilledLabHasLeft() throws IOException, InterruptedException {
    var folder = new LabFolder(temporary.resolve("lab"));
    folder.create();
    var supervisor = sleeping();
    folder.add(supervisor.pid());
    assertTrue(folder.supervised());
    var node = sleeping();
    folder.add(node.pid());
    Files.createDirectories(folder.path().resolve("z1n1/data"));
    supervisor.destroyForcibly().waitFor();
    assertFalse(folder.supervised());

    assertTrue(folder.clear());

    assertFalse(node.isAlive());
    assertFalse(Files.exists(folder.path()));
    assertFalse(folder.clear());
  }

  @Test
  void keepsOnlyTheLogsOfALabThatDidNotStart() throws IOException, InterruptedException {
    var folder = new LabFolder(temporary.resolve("lab"));
    folder.create();
    var supervisor = sleeping();
    folder.add(supervisor.pid());
    var data = Files.createDirectories(folder.path().resolve("z1n1/data"));
    var log = Files.createDirectories(folder.nodeLogs()).resolve("z1n1.log");
    Files.writeString(log, "why");

    folder.clearButLogs();

    assertFalse(supervisor.isAlive());
    assertFalse(Files.exists(data));
    assertTrue(Files.exists(log));
    assertTrue(folder.clear());
  }

  @Test
  void sparesFolderWithoutLab() throws IOException {
    Files.writeString(temporary.resolve("diary"), "mine");
    var folder = new LabFolder(temporary);
    assertThrows(IOException.class, folder::create);
    assertThrows(IOException.class, folder::clear);
    assertTrue(Files.exists(temporary.resolve("diary")));
  }
}
