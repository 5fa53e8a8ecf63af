package coffer.node.runtime.mark;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * An operator's request to a running node: an empty file in the data folder, which the node deletes
 * within a second. If no running node does, the request has no effect, now or later.
 */
public record RequestFile(Path file) {
  private static final long POLL_NS = 50_000_000;

  /**
   * Makes the request. Blocks.
   *
   * @return whether a node took it in time
   */
  public boolean ask(Duration patience) throws IOException {
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException another) {
      // Another request is pending.
    }
    long deadline = System.nanoTime() + patience.toNanos();
    while (Files.exists(file)) {
      if (System.nanoTime() - deadline > 0) {
        return !Files.deleteIfExists(file);
      }
      LockSupport.parkNanos(POLL_NS);
    }
    return true;
  }

  /** Removes a pending request; returns whether there was one. */
  public boolean take() throws IOException {
    return Files.exists(file) && Files.deleteIfExists(file);
  }
}
