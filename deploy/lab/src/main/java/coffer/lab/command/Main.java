package coffer.lab.command;

import coffer.lab.cluster.Reason;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The entry point of {@code coffer lab}. */
@Command(
    name = "coffer lab",
    description = {
      "Runs a local cluster and injects faults into its nodes, zones, disks and keys.",
      ""
    },
    synopsisSubcommandLabel = "COMMAND",
    usageHelpWidth = 100,
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = Version.class,
    footer = {"", "Manual: docs/guide/lab.md"},
    subcommands = {
      UpCommand.class,
      StatusCommand.class,
      FaultsCommand.class,
      InjectCommand.class,
      HealCommand.class,
      ResetCommand.class,
      ClockCommand.class,
      RunCommand.class,
      DownCommand.class
    })
public final class Main implements Callable<Integer> {
  private static final int FAILED = 1;
  private static final int WRONG_USE = 2;

  @Spec private CommandSpec spec = CommandSpec.create();

  private Main() {}

  public static void main(String[] arguments) {
    System.exit(run(arguments));
  }

  static int run(String... arguments) {
    var commands = new CommandLine(new Main());
    // As in clock-jump z1n1 -10m.
    Objects.requireNonNull(commands.getSubcommands().get("inject"))
        .setUnmatchedOptionsArePositionalParams(true);
    return commands
        // The command of "lab run" may have such words, as in curl -d @body.json.
        .setExpandAtFiles(false)
        .registerConverter(Path.class, HomePath::of)
        .setExecutionExceptionHandler(
            (failed, line, result) -> {
              System.err.println("coffer lab: " + Reason.of(failed));
              return FAILED;
            })
        .setParameterExceptionHandler(
            (wrong, words) -> {
              System.err.println("coffer lab: " + wrong.getMessage() + "; try --help");
              return WRONG_USE;
            })
        .execute(arguments);
  }

  @Override
  public Integer call() {
    throw new ParameterException(spec.commandLine(), "no command given");
  }
}
