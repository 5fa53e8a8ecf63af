package coffer.bench.store;

import coffer.bench.server.Launcher;
import coffer.bench.server.ServerProcess;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.Target;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A standalone node in a process of its own, on a free port of the loopback interface. */
final class ServedStore implements AutoCloseable {
  private final ServerProcess server;
  private final String url;
  private final double millisToReady;
  private final Commands commands;

  /**
   * The commands for one data folder.
   *
   * @param log receives what they write to the standard error stream
   */
  record Commands(Launcher launcher, Path data, Path log) {
    /** For a new store in the folder, with its log beside it. */
    static Commands in(Path folder, Path coffer) {
      var launcher = new Launcher(coffer, Launcher.newRoot(), folder);
      return new Commands(launcher, folder.resolve("data"), folder.resolve("log"));
    }

    ProcessBuilder of(String jvmOptions, String... words) {
      var line = new ArrayList<>(List.of(words));
      line.addAll(List.of("--data", data.toString()));
      return launcher.prebuilt(jvmOptions, line).redirectError(Redirect.appendTo(log.toFile()));
    }
  }

  /** Starts the node, and waits until it is ready. */
  ServedStore(Commands commands, String jvmOptions) throws IOException, InterruptedException {
    this.commands = commands;
    long start = System.nanoTime();
    server = ServerProcess.start(commands.of(jvmOptions, "serve", "--port", "0"), commands.log());
    url = server.awaitLine(Launcher.READY);
    millisToReady = (System.nanoTime() - start) / 1e6;
  }

  Process process() {
    return server.process();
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
        commands.launcher().root(),
        new Encryption.BucketDefault(),
        false);
  }

  /** Ends the node as {@code kill -9} does. */
  void kill() {
    server.kill();
  }

  /** Stops the node cleanly. */
  @Override
  public void close() {
    server.stop();
  }
}
