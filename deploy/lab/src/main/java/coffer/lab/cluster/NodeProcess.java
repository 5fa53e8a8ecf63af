package coffer.lab.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A process of a node. Its output is appended to the node's log file, so that it never blocks on
 * the program that started it.
 */
final class NodeProcess {
  private static final String READY = "coffer ready ";
  private static final Pattern REGION = Pattern.compile(" AWS_DEFAULT_REGION=(\\S+)");
  private static final Duration POLL = Duration.ofMillis(50);

  private final Process process;
  private final Path log;
  private final long logStart;
  private volatile boolean paused;
  private volatile Runnable whenReady = () -> {};
  private volatile Runnable whenEnded = () -> {};

  private NodeProcess(Process process, Path log, long logStart) {
    this.process = process;
    this.log = log;
    this.logStart = logStart;
  }

  static NodeProcess launch(List<String> command, Map<String, String> environment, Path log)
      throws IOException {
    Files.createDirectories(log.toAbsolutePath().getParent());
    var start = Files.exists(log) ? Files.size(log) : 0;
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(environment);
    // Its standard input stays open, since the node of a lab ends with it.
    return new NodeProcess(builder.start(), log, start);
  }

  /** Sets what is done before a wait for the process returns. The second may be run twice. */
  void observe(Runnable ready, Runnable ended) {
    whenReady = ready;
    whenEnded = ended;
    var _ = process.onExit().thenRun(ended);
  }

  /**
   * Waits for the line {@code coffer ready}.
   *
   * @throws IOException with the last output, if the process ends or the time is over
   */
  void awaitReady(Duration atMost) throws IOException, InterruptedException {
    var exit = awaitReadyOrExit(atMost);
    if (exit.isPresent()) {
      throw new IOException(
          "the node exited with code " + exit.get().code() + ":\n" + exit.get().complaint());
    }
  }

  /**
   * Waits for the line {@code coffer ready}, or the end of the process.
   *
   * @return empty if it is ready
   * @throws IOException with the last output, if the time is over
   */
  Optional<Operator.Exit> awaitReadyOrExit(Duration atMost)
      throws IOException, InterruptedException {
    var deadline = System.nanoTime() + atMost.toNanos();
    while (readyAt().isEmpty()) {
      var exit = awaitExit(POLL);
      if (exit.isPresent()) {
        return exit;
      }
      if (System.nanoTime() > deadline) {
        throw new IOException("the node is not ready after " + atMost + ":\n" + lastLines());
      }
    }
    whenReady.run();
    return Optional.empty();
  }

  /** Waits for the end of the process; empty if it still runs. */
  Optional<Operator.Exit> awaitExit(Duration atMost) throws IOException, InterruptedException {
    return process.waitFor(atMost)
        ? Optional.of(new Operator.Exit(process.exitValue(), lastLines()))
        : Optional.empty();
  }

  /** Returns the URL in the line {@code coffer ready}; empty before that line. */
  Optional<String> readyAt() throws IOException {
    return printed()
        .lines()
        .filter(line -> line.startsWith(READY))
        .map(line -> line.substring(READY.length()))
        .findFirst();
  }

  /** Returns the region in the hints after the line {@code coffer ready}. */
  String region() throws IOException {
    var found = REGION.matcher(printed());
    return found.find() ? found.group(1) : "us-east-1";
  }

  /** Whether the process has ended because the node through which it was to join did not answer. */
  boolean endedWithoutContact() throws IOException {
    return !process.isAlive()
        && printed().lines().anyMatch(line -> line.startsWith("coffer: cannot reach the node at "));
  }

  /** Returns the output of this process. */
  String printed() throws IOException {
    try (var file = new RandomAccessFile(log.toFile(), "r")) {
      file.seek(logStart);
      var bytes = new byte[(int) Math.min(file.length() - logStart, 1 << 20)];
      file.readFully(bytes);
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }

  private String lastLines() throws IOException {
    var lines = printed().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
  }

  long pid() {
    return process.pid();
  }

  boolean alive() {
    return process.isAlive();
  }

  /** Whether the process is alive and not paused. */
  boolean running() {
    return alive() && !paused;
  }

  void kill() throws InterruptedException {
    process.destroyForcibly();
    process.waitFor();
    whenEnded.run();
  }

  /** Waits for the end of the process, and kills it after a timeout. */
  void awaitEnd(Duration atMost) throws InterruptedException {
    if (!process.waitFor(atMost)) {
      kill();
    }
  }

  /** Sends SIGTERM, without waiting. */
  void requestStop() {
    process.destroy();
  }

  /** Stops the process with SIGTERM; kills it after a timeout and then returns false. */
  boolean terminate(Duration atMost) throws InterruptedException {
    process.destroy();
    if (process.waitFor(atMost)) {
      whenEnded.run();
      return true;
    }
    kill();
    return false;
  }

  /** SIGSTOP. */
  void pause() throws IOException {
    SystemCommand.run("kill", "-STOP", Long.toString(pid()));
    paused = true;
  }

  /** SIGCONT. */
  void resume() throws IOException {
    paused = false;
    SystemCommand.run("kill", "-CONT", Long.toString(pid()));
  }
}
