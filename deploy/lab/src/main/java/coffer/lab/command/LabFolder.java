package coffer.lab.command;

import coffer.lab.cluster.FolderTree;
import coffer.lab.cluster.ProcessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import picocli.CommandLine.Option;

/**
 * The folder of a lab, with all that it writes. What a killed lab has left is found there: a file
 * lists its processes by their ids and starts.
 */
final class LabFolder {
  private static final Duration STOP_MAX = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofMillis(20);

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description =
          "the lab's folder; use different ones to run several labs (default: coffer-lab-USER in"
              + " /tmp)")
  private Path folder =
      Path.of(
          System.getProperty("java.io.tmpdir"), "coffer-lab-" + System.getProperty("user.name"));

  LabFolder() {}

  LabFolder(Path folder) {
    this.folder = folder;
  }

  Path path() {
    return folder.toAbsolutePath().normalize();
  }

  /** The supervisor's output. */
  Path log() {
    return path().resolve("lab.log");
  }

  /** The folder with the output of each node. */
  Path nodeLogs() {
    return path().resolve("logs");
  }

  ControlSocket control() {
    return new ControlSocket(path().resolve("control"));
  }

  /** Whether the lab's supervisor runs. */
  boolean supervised() throws IOException {
    return new ProcessList(path()).first().isPresent();
  }

  /**
   * Creates the folder, which only its user may enter.
   *
   * @throws IOException if it belongs to somebody else or to something else
   */
  void create() throws IOException {
    requireOwn();
    if (!Files.isDirectory(path())) {
      var mode = PosixFilePermissions.fromString("rwx------");
      Files.createDirectories(path(), PosixFilePermissions.asFileAttribute(mode));
    }
    new ProcessList(path()).create();
  }

  /** Keeps the configuration with which the lab starts. Its nodes read their file only then. */
  void keepConfiguration(Path file) throws IOException {
    Files.copy(file, keptConfiguration());
  }

  /** Whether a configuration has changed since the lab started with it. */
  boolean isOutdatedBy(Path file) throws IOException {
    return Files.exists(keptConfiguration())
        && Files.exists(file)
        && Files.mismatch(file, keptConfiguration()) >= 0;
  }

  private Path keptConfiguration() {
    return path().resolve("configuration-at-start");
  }

  /** Records a process, to be ended with the lab. */
  void add(long pid) throws IOException {
    new ProcessList(path()).add(pid);
  }

  /**
   * Ends the processes of a lab, and deletes its folder.
   *
   * @return whether there was one
   */
  boolean clear() throws IOException, InterruptedException {
    if (!Files.exists(path())) {
      return false;
    }
    endProcesses();
    FolderTree.delete(path());
    return true;
  }

  /** Ends the processes of a lab that did not start, and deletes all but its logs. */
  void clearButLogs() throws IOException, InterruptedException {
    endProcesses();
    try (var files = Files.list(path())) {
      for (var file : files.filter(one -> !one.equals(log()) && !one.equals(nodeLogs())).toList()) {
        FolderTree.delete(file);
      }
    }
    // It marks the folder as a lab's, which may be cleared.
    new ProcessList(path()).create();
  }

  private void endProcesses() throws IOException, InterruptedException {
    requireOwn();
    var list = new ProcessList(path());
    // It ends its nodes. Those of a killed one are left.
    list.first().ifPresent(ProcessHandle::destroy);
    await(() -> list.first().isEmpty());
    list.running().forEach(ProcessHandle::destroyForcibly);
    await(() -> list.running().isEmpty());
  }

  private interface Ended {
    boolean check() throws IOException;
  }

  /** Waits for the end of processes that are no children of this one; for a while only. */
  private static void await(Ended ended) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + STOP_MAX.toNanos();
    while (!ended.check() && System.nanoTime() < deadline) {
      Thread.sleep(STEP);
    }
  }

  private void requireOwn() throws IOException {
    if (!Files.exists(path())) {
      return;
    }
    if (!Files.getOwner(path()).getName().equals(System.getProperty("user.name"))) {
      throw new IOException(path() + " belongs to another user: choose a --folder");
    }
    try (var files = Files.list(path())) {
      if (files.findAny().isPresent() && !new ProcessList(path()).exists()) {
        throw new IOException(
            path() + " is not empty and does not contain a lab: choose another --folder");
      }
    }
  }
}
