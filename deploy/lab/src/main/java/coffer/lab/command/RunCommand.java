package coffer.lab.command;

import coffer.lab.Lab;
import coffer.lab.cluster.Reason;
import coffer.lab.control.LabClient;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.proxy.AwsHosts;
import coffer.lab.proxy.AwsProxy;
import coffer.lab.report.LostAnswers;
import coffer.lab.report.Report;
import coffer.lab.report.ReportPage;
import coffer.lab.report.RunReport;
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
      "Runs a command while a scenario injects faults, and checks the scenario's expectations:",
      "  coffer lab run az-power-interruption -- ./my-test",
      "The command gets the lab's endpoint and credentials in the AWS_* environment variables.",
      "If no lab is running, one is started and stopped again afterwards.",
      "A lab that is running must fit the options that are given.",
      "",
      "Built-in scenarios: az-power-interruption, cross-az-traffic-slowdown,",
      "s3-express-connectivity-disruption, throttled, no-faults.",
      ""
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the command succeeded and all expectations passed",
      "1:the command or an expectation failed",
      "2:the scenario or the command is invalid, and nothing was started"
    },
    sortOptions = false)
final class RunCommand implements Callable<Integer> {
  private static final int BROKEN = 1;

  /** The lines of the supervisor's answer before the lab's shape. */
  private static final int ACCESS_LINES = 4;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      index = "0",
      paramLabel = "SCENARIO",
      description = "name of a built-in scenario, or a scenario file")
  private String scenarioName = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "the command and its arguments, after --")
  private List<String> command = new ArrayList<>();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "HTML report to write; a JSON report is written next to it (default: lab-report.html)")
  private Path page = Path.of("lab-report.html");

  @Option(names = "--seed", paramLabel = "N", description = "overrides the scenario's random seed")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--start-at-first-request",
      description = "counts the scenario's times from the command's first request")
  private boolean startsAtFirstRequest;

  @Option(
      names = "--proxy",
      description =
          "sets HTTPS_PROXY in place of the endpoint, for clients with AWS's host names built in;"
              + " the lab answers for those names, and refuses all others")
  private boolean proxied;

  @Mixin private LabOptions options = new LabOptions();

  @Mixin private LabFolder folder = new LabFolder();

  /** A running lab, as this command finds it. */
  private record Access(LabShape shape, URI endpoint, String region, Lab.Credentials credentials) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    var running = find();
    var shape = running.isPresent() ? running.get().shape() : wanted();
    var difference = running.flatMap(lab -> options.differenceOf(lab.shape(), lab.region()));
    if (difference.isPresent()) {
      throw new ParameterException(
          spec.commandLine(),
          "the running lab " + difference.get() + ": stop it with coffer lab down");
    }
    var config = shape.setup().config();
    if (running.isPresent() && config.isPresent() && folder.isOutdatedBy(config.get())) {
      throw new ParameterException(
          spec.commandLine(),
          config.get()
              + " has changed since the running lab started: stop it with coffer lab down");
    }
    var scenario = read(shape);
    requireProgram(command.getFirst());
    requireFolder(page);
    if (running.isEmpty() && commandLine("up", shape.options()) != 0) {
      throw new IOException("the lab did not start");
    }
    try {
      return run(scenario, running.or(this::find).orElseThrow());
    } finally {
      if (running.isEmpty()) {
        commandLine("down", List.of());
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

  private int commandLine(String name, List<String> words) {
    var inFolder = Stream.of(name, "--folder", folder.path().toString());
    return Main.run(Stream.concat(inFolder, words.stream()).toArray(String[]::new));
  }

  private LabShape wanted() throws IOException {
    try {
      return options.shape();
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
    }
  }

  private Scenario read(LabShape shape) throws IOException {
    try {
      var scenario =
          ScenarioLibrary.read(
              HomePath.of(scenarioName).toString(),
              new FaultSyntax(shape.topology(), shape.setup().zoneIds()),
              seed);
      return startsAtFirstRequest ? scenario.startingAtFirstRequest() : scenario;
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
    }
  }

  private Optional<Access> find() {
    try {
      var lines = List.of(folder.control().ask("access").split("\n", -1));
      if (lines.size() < ACCESS_LINES) {
        throw new ParameterException(
            spec.commandLine(),
            "the running lab is of an earlier release: stop it with coffer lab down");
      }
      return Optional.of(
          new Access(
              LabShape.of(lines.subList(ACCESS_LINES, lines.size())),
              URI.create(lines.get(0)),
              lines.get(1),
              new Lab.Credentials(lines.get(2), lines.get(3))));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  private int run(Scenario scenario, Access lab) throws IOException, InterruptedException {
    System.err.printf("lab: %s; live report: %s/-/lab/%n", scenario.title(), lab.endpoint());
    var client = new LabClient(lab.endpoint());
    var report = report(new ScenarioRun(scenario, client, lab.region(), System.err), lab);
    var lostAnswers = lostAnswers(client);
    var replay = replay(scenario, lab);
    write(new RunReport(report, lostAnswers, replay));
    System.err.print(ConsoleReport.lostAnswers(lostAnswers));
    System.err.print(ConsoleReport.verdicts(report));
    System.err.println("lab: to replay: " + replay);
    System.err.println("lab: report written to " + page.toAbsolutePath());
    return report.expectations().stream().allMatch(Report.Verdict::held) ? 0 : BROKEN;
  }

  /** Returns the command that repeats this run. */
  private String replay(Scenario scenario, Access lab) {
    var words = new ArrayList<>(List.of("coffer", "lab", "run", "--seed=" + scenario.seed()));
    if (!folder.path().equals(new LabFolder().path())) {
      words.add("--folder=" + folder.path());
    }
    words.addAll(lab.shape().options());
    if (startsAtFirstRequest) {
      words.add("--start-at-first-request");
    }
    if (proxied) {
      words.add("--proxy");
    }
    words.addAll(List.of(scenarioName, "--"));
    words.addAll(command);
    return ShellLine.of(words, lab.credentials().secretAccessKey());
  }

  /** The report of a run is written even if its lab has ended meanwhile. */
  private static LostAnswers lostAnswers(LabClient client) {
    try {
      return client.lostAnswers();
    } catch (IOException failed) {
      System.err.println("lab: the report lacks the lost answers: " + Reason.of(failed));
      return LostAnswers.NONE;
    }
  }

  private Report report(ScenarioRun run, Access lab) throws IOException, InterruptedException {
    if (!proxied) {
      return run.run(command, lab.credentials());
    }
    var hosts = new AwsHosts(lab.shape().setup().zoneIds());
    try (var proxy =
        AwsProxy.start(
            lab.endpoint(), hosts, lab.region(), note -> System.err.println("lab: " + note))) {
      return run.run(command, lab.credentials(), Optional.of(proxy));
    }
  }

  private void write(RunReport report) throws IOException {
    var name = page.toString();
    var json = (name.endsWith(".html") ? name.substring(0, name.length() - 5) : name) + ".json";
    Files.writeString(page, ReportPage.html(report));
    Files.writeString(Path.of(json), ReportPage.json(report));
  }
}
