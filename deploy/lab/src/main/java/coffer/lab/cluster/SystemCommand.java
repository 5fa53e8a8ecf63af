package coffer.lab.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A runner for commands of the operating system. */
public final class SystemCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private SystemCommand() {}

  /**
   * @param output standard output and standard error
   */
  public record Result(int exit, String output) {}

  /** Runs a command and returns its result, also if it fails. */
  public static Result attempt(Map<String, String> environment, List<String> command)
      throws IOException {
    return attempt(environment, command, TIMEOUT);
  }

  /** As {@link #attempt(Map, List)}, for a command that may take longer than a minute. */
  static Result attempt(Map<String, String> environment, List<String> command, Duration timeout)
      throws IOException {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    var process = builder.start();
    process.getOutputStream().close();
    // Kills a command that hangs, which also ends the reading of its output.
    var ended =
        process.onExit().orTimeout(timeout.toSeconds(), java.util.concurrent.TimeUnit.SECONDS);
    var watched =
        ended.whenComplete(
            (done, late) -> {
              if (late != null) {
                process.destroyForcibly();
              }
            });
    try {
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      boolean late = watched.handle((done, failure) -> failure != null).join();
      var reason = late ? "timed out after " + timeout.toSeconds() + " s\n" : "";
      return new Result(process.waitFor(), (reason + output).strip());
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while " + command.getFirst() + " ran", interrupted);
    }
  }

  /**
   * @return the output
   * @throws IOException if it fails
   */
  public static String run(String... command) throws IOException {
    var result = attempt(Map.of(), List.of(command));
    if (result.exit() != 0) {
      throw new IOException(String.join(" ", command) + ": " + result.output());
    }
    return result.output();
  }

  /** Whether the command succeeds; false if the program does not exist. */
  public static boolean succeeds(String... command) {
    try {
      return attempt(Map.of(), List.of(command)).exit() == 0;
    } catch (IOException missing) {
      return false;
    }
  }
}
