package coffer.lab.command;

import coffer.lab.cluster.Reason;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code coffer lab up}. */
@Command(
    name = "up",
    description = {
      "Starts a lab in the background and prints its endpoints.",
      "Data left by an earlier lab is deleted first. If the start fails, the logs are kept."
    },
    sortOptions = false)
final class UpCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;
  private static final int TMPDIR_CHARS_MAX = 60;
  private static final Duration READY_MAX = Duration.ofMinutes(10);
  private static final int LINES_SHOWN = 15;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private LabOptions options = new LabOptions();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "port of the endpoint for all zones (default: any free port)")
  private int port;

  @Option(
      names = "--attached",
      description =
          "for test tools: stays in the foreground, prints the endpoints and credentials as a line"
              + " of JSON, and ends with its standard input")
  private boolean attached;

  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException, InterruptedException {
    LabShape shape;
    try {
      shape = options.shape();
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
    }
    require(port >= 0 && port <= PORT_MAX, "--port needs a number from 0 to " + PORT_MAX);
    if (attached && !spec.commandLine().getParseResult().hasMatchedOption("--folder")) {
      folder = new LabFolder(Files.createTempDirectory(temporaryFolder(), "coffer-lab-"));
    }
    if (folder.supervised()) {
      throw new IOException(
          "a lab is already running: see coffer lab status, or stop it with coffer lab down");
    }
    if (folder.clear() && !attached) {
      System.out.println("lab: deleted the data of an earlier lab");
    }
    folder.create();
    if (shape.setup().config().isPresent()) {
      folder.keepConfiguration(shape.setup().config().get());
    }
    if (attached) {
      new AttachedLab(folder).run(shape, port);
      return 0;
    }
    long start = System.nanoTime();
    try {
      await(startSupervisor(shape));
    } catch (IOException failed) {
      folder.clearButLogs();
      throw new IOException(Reason.of(failed) + "\n" + keptLogs(), failed);
    }
    System.out.println(
        "lab: ready after " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
    System.out.print(folder.control().ask("status"));
    return 0;
  }

  /** Java ignores TMPDIR. A long one would leave no room for the path of the lab's socket. */
  private static Path temporaryFolder() {
    var wished = System.getenv().getOrDefault("TMPDIR", "");
    boolean usable =
        wished.startsWith("/")
            && wished.length() <= TMPDIR_CHARS_MAX
            && Files.isDirectory(Path.of(wished));
    return Path.of(usable ? wished : System.getProperty("java.io.tmpdir"));
  }

  private String keptLogs() {
    var ofNodes = Files.isDirectory(folder.nodeLogs()) ? " and " + folder.nodeLogs() : "";
    return "The logs are kept in "
        + folder.log()
        + ofNodes
        + ", until the next lab up or lab down.";
  }

  private void require(boolean valid, String message) {
    if (!valid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private boolean answers() {
    try {
      folder.control().ask("status");
      return true;
    } catch (IOException none) {
      return false;
    }
  }

  private Process startSupervisor(LabShape shape) throws IOException {
    // What the lab writes is its owner's alone. This process has the umask of its caller.
    var words = new ArrayList<>(List.of("/bin/sh", "-c", "umask 077 && exec \"$@\"", "sh"));
    // Neither the end of the terminal nor its keys reach the lab.
    if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
      words.add("/usr/bin/setsid");
    }
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(
        List.of(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            // It mostly copies bytes, which the second compiler would not make faster.
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=5",
            // It would leave a file if the lab is killed.
            "-XX:-UsePerfData",
            "-Dcoffer.installation=" + System.getProperty("coffer.installation", ""),
            "-cp",
            System.getProperty("java.class.path"),
            Supervisor.class.getName(),
            folder.path().toString(),
            Integer.toString(port)));
    words.addAll(shape.words());
    var process =
        new ProcessBuilder(words)
            .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
            .redirectErrorStream(true)
            .redirectOutput(folder.log().toFile())
            .start();
    folder.add(process.pid());
    return process;
  }

  private void await(Process supervisor) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + READY_MAX.toNanos();
    while (!answers()) {
      if (!supervisor.isAlive() || System.nanoTime() > deadline) {
        var lines = Files.readAllLines(folder.log());
        throw new IOException(
            "the lab did not start:\n"
                + String.join(
                    "\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size())));
      }
      Thread.sleep(100);
    }
  }
}
