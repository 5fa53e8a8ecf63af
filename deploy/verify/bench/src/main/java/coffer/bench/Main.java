package coffer.bench;

import static java.util.Objects.requireNonNull;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import coffer.bench.large.LargeBucket;
import coffer.bench.micro.Benchmarks;
import coffer.bench.option.BenchmarkOptions;
import coffer.bench.option.NumberRange;
import coffer.bench.option.Plan;
import coffer.bench.option.ScaleOptions;
import coffer.bench.option.SectionedOptionList;
import coffer.bench.option.Sides;
import coffer.bench.wire.Endpoint;
import coffer.bench.wire.TrustedCertificates;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.RunnerException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code bench}. */
@Command(
    name = "bench",
    description = "Measures the performance of S3 endpoints.",
    customSynopsis = {
      "bench --work WORK,.. [OPTIONS]        one server",
      "       bench --work WORK,.. --vs URL [..]    two servers in turns, with ratios",
      "       bench --work WORK,.. --scale [..]     clusters of increasing size",
      "       bench --work ceiling                  the client's own limit",
      "       bench COMMAND"
    },
    subcommands = {
      CommandLine.HelpCommand.class,
      GrowthCommand.class,
      AppendsCommand.class,
      ExpiryCommand.class,
      TenantsCommand.class,
      OverloadCommand.class,
      SlowCommand.class,
      EnduranceCommand.class,
      EventsCommand.class,
      JobsCommand.class,
      RowsCommand.class
    },
    sortOptions = false,
    usageHelpAutoWidth = true,
    usageHelpWidth = 100,
    commandListHeading = "%nCommands:%n",
    footerHeading = "%nEnvironment:%n",
    footer = {
      "  AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN",
      "  BENCH_VS_ACCESS_KEY_ID, BENCH_VS_SECRET_ACCESS_KEY, BENCH_VS_SESSION_TOKEN",
      "                       credentials for the second server (default: the same)",
      "  BENCH_JAVA_OPTS, COFFER_JAVA_HOME",
      "                       JVM options, and the path of the JDK 25, for deploy/bin/bench",
      "",
      "All data read is verified. Latencies are those of complete operations. Without --rate the"
          + " loop is closed, so that they do not include the queueing of an open loop."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all measurements succeeded",
      "1:a measurement failed",
      "2:the command line is invalid"
    })
public final class Main implements Callable<Integer> {
  static final int FAILED = 1;
  private static final int USAGE_ERROR = 2;

  /** Credentials for stub servers, which do not check them. */
  private static final Map<String, String> NO_CREDENTIALS =
      Map.of("AWS_ACCESS_KEY_ID", "stub", "AWS_SECRET_ACCESS_KEY", "stub");

  @Spec private CommandSpec spec = CommandSpec.create();

  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private HelpOption help = new HelpOption();

  @Mixin private BenchmarkOptions options = new BenchmarkOptions();

  /** The option {@code --help}. */
  static final class HelpOption {
    @Option(
        names = {"-h", "--help"},
        usageHelp = true,
        description = "prints this help")
    @SuppressWarnings("UnusedVariable")
    private boolean requested;
  }

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT);
    int code = commandLine().execute(arguments);
    if (code != 0) {
      System.exit(code);
    }
  }

  /** Creates the command line. */
  static CommandLine commandLine() {
    var line =
        new CommandLine(new Main())
            .setExpandAtFiles(false)
            .setExecutionStrategy(Main::execute)
            .setParameterExceptionHandler((wrong, arguments) -> reportUsage(wrong))
            .setExecutionExceptionHandler((failed, command, result) -> report(failed));
    line.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, new SectionedOptionList());
    for (var command : line.getSubcommands().values()) {
      command.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, new SectionedOptionList());
    }
    // JMH parses these options.
    requireNonNull(line.getSubcommands().get("jmh")).setUnmatchedOptionsArePositionalParams(true);
    return line;
  }

  private static int execute(ParseResult parsed) {
    if (parsed.hasSubcommand() && !parsed.matchedOptions().isEmpty()) {
      var command = parsed.subcommand().commandSpec();
      throw new ParameterException(
          command.commandLine(), "options must follow the command " + command.name());
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (spec.commandLine().getParseResult().originalArgs().isEmpty()) {
      spec.commandLine().usage(System.out);
      return 0;
    }
    return bench(Plan.of(options), options);
  }

  @Command(
      description =
          "Measures the limits of this machine: encryption, digests, fsync, loopback and HTTP.",
      sortOptions = false,
      abbreviateSynopsis = true,
      usageHelpWidth = 100)
  int limits(@Mixin HelpOption help, @Mixin BenchmarkOptions options)
      throws IOException, InterruptedException {
    return bench(Plan.ofLimits(options), options);
  }

  @Command(
      description =
          "Compares operations at the start and at the end of a large bucket, of many versions and"
              + " of many parts.",
      sortOptions = false)
  int large(
      @Mixin HelpOption help,
      @Option(
              names = "--endpoint",
              paramLabel = "URL",
              defaultValue = "http://127.0.0.1:9000",
              description = "endpoint of the server (default: ${DEFAULT-VALUE})")
          String endpoint,
      @Option(
              names = "--bucket",
              paramLabel = "NAME",
              defaultValue = "bench-large",
              description = "a general purpose bucket, which is kept (default: ${DEFAULT-VALUE})")
          String bucket,
      @Option(
              names = "--objects",
              paramLabel = "N",
              defaultValue = "1000000",
              description = "objects under one prefix (default: ${DEFAULT-VALUE})")
          int objects,
      @Option(
              names = "--versions",
              paramLabel = "N",
              defaultValue = "10000",
              description = "versions of one key (default: ${DEFAULT-VALUE})")
          int versions,
      @Option(
              names = "--parts",
              paramLabel = "N",
              defaultValue = "10000",
              description = "parts of one upload (default: ${DEFAULT-VALUE})")
          int parts)
      throws IOException, InterruptedException {
    var options = new BenchmarkOptions();
    var target =
        Sides.of(options, System.getenv()).first().at("server", Endpoint.list(endpoint)).in(bucket);
    new LargeBucket(target, TrustedCertificates.ofJvm(), System.out)
        .run(
            NumberRange.check("--objects", objects, 2_000, 100_000_000),
            NumberRange.check("--versions", versions, 2_000, 1_000_000),
            NumberRange.check("--parts", parts, 2_000, 10_000));
    return 0;
  }

  @Command(
      description = "Runs the JMH microbenchmarks.",
      footer = {"", "bench jmh -h lists JMH's options."})
  int jmh(
      @Option(names = "--help", usageHelp = true, description = "prints this help") boolean help,
      @Parameters(
              paramLabel = "WORD",
              description = "regular expression for the names of benchmarks, and JMH options")
          List<String> words)
      throws RunnerException, IOException {
    Benchmarks.run(words == null ? new String[0] : words.toArray(String[]::new));
    return 0;
  }

  @Command(
      description =
          "Runs the JMH benchmarks of the segment cipher and of the JDK's cipher (takes a minute).")
  int cipher(@Mixin HelpOption help) throws RunnerException, IOException {
    Benchmarks.run("SegmentCipher");
    return 0;
  }

  private int bench(Plan plan, BenchmarkOptions requested)
      throws IOException, InterruptedException {
    var environment =
        switch (plan.subject()) {
          case SERVERS -> System.getenv();
          case CLIENT, LIMITS -> NO_CREDENTIALS;
        };
    var sides = Sides.of(requested, environment);
    var scale = ScaleOptions.of(requested);
    var words = String.join(" ", spec.commandLine().getParseResult().originalArgs());
    try (var bench = new BenchmarkRun(plan, words, sides.first(), requested.written())) {
      if (scale.isPresent()) {
        bench.run(scale.get(), sides.first());
      } else {
        bench.run(sides);
      }
    }
    return 0;
  }

  private static int reportUsage(ParameterException wrong) {
    System.err.println("bench: " + message(wrong));
    return USAGE_ERROR;
  }

  private static String message(ParameterException wrong) {
    return switch (wrong) {
      case UnmatchedArgumentException unknown ->
          "what is " + unknown.getUnmatched().getFirst() + "? --help tells what there is";
      case MissingParameterException missing
          when missing.getMissing().getFirst() instanceof OptionSpec option ->
          option.longestName() + " wants a value";
      case OverwrittenOptionException twice
          when twice.getOverwritten() instanceof OptionSpec option ->
          option.longestName() + " is there twice";
      case ParameterException refused
          when refused.getArgSpec() instanceof OptionSpec option && refused.getValue() != null ->
          option.longestName() + " does not take " + refused.getValue();
      default -> String.valueOf(wrong.getMessage());
    };
  }

  private static int report(Exception failed) {
    switch (failed) {
      case IllegalArgumentException wrong -> {
        System.err.println("bench: " + wrong.getMessage());
        return USAGE_ERROR;
      }
      case IOException io -> System.err.println("bench: " + io.getMessage());
      default -> failed.printStackTrace();
    }
    return FAILED;
  }
}
