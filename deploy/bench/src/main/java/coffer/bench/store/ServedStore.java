package coffer.bench.store;

import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A standalone node in a process of its own, on a free port of the loopback interface. */
final class ServedStore implements AutoCloseable {
  private static final String READY = "coffer ready ";

  private final Process process;
  private final String url;
  private final double millisToReady;
  private final Launcher launcher;

  /**
   * The command {@code coffer} for one data folder.
   *
   * @param log receives what its commands write to the standard error stream
   */
  record Launcher(Path command, Path data, Path log, Credentials root) {
    ProcessBuilder of(String jvmOptions, String... words) {
      var line = new ArrayList<>(List.of(command.toString()));
      line.addAll(List.of(words));
      line.addAll(List.of("--data", data.toString()));
      var builder = new ProcessBuilder(line).redirectError(Redirect.appendTo(log.toFile()));
      builder.environment().put("COFFER_BUILD", "never");
      builder.environment().put("COFFER_ROOT_ACCESS_KEY_ID", root.accessKeyId());
      builder.environment().put("COFFER_ROOT_SECRET_ACCESS_KEY", root.secret());
      builder.environment().merge("COFFER_JAVA_OPTS", jvmOptions, (set, own) -> set + " " + own);
      return builder;
    }
  }

  /** Starts the node, and waits until it is ready. */
  ServedStore(Launcher launcher, String jvmOptions) throws IOException {
    this.launcher = launcher;
    long start = System.nanoTime();
    process = launcher.of(jvmOptions, "serve", "--port", "0").start();
    var output = process.inputReader(StandardCharsets.UTF_8);
    var line = output.readLine();
    while (line != null && !line.startsWith(READY)) {
      line = output.readLine();
    }
    if (line == null) {
      throw new IOException("the node did not start; see " + launcher.log());
    }
    millisToReady = (System.nanoTime() - start) / 1e6;
    url = line.substring(READY.length());
  }

  Process process() {
    return process;
  }

  double millisToReady() {
    return millisToReady;
  }

  Target target(String bucket) {
    return new Target(
        "node",
        Endpoint.list(url),
        bucket,
        "us-east-1",
        launcher.root(),
        new Encryption.BucketDefault(),
        false);
  }

  /** Ends the node as {@code kill -9} does. */
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Stops the node cleanly. */
  @Override
  public void close() {
    process.toHandle().destroy();
    process.onExit().join();
  }
}
