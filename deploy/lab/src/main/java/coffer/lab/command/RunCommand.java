package coffer.lab.command;

import coffer.lab.Lab;
import coffer.lab.cluster.Topology;
import coffer.lab.control.LabClient;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.report.Report;
import coffer.lab.report.ReportPage;
import coffer.lab.scenario.ConsoleReport;
import coffer.lab.scenario.Scenario;
import coffer.lab.scenario.ScenarioLibrary;
import coffer.lab.scenario.ScenarioRun;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code coffer lab run}. */
@Command(
    name = "run",
    description = {
      "Runs a command while faults happen to its S3, and checks what is expected of it, for"
          + " example:",
      "  coffer lab run az-power-interruption -- ./my-test",
      "The command gets the lab's endpoint and credentials by AWS_ENDPOINT_URL and so on.",
      "A lab that runs is used; otherwise one is started, and ended afterwards.",
      "",
      "Ready-made scenarios: az-power-interruption, cross-az-traffic-slowdown,",
      "s3-express-connectivity-disruption, throttled.",
      ""
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the command succeeded and all expectations held",
      "1:the command failed or an expectation was broken",
      "2:the scenario or the command was refused, and nothing started"
    },
    sortOptions = false)
final class RunCommand implements Callable<Integer> {
  private static final int BROKEN = 1;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "SCENARIO", description = "a ready-made one, or a file")
  private String scenarioName = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "with its arguments, after --")
  private List<String> command = new ArrayList<>();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "the report as a page, and as JSON beside it (default: lab-report.html)")
  private Path page = Path.of("lab-report.html");

  @Option(names = "--seed", paramLabel = "N", description = "in place of the scenario's seed")
  private Optional<Long> seed = Optional.empty();

  @Mixin private LabFolder folder = new LabFolder();

  /** A running lab, as this command finds it. */
  private record Access(Topology topology, URI endpoint, Lab.Credentials credentials) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    var running = find();
    var topology = running.map(Access::topology).orElse(new Topology(3, 1));
    var scenario = read(topology);
    requireProgram(command.getFirst());
    requireFolder(page);
    if (running.isEmpty() && commandLine("up") != 0) {
      throw new IOException("the lab did not start");
    }
    try {
      return run(scenario, running.or(this::find).orElseThrow());
    } finally {
      if (running.isEmpty()) {
        commandLine("down");
      }
    }
  }

  private void requireProgram(String name) {
    var folders =
        name.contains("/")
            ? ""
            : Optional.ofNullable(System.getenv("PATH")).orElse("/usr/bin:/bin");
    if (Stream.of(folders.split(":"))
        .map(folder -> Path.of(folder, name))
        .noneMatch(file -> Files.isExecutable(file) && !Files.isDirectory(file))) {
      throw new ParameterException(spec.commandLine(), "there is no program " + name);
    }
  }

  private void requireFolder(Path file) {
    @Nullable Path folder = file.toAbsolutePath().getParent();
    if (folder == null || !Files.isWritable(folder) || Files.isDirectory(file)) {
      throw new ParameterException(spec.commandLine(), "the report cannot be written to " + file);
    }
  }

  private int commandLine(String word) {
    return Main.run(word, "--folder", folder.path().toString());
  }

  private Scenario read(Topology topology) throws IOException {
    try {
      return ScenarioLibrary.read(
          HomePath.of(scenarioName).toString(), new FaultSyntax(topology), seed);
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
    }
  }

  private Optional<Access> find() {
    try {
      var words = folder.control().ask("access").strip().split(" ");
      return Optional.of(
          new Access(
              new Topology(Integer.parseInt(words[0]), Integer.parseInt(words[1])),
              URI.create(words[2]),
              new Lab.Credentials(words[3], words[4])));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  private int run(Scenario scenario, Access lab) throws IOException, InterruptedException {
    System.err.printf("lab: %s; live report: %s/-/lab/%n", scenario.title(), lab.endpoint());
    var report =
        new ScenarioRun(scenario, new LabClient(lab.endpoint()), System.err)
            .run(command, lab.credentials());
    write(report);
    System.err.print(ConsoleReport.verdicts(report));
    System.err.println("lab: report in " + page.toAbsolutePath());
    return report.expectations().stream().allMatch(Report.Verdict::held) ? 0 : BROKEN;
  }

  private void write(Report report) throws IOException {
    var name = page.toString();
    var json = (name.endsWith(".html") ? name.substring(0, name.length() - 5) : name) + ".json";
    Files.writeString(page, ReportPage.html(report, false));
    Files.writeString(Path.of(json), ReportPage.json(report));
  }
}
