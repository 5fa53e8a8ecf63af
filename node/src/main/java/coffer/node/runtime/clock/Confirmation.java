package coffer.node.runtime.clock;

import coffer.node.runtime.mark.RequestFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The operator's confirmation that a running node's clock is right: a file in the data folder,
 * which the node deletes within a second. If no running node does, the request has no effect, now
 * or later.
 */
public final class Confirmation {
  static final String NAME = "clock-is-right";
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private Confirmation() {}

  /**
   * Asks the node that uses the folder to trust its clock. Blocks.
   *
   * @return whether it does
   */
  public static boolean ask(Path folder) throws IOException {
    return ask(folder, PATIENCE);
  }

  static boolean ask(Path folder, Duration patience) throws IOException {
    return new RequestFile(folder.resolve(NAME)).ask(patience);
  }

  /** Removes a pending confirmation; returns whether there was one. */
  static boolean take(Path folder) throws IOException {
    return new RequestFile(folder.resolve(NAME)).take();
  }

  /** Discards a confirmation that was requested while no node was running. */
  static void forget(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(NAME));
  }
}
