package coffer.node.console;

import coffer.node.runtime.Folders;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A started node on loopback, with a data folder that is removed with it. */
final class ConsoleNode implements AutoCloseable {
  static final String ACCESS_KEY = "AKIDROOTEXAMPLE";
  static final String SECRET = "a-secret-of-the-tests/0123456789+abcdef";
  private static final String READY = "coffer ready ";

  private final Path data;
  private final Process process;
  private final URI endpoint;

  private ConsoleNode(Path data, Process process, URI endpoint) {
    this.data = data;
    this.process = process;
    this.endpoint = endpoint;
  }

  /**
   * @param manual the folder of the manual that the node serves, which need not exist
   */
  static ConsoleNode start(Path settings, Path manual) throws IOException {
    var data = Files.createTempDirectory("coffer-console");
    var launcher = System.getProperty("coffer.checkout") + "/deploy/bin/coffer";
    var command =
        List.of(
            launcher,
            "serve",
            "--data",
            data.toString(),
            "--port",
            "0",
            "--config",
            settings.toString());
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("COFFER_BUILD", "never");
    builder.environment().merge("COFFER_JAVA_OPTS", " -Dcoffer.manual=" + manual, String::concat);

    builder.environment().put("COFFER_ROOT_ACCESS_KEY_ID", ACCESS_KEY);
    builder.environment().put("COFFER_ROOT_SECRET_ACCESS_KEY", SECRET);
    var process = builder.start();
    var output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    for (var line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(READY)) {
        Thread.ofVirtual().start(() -> drain(output));
        return new ConsoleNode(data, process, URI.create(line.substring(READY.length())));
      }
    }
    throw new IllegalStateException("the node did not start");
  }

  private static void drain(BufferedReader output) {
    try {
      output.transferTo(Writer.nullWriter());
    } catch (IOException ended) {
      // The node was stopped.
    }
  }

  URI endpoint() {
    return endpoint;
  }

  @Override
  public void close() throws IOException {
    process.destroy();
    process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join();
    process.destroyForcibly().onExit().join();
    Folders.delete(data);
  }
}
