package coffer.lab.junit;

import coffer.lab.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A lab in a process of its own, on the Java runtime of the installation. It ends when its standard
 * input does, which also happens when this JVM is killed.
 */
record AttachedLab(Process process, Lab lab) implements RunningLab {
  private static final Duration START_MAX = Duration.ofMinutes(10);
  private static final Duration STOP_MAX = Duration.ofSeconds(30);
  private static final int LINES_SHOWN = 20;

  static AttachedLab start(LabKind kind, Path installation)
      throws IOException, InterruptedException {
    var words = new ArrayList<>(List.of(launcher(installation), "lab", "up", "--attached"));
    words.addAll(kind.options());
    var messages = Files.createTempFile("coffer-lab-", ".log");
    try {
      var builder = new ProcessBuilder(words).redirectError(messages.toFile());
      builder.environment().put("COFFER_BUILD", "never");
      var process = builder.start();
      try {
        var description = awaitDescription(process);
        if (description.isEmpty()) {
          throw new IOException(lastLines(messages));
        }
        var lab = new RemoteLab(kind.topology(), description.get());
        lab.seed(SEED);
        return new AttachedLab(process, lab);
      } catch (IOException | RuntimeException failed) {
        stop(process);
        throw failed;
      }
    } finally {
      Files.deleteIfExists(messages);
    }
  }

  private static String launcher(Path installation) throws IOException {
    return List.of("bin/coffer", "deploy/bin/coffer").stream()
        .map(installation::resolve)
        .filter(Files::isExecutable)
        .map(file -> file.toAbsolutePath().toString())
        .findFirst()
        .orElseThrow(() -> new IOException("there is no bin/coffer in " + installation));
  }

  /** Returns the JSON that a lab prints when it is ready; empty if it ends before. */
  private static Optional<String> awaitDescription(Process process) {
    var deadline = CompletableFuture.delayedExecutor(START_MAX.toSeconds(), TimeUnit.SECONDS);
    var timeout = CompletableFuture.runAsync(process::destroyForcibly, deadline);
    try {
      // The JVM announces some options on its standard output.
      return process.inputReader().lines().filter(line -> line.startsWith("{")).findFirst();
    } finally {
      timeout.cancel(false);
    }
  }

  private static String lastLines(Path file) throws IOException {
    var lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
  }

  private static void stop(Process process) throws IOException, InterruptedException {
    process.getOutputStream().close();
    if (!process.waitFor(STOP_MAX.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop(process);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
