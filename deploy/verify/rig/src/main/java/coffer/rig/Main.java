package coffer.rig;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.Probe;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import software.amazon.awssdk.core.exception.SdkException;

/** The command {@code rig} and its subcommands. */
@Command(
    name = "rig",
    description = "Tests the consistency and durability of a cluster under load and faults.",
    subcommands = {
      RunCommand.class,
      SoakCommand.class,
      SabotageCommand.class,
      FailoverCommand.class,
      HealingCommand.class
    },
    synopsisSubcommandLabel = "COMMAND",
    exitCodeList = {"0:all checks passed", "1:a check failed", "2:the run failed"},
    footer = {"", "rig COMMAND --help lists the options of a command."})
public final class Main implements Callable<Integer> {
  static final int HOLDS = 0;
  static final int VIOLATED = 1;
  static final int NOT_RUN = 2;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "prints this help")
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  private boolean help;

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  /** Creates the command line. If an option is repeated, its last value applies. */
  static CommandLine commandLine() {
    CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
    var rig = new CommandLine(new Main());
    formatHelp(rig);
    rig.getSubcommands().values().forEach(Main::formatHelp);
    return rig.setOverwrittenOptionsAllowed(true)
        .setExpandAtFiles(false)
        .setParameterExceptionHandler(Main::refuse)
        .setExecutionExceptionHandler((failed, line, result) -> report(failed));
  }

  private static void formatHelp(CommandLine command) {
    command
        .getCommandSpec()
        .usageMessage()
        .sortOptions(false)
        .abbreviateSynopsis(command.getSubcommands().isEmpty())
        .autoWidth(true)
        .width(100)
        .exitCodeListHeading("%nExit codes:%n");
  }

  /** Runs without a subcommand. */
  @Override
  public Integer call() {
    spec.commandLine().usage(System.out);
    return NOT_RUN;
  }

  @Command(description = "Lists the faults that can be injected on this machine, and how.")
  int probe() throws IOException {
    Probe.lines(new Topology(3, 3)).forEach(System.out::println);
    return HOLDS;
  }

  private static int refuse(ParameterException wrong, String... arguments) {
    if (List.of(arguments).contains("--help")) {
      wrong.getCommandLine().usage(System.out);
      return HOLDS;
    }
    System.err.println("rig: " + message(wrong));
    return NOT_RUN;
  }

  private static String message(ParameterException wrong) {
    var command = wrong.getCommandLine().getCommandSpec().qualifiedName();
    return switch (wrong) {
      case UnmatchedArgumentException unknown -> {
        var word = unknown.getUnmatched().getFirst();
        var kind = word.startsWith("-") ? "option " : command.equals("rig") ? "command " : "word ";
        yield "unknown " + kind + word + "; see " + command + " --help";
      }
      case MissingParameterException missing
          when missing.getMissing().getFirst() instanceof OptionSpec option ->
          option.longestName() + " needs a value";
      case ParameterException refused
          when refused.getArgSpec() instanceof OptionSpec option && refused.getValue() != null ->
          option.longestName() + " does not take " + refused.getValue();
      default -> String.valueOf(wrong.getMessage());
    };
  }

  private static int report(Exception failed) {
    switch (failed) {
      case IllegalArgumentException wrong -> System.err.println("rig: " + wrong.getMessage());
      case IOException io -> System.err.println("rig: " + io.getMessage());
      case SdkException refused -> System.err.println("rig: " + refused.getMessage());
      case InterruptedException ended -> Thread.currentThread().interrupt();
      default -> failed.printStackTrace();
    }
    return NOT_RUN;
  }
}
