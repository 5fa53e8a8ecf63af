package coffer.bench.server;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The process of a server, whose output goes to a log.
 *
 * @param logStart the length that the log had before this start
 */
public record ServerProcess(Process process, Path log, long logStart) {
  /** Also for a store of many millions of objects after a kill. */
  private static final Duration START_MAX = Duration.ofMinutes(10);

  /** Short, because the time of a start is one of the figures. */
  private static final Duration LOG_POLL = Duration.ofMillis(10);

  public static ServerProcess start(ProcessBuilder command, Path log) throws IOException {
    long length = Files.exists(log) ? Files.size(log) : 0;
    command.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
    return new ServerProcess(command.start(), log, length);
  }

  /**
   * Waits until the server has printed a whole line with the text, and returns the rest of that
   * line. If none comes, it kills the server and fails with its output.
   */
  public String awaitLine(String text) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_MAX.toNanos();
    boolean seen = false;
    try {
      do {
        var rest = after(text, output());
        if (rest.isPresent()) {
          seen = true;
          return rest.get();
        }
      } while (!process.waitFor(LOG_POLL) && System.nanoTime() - deadline < 0);
      throw new IOException("the server of " + log + " did not start: " + output());
    } finally {
      if (!seen) {
        kill();
      }
    }
  }

  private static Optional<String> after(String text, String output) {
    int start = output.indexOf(text);
    int end = start < 0 ? -1 : output.indexOf('\n', start);
    return end < 0 ? Optional.empty() : Optional.of(output.substring(start + text.length(), end));
  }

  private String output() throws IOException {
    try (var in = Files.newInputStream(log)) {
      in.skipNBytes(logStart);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Ends it as {@code kill -9} does. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Asks it to stop, and waits for that. */
  public void stop() {
    process.destroy();
    process.onExit().join();
  }
}
