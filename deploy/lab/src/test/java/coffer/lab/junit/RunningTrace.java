package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import coffer.lab.Lab;
import coffer.lab.cluster.ProductCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** {@code coffer trace} in a process, connected to the first zone of a lab. */
final class RunningTrace implements AutoCloseable {
  static final int SCREEN_LINES = 24;

  private final Process process;
  private final BufferedReader output;
  private final List<String> lines = new ArrayList<>();

  /** Returns once the trace has begun. */
  RunningTrace(Lab lab, String... options) throws IOException {
    var arguments =
        new ArrayList<>(List.of("trace", "--url", lab.zones().getFirst().endpoint().toString()));
    arguments.addAll(List.of(options));
    var coffer = ProductCommand.of(Path.of(System.getProperty("coffer.installation"))).small();
    var command = new ProcessBuilder(coffer.words(List.of(), arguments)).redirectErrorStream(true);
    command.environment().put("AWS_ACCESS_KEY_ID", lab.credentials().accessKeyId());
    command.environment().put("AWS_SECRET_ACCESS_KEY", lab.credentials().secretAccessKey());
    process = command.start();
    // A test's timeout does not end the read of a pipe.
    CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(process::destroy);
    output = process.inputReader(StandardCharsets.UTF_8);
    await("Tracing ");
  }

  /** Reads up to a line with all the texts, and returns its number, from 1. */
  int await(String... texts) throws IOException {
    String line;
    do {
      line = output.readLine();
      assertNotNull(line, () -> "no line with " + List.of(texts) + " in:\n" + text());
      lines.add(line);
    } while (!Stream.of(texts).allMatch(line::contains));
    return lines.size();
  }

  /** All that has been read. */
  String text() {
    return String.join("\n", lines);
  }

  @Override
  public void close() {
    System.out.println(text());
    process.destroy();
  }
}
