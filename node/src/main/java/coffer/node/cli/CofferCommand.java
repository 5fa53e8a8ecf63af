package coffer.node.cli;

import coffer.node.cli.login.LoginCommand;
import coffer.node.cli.targets.ReplicationCommand;
import coffer.node.cli.targets.TargetCommand;
import coffer.node.config.DataOption;
import coffer.node.config.NearestName;
import coffer.node.config.StartException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** The command {@code coffer} and its subcommands. */
@Command(
    name = "coffer",
    description = {
      "An S3-compatible object store that encrypts all objects at rest.",
      "Manage buckets, objects, users and KMS keys with the AWS CLI, an SDK or the console."
    },
    customSynopsis = "coffer COMMAND [OPTIONS]",
    footerHeading = "%nEnvironment:%n",
    footer = {
      "  COFFER_ROOT_ACCESS_KEY_ID, COFFER_ROOT_SECRET_ACCESS_KEY",
      "                       credentials of the root user (default: generated at the first start)",
      "  COFFER_ROOT_PASSPHRASE",
      "                       passphrase that protects the root key (default: a key file)",
      "  COFFER_ROOT_PASSPHRASE_FILE, COFFER_ROOT_SECRET_ACCESS_KEY_FILE",
      "                       files with these secrets, such as systemd's credentials",
      "  COFFER_SEAL_PIN, COFFER_SEAL_TOKEN",
      "                       PIN or token for the setting root-key-seal, if it is not in a file",
      "  COFFER_REGION        the region (default: us-east-1)",
      "  COFFER_DRIVES        folders of further drives, like --drive, separated by colons",
      "  COFFER_HOST_FOLDER   folder for the root key and the root credentials, like --host-folder",
      "  COFFER_ROOT_KEY_SAVED",
      "                       true tells coffer backup that you keep a copy of the root key",
      "  COFFER_BUCKETS       buckets to create at the start, separated by commas",
      "  COFFER_SINGLE_NODE_ZONES",
      "                       true allows directory buckets in a zone that has one node of a"
          + " cluster",
      "  COFFER_SIMULATED_ZONES",
      "                       true counts nodes on one machine as if each had its own",
      "  COFFER_DRAIN_DELAY, COFFER_DRAIN_TIMEOUT",
      "                       how long a stopping node accepts, then finishes requests (0s, 10s)",
      "  COFFER_JOIN_TOKEN    same as --token, but not visible in the process list",
      "  COFFER_TARGET_SECRET the secret of a webhook or site, for coffer target",
      "  COFFER_LOG_LEVEL     ERROR, WARN, INFO or DEBUG (default: INFO)",
      "  COFFER_LOG_FORMAT    text, or json: one object per line (default: text)",
      "  COFFER_MEMORY        the node's memory budget (default: depends on the machine)",
      "  COFFER_JAVA_OPTS, COFFER_JAVA_HOME",
      "                       JVM options, and the path of JDK 25, for bin/coffer",
      "  COFFER_BUILD         never: bin/coffer runs the existing build even if sources have"
          + " changed",
      "",
      "coffer COMMAND --help lists its verbs or options; coffer --version prints the version.",
      "All settings: docs/reference/configuration.md"
    })
public final class CofferCommand {
  private CofferCommand() {}

  /**
   * Parses a command line.
   *
   * @throws StartException for an unknown command or invalid options
   */
  public static Runnable parse(List<String> words) {
    if (words.isEmpty()) {
      throw new StartException("no command given: try coffer --help");
    }
    if (isHelp(words.getFirst()) || words.getFirst().equals("help")) {
      return () -> System.out.print(usage(words.subList(1, words.size())));
    }
    var call = find(words);
    if (words.stream().anyMatch(CofferCommand::isHelp)) {
      return () -> System.out.print(Usage.of(call.command(), false));
    }
    DataOption.requireOnce(call.arguments());
    CommandTree.parse(call);
    return call.command().getCommand();
  }

  /** Finds the command and verb of a command line that is not empty. */
  static CommandTree.Call find(List<String> words) {
    var name = words.getFirst().equals("--version") ? "version" : words.getFirst();
    var command = command(name).orElseThrow(() -> unknown(name));
    return new CommandTree(new CofferCommand(), List.of(command))
        .find(Stream.concat(Stream.of(name), words.stream().skip(1)).toList());
  }

  private static boolean isHelp(String word) {
    return word.equals("--help") || word.equals("-h");
  }

  /**
   * Creates only the command that runs, so that a start does not load the options of the others.
   */
  private static Optional<Object> command(String name) {
    return switch (name) {
      case "serve" -> Optional.of(new ServeCommand());
      case "init" -> Optional.of(new InitCommand());
      case "token" -> Optional.of(new TokenCommand());
      case "status" -> Optional.of(new StatusCommand());
      case "trace" -> Optional.of(new TraceCommand());
      case "drive" -> Optional.of(new DriveCommand());
      case "check" -> Optional.of(new CheckCommand());
      case "layout" -> Optional.of(new LayoutCommand());
      case "index" -> Optional.of(new IndexCommand());
      case "ok-to-stop" -> Optional.of(new OkToStopCommand());
      case "maintenance" -> Optional.of(new MaintenanceCommand());
      case "decommission" -> Optional.of(new DecommissionCommand());
      case "recover" -> Optional.of(new RecoverCommand());
      case "history" -> Optional.of(new HistoryCommand());
      case "clock" -> Optional.of(new ClockCommand());
      case "job" -> Optional.of(new JobCommand());
      case "quarantine" -> Optional.of(new QuarantineCommand());
      case "pace" -> Optional.of(new PaceCommand());
      case "account" -> Optional.of(new AccountCommand());
      case "quota" -> Optional.of(new QuotaCommand());
      case "key-dependents" -> Optional.of(new KeyDependentsCommand());
      case "retire-key" -> Optional.of(new RetireKeyCommand());
      case "rekey" -> Optional.of(new RekeyCommand());
      case "session" -> Optional.of(new SessionCommand());
      case "target" -> Optional.of(new TargetCommand());
      case "replication" -> Optional.of(new ReplicationCommand());
      case "audit" -> Optional.of(new AuditCommand());
      case "doctor" -> Optional.of(new DoctorCommand());
      case "authority" -> Optional.of(new AuthorityCommand());
      case "root-credentials" -> Optional.of(new RootCredentialsCommand());
      case "login" -> Optional.of(new LoginCommand());
      case "root-key" -> Optional.of(new RootKeyCommand());
      case "backup" -> Optional.of(new BackupCommand());
      case "import" -> Optional.of(new ImportCommand());
      case "resume" -> Optional.of(new ResumeCommand());
      case "restore" -> Optional.of(new RestoreCommand());
      case "cluster" -> Optional.of(new ClusterCommand());
      case "lab" -> Optional.of(new LabCommand());
      case "completion" -> Optional.of(new CompletionCommand());
      case "version" -> Optional.of(new VersionCommand());
      default -> Optional.empty();
    };
  }

  private static StartException unknown(String name) {
    var hint =
        NearestName.of(name, CommandGroup.names())
            .map(near -> ": did you mean " + near + "?")
            .orElse(": try coffer --help");
    return new StartException("unknown command " + name + hint);
  }

  static CommandTree all() {
    return new CommandTree(
        new CofferCommand(),
        CommandGroup.names().stream().map(name -> command(name).orElseThrow()).toList());
  }

  /** Returns the help of a command or verb, or of {@code coffer} itself if there is none such. */
  static String usage(List<String> words) {
    return Usage.of(all().find(words).command(), false);
  }

  /**
   * Returns the help of {@code coffer}, and then of all commands and verbs, by the words after
   * {@code coffer}. Only that of {@code status} explains the shared options.
   */
  public static SequencedMap<String, String> manual() {
    var manual = new LinkedHashMap<String, String>();
    for (var command : CommandTree.walk(all().root()).toList()) {
      var name = command.getCommandSpec().qualifiedName().replaceFirst("^coffer ?", "");
      manual.put(name, Usage.of(command, !name.equals("status")));
    }
    return manual;
  }
}
