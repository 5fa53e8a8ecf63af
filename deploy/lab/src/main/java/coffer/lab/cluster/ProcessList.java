package coffer.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * The processes that use a folder, in its file {@code processes}, so that a later program finds
 * those that a killed one has left.
 */
public record ProcessList(Path folder) {

  /** Creates an empty list, if there is none. */
  public void create() throws IOException {
    Files.writeString(file(), "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Records a process. */
  public void add(long pid) throws IOException {
    var identity = ProcessIdentity.of(pid);
    if (identity.isPresent()) {
      Files.writeString(
          file(), identity.get() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  /** Returns the recorded processes that still run, the oldest first. */
  public List<ProcessHandle> running() throws IOException {
    return lines().stream().flatMap(line -> running(line).stream()).toList();
  }

  /** Returns the process that was recorded first, if it still runs. */
  public Optional<ProcessHandle> first() throws IOException {
    return lines().stream().findFirst().flatMap(ProcessList::running);
  }

  private List<String> lines() throws IOException {
    return exists() ? Files.readAllLines(file()) : List.of();
  }

  private static Optional<ProcessHandle> running(String line) {
    return ProcessIdentity.parse(line).flatMap(ProcessIdentity::running);
  }

  /** Whether the folder has a list. */
  public boolean exists() {
    return Files.exists(file());
  }

  private Path file() {
    return folder.resolve("processes");
  }
}
