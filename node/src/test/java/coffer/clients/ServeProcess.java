package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** {@code coffer serve} as a process of its own. */
final class ServeProcess implements StartedServer.Run {
  private static final Duration START_MAX = Duration.ofSeconds(60);
  private static final Duration STOP_MAX = Duration.ofSeconds(30);

  private final Process process;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();

  /**
   * Returns before the node serves.
   *
   * @param output gets each line that it prints
   */
  ServeProcess(List<String> options, Map<String, String> environment, Consumer<String> output)
      throws IOException {
    var words = new ArrayList<>(List.of("serve"));
    words.addAll(options);
    process = Coffer.process(environment, words).start();
    Thread.ofPlatform().daemon().start(() -> follow(output));
  }

  private void follow(Consumer<String> output) {
    try (var reader = process.inputReader()) {
      boolean announced = false;
      for (var line = reader.readLine(); line != null; line = reader.readLine()) {
        output.accept(line);
        announced |= line.startsWith("coffer ready ");
        // The hints come in the same write as the ready line, and tests read them at once.
        if (announced && !reader.ready()) {
          ready.complete(true);
        }
      }
    } catch (IOException closed) {
      // The process was killed while its output was read: its end is what the line below tells.
    }
    ready.complete(false);
  }

  /** Returns false if it ends instead. */
  boolean awaitReady() throws ExecutionException, InterruptedException, TimeoutException {
    return ready.get(START_MAX.toSeconds(), TimeUnit.SECONDS);
  }

  long pid() {
    return process.pid();
  }

  /** SIGTERM; what the node says on its way out is still heard. */
  @Override
  public void stop() throws InterruptedException {
    process.toHandle().destroy();
    if (!process.waitFor(STOP_MAX)) {
      process.destroyForcibly();
      throw new IllegalStateException("the server did not stop on SIGTERM");
    }
    assertEquals(0, process.exitValue(), "the exit code after SIGTERM");
  }

  /** SIGKILL. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void discard() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(STOP_MAX)) {
      process.destroyForcibly().waitFor(STOP_MAX);
    }
  }
}
