package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class ProcessListTest {
  @Test
  void aProcessIsRecognizedWithoutProc() throws IOException, InterruptedException {
    var other = new ProcessBuilder("cat").start();
    var identity = ProcessIdentity.byJdk(other.pid());
    assertEquals(identity, ProcessIdentity.parse(identity.orElseThrow().toString()));
    assertEquals(identity, ProcessIdentity.byJdk(other.pid()));

    other.destroyForcibly().waitFor();
    assertEquals(Optional.empty(), ProcessIdentity.byJdk(other.pid()));
  }

  @TempDir private Path folder;

  @Test
  void findsProcessByIdAndStart() throws IOException, InterruptedException {
    var list = new ProcessList(folder);
    var process = new ProcessBuilder("sleep", "60").start();
    try {
      list.add(process.pid());
      assertEquals(List.of(process.toHandle()), list.running());
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertEquals(List.of(), list.running());
  }

  /** In a container the first process may never ask how others have ended. */
  @Test
  @Timeout(60)
  void endedProcessDoesNotRunThoughItsParentHasNotNoticed()
      throws IOException, InterruptedException {
    var list = new ProcessList(folder);
    var parent = new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; exec sleep 60").start();
    try {
      long pid = Long.parseLong(parent.inputReader().readLine());
      list.add(pid);
      // While the parent is still a shell, it would notice.
      while (!parent.info().command().orElse("").endsWith("sleep")) {
        Thread.sleep(5);
      }
      ProcessHandle.of(pid).orElseThrow().destroyForcibly();
      while (!list.running().isEmpty()) {
        Thread.sleep(5);
      }
      assertTrue(ProcessHandle.of(pid).isPresent());
    } finally {
      parent.destroyForcibly().waitFor();
    }
  }

  @Test
  void sparesAnotherProcessWithTheSameId() throws IOException {
    var list = new ProcessList(folder);
    long own = ProcessHandle.current().pid();
    var earlier = new ProcessIdentity(own, "another-boot/123");
    Files.writeString(folder.resolve("processes"), earlier + "\n" + own);
    assertEquals(List.of(), list.running());
    Files.writeString(folder.resolve("processes"), "\n", StandardOpenOption.APPEND);
    list.add(own);
    assertEquals(List.of(ProcessHandle.current()), list.running());
  }
}
