package coffer.node.cli;

import coffer.node.cli.option.LocalOnly;
import coffer.node.config.NearestName;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.stage.Reason;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TraceLevel;
import picocli.CommandLine.UnmatchedArgumentException;

/** Commands with their verbs: finds the verb in a command line, parses it, and words refusals. */
final class CommandTree {
  private static final List<String> REMOTE =
      List.of("--url", "--store-url", "--profile", "--ca-bundle", "--node");

  private final CommandLine root;

  /**
   * A command line, split.
   *
   * @param command the innermost that it names
   * @param arguments all other words, in their order
   */
  record Call(CommandLine command, List<String> arguments) {}

  CommandTree(Object coffer, List<Object> commands) {
    CommandLine.tracer().setLevel(TraceLevel.OFF);
    root = new CommandLine(coffer);
    commands.forEach(root::addSubcommand);
    root.setOverwrittenOptionsAllowed(true)
        .setExpandAtFiles(false)
        .setAllowSubcommandsAsOptionParameters(true)
        .registerConverter(Path.class, UserPath::of);
  }

  CommandLine root() {
    return root;
  }

  /** Returns a command and all below it, each before its verbs. */
  static Stream<CommandLine> walk(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().distinct().flatMap(CommandTree::walk));
  }

  /** Finds the command and its verb. Options may stand before the verb too. */
  Call find(List<String> words) {
    var command = root;
    var arguments = new ArrayList<>(words);
    for (int at = 0; at < arguments.size(); ) {
      var word = arguments.get(at);
      var verb = command.getSubcommands().get(word);
      if (verb != null) {
        command = verb;
        arguments.remove(at);
      } else if (word.startsWith("-")) {
        at += options(command, word).anyMatch(option -> option.arity().min() > 0) ? 2 : 1;
      } else {
        break;
      }
    }
    return new Call(command, List.copyOf(arguments));
  }

  private static Stream<OptionSpec> options(CommandLine command, String name) {
    return walk(command)
        .flatMap(each -> Stream.ofNullable(each.getCommandSpec().optionsMap().get(name)));
  }

  /**
   * Gives the arguments to the command.
   *
   * @throws StartException for a missing verb or invalid arguments
   */
  static void parse(Call call) {
    var command = call.command();
    if (!(command.getCommand() instanceof Runnable)) {
      throw new StartException(needsVerb(command));
    }
    var spec = command.getCommandSpec();
    var words =
        Stream.concat(
            Stream.of(spec.qualifiedName().split(" ")).skip(1), call.arguments().stream());
    try {
      spec.root().commandLine().parseArgs(words.toArray(String[]::new));
    } catch (ParameterException wrong) {
      throw new StartException(message(wrong));
    }
  }

  /** Returns why a command runs only where the files are, if it does. */
  static Optional<String> localReason(CommandSpec command) {
    return Stream.iterate(command, Objects::nonNull, CommandSpec::parent)
        .flatMap(
            each -> Stream.ofNullable(each.userObject().getClass().getAnnotation(LocalOnly.class)))
        .map(LocalOnly::value)
        .findFirst();
  }

  private static String needsVerb(CommandLine command) {
    var verbs = String.join(", ", command.getSubcommands().keySet());
    return command.getCommandSpec().qualifiedName()
        + " needs "
        + verbs.replaceFirst(", (?=[^,]*$)", " or ");
  }

  private static String message(ParameterException wrong) {
    var command = wrong.getCommandLine();
    // An option that is not taken explains more than the argument that it has displaced.
    if (!command.getUnmatchedArguments().isEmpty()) {
      return unmatched(command, name(command.getUnmatchedArguments().getFirst()));
    }
    return switch (wrong) {
      case UnmatchedArgumentException unknown ->
          unmatched(command, name(unknown.getUnmatched().getFirst()));
      case MissingParameterException missing ->
          missing.getMissing().getFirst() instanceof OptionSpec option
              ? option.longestName() + " needs a value"
              : "%s needs %s"
                  .formatted(
                      command.getCommandSpec().qualifiedName(),
                      missing.getMissing().getFirst().paramLabel());
      default -> Reason.of(wrong);
    };
  }

  private static String unmatched(CommandLine command, String word) {
    var spec = command.getCommandSpec();
    if (!word.startsWith("-")) {
      return command.getSubcommands().isEmpty()
          ? spec.qualifiedName() + " does not take " + word + ": try --help"
          : needsVerb(command) + ", not " + word;
    }
    var local = localReason(spec);
    if (local.isPresent() && REMOTE.contains(word)) {
      return "%s does not take %s: it runs only on the machine that has the files, because %s"
          .formatted(spec.qualifiedName(), word, local.get());
    }
    var parent = command.getParent();
    var family = parent.getParent() == null ? command : parent;
    if (options(family, word).anyMatch(option -> !option.hidden())) {
      return spec.qualifiedName() + " does not take " + word;
    }
    var known =
        spec.options().stream()
            .filter(option -> !option.hidden())
            .flatMap(option -> Stream.of(option.names()))
            .toList();
    return "unknown option "
        + word
        + NearestName.of(word, known)
            .map(near -> ": did you mean " + near + "?")
            .orElse(": try --help");
  }

  /** Returns an option without its value, which may be a secret. */
  private static String name(String word) {
    int equals = word.indexOf('=');
    return word.startsWith("--") && equals > 0 ? word.substring(0, equals) : word;
  }
}
