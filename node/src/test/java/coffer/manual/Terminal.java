package coffer.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.manual.CodeBlock.Fails;
import coffer.manual.CodeBlock.NotRun;
import coffer.manual.CodeBlock.Saved;
import coffer.manual.CodeBlock.Succeeds;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The terminal in which a reader follows one page. Files and variables carry over from block to
 * block, and the manual's endpoint stands for that of the test's node.
 */
final class Terminal {
  static final String MANUAL_ENDPOINT = "http://127.0.0.1:9000";

  private static final Pattern URL = Pattern.compile("https?://[\\w.:\\[\\]-]+");
  private static final Duration BLOCK_TIME_MAX = Duration.ofMinutes(3);
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** Each block has a shell of its own, which leaves its variables to the next one. */
  private static final String SHELL =
      """
      set -a -e -u -o pipefail
      [[ ! -e .variables ]] || . ./.variables
      trap 'export -p > .variables' EXIT
      . ./block.sh
      """;

  private final Path folder;
  private final URI endpoint;
  private final Map<String, String> variables;

  Terminal(Path folder, URI endpoint, Map<String, String> variables) {
    this.folder = folder;
    this.endpoint = endpoint;
    this.variables = variables;
  }

  /**
   * Runs the blocks of a page in order.
   *
   * @throws AssertionError at the first block that does not behave as the page says
   */
  void follow(String name, String page) throws IOException, InterruptedException {
    for (var block : CodeBlock.allOf(page)) {
      var place = name + ":" + block.line();
      switch (block.treatment()) {
        case Succeeds(var output) -> run(place, block, true, output);
        case Fails(var output) -> run(place, block, false, output);
        case Saved(var file) -> save(file, block);
        case NotRun _ -> {}
      }
    }
  }

  private void run(String place, CodeBlock block, boolean succeeds, String expected)
      throws IOException, InterruptedException {
    for (var url : URL.matcher(block.code()).results().toList()) {
      assertEquals(MANUAL_ENDPOINT, url.group(), place + " names another server");
    }
    var log = folder.resolve(".output");
    var builder = new ProcessBuilder(command(place, block)).directory(folder.toFile());
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(name -> name.matches("(AWS|COFFER)_.*"));
    builder.environment().putAll(variables);
    var process = builder.start();
    process.getOutputStream().close();
    boolean ended = process.waitFor(BLOCK_TIME_MAX);
    if (!ended) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    var output = Files.readString(log);
    var transcript = ":\n" + block.code() + output;
    assertTrue(ended, place + " timed out" + transcript);
    int status = process.exitValue();
    assertEquals(succeeds, status == 0, place + " exited with " + status + transcript);
    assertTrue(output.contains(expected), place + " did not print " + expected + transcript);
  }

  private List<String> command(String place, CodeBlock block) throws IOException {
    return switch (block.language()) {
      case "sh" -> {
        save("block.sh", block);
        yield List.of("bash", "-c", SHELL);
      }
      case "python" -> List.of("python3", save("block.py", block));
      case "java" ->
          List.of(
              JAVA.toString(),
              "-XX:TieredStopAtLevel=1",
              "--class-path",
              System.getProperty("java.class.path"),
              save("Block.java", block));
      default -> throw new AssertionError(place + " cannot be run, and no comment says why");
    };
  }

  private String save(String file, CodeBlock block) throws IOException {
    var code = block.code().replace(MANUAL_ENDPOINT, endpoint.toString());
    return Files.writeString(folder.resolve(file), code).toString();
  }
}
