package coffer.node.cli;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command {@code coffer completion}, whose scripts are made from the parser's own model. */
@Command(
    name = "completion",
    description = "Prints the script with which a shell completes commands and options.",
    subcommands = {CompletionCommand.Bash.class, CompletionCommand.Zsh.class})
final class CompletionCommand {
  @Command(
      name = "bash",
      description = {"Prints the script for bash.", "To load it: source <(coffer completion bash)"})
  static final class Bash implements Runnable {
    @Override
    public void run() {
      System.out.print(AutoComplete.bash("coffer", CofferCommand.all().root()));
    }
  }

  /** Picocli's script needs zsh's emulation of bash, and cannot be loaded from {@code fpath}. */
  @Command(
      name = "zsh",
      description = {
        "Prints the script for zsh.",
        "To load it, after compinit: source <(coffer completion zsh)"
      })
  static final class Zsh implements Runnable {
    @Override
    public void run() {
      System.out.println("#compdef coffer\n");
      CommandTree.walk(CofferCommand.all().root()).map(Zsh::function).forEach(System.out::println);
      System.out.println(
          "if [[ $funcstack[1] == _coffer ]]; then _coffer \"$@\"; else compdef _coffer coffer;"
              + " fi");
    }

    private static String function(CommandLine command) {
      var spec = command.getCommandSpec();
      var verbs = command.getSubcommands().values();
      var arguments =
          Stream.of(
                  spec.options().stream().filter(one -> !one.hidden()).flatMap(Zsh::option),
                  Stream.of("--help[prints the help]"),
                  verbs.isEmpty()
                      ? spec.positionalParameters().stream().map(Zsh::value)
                      : Stream.of("1: :->verb", "*:: :->rest"))
              .flatMap(part -> part)
              .map(Zsh::quoted)
              .collect(Collectors.joining(" \\\n    "));
      if (verbs.isEmpty()) {
        return "%s() {\n  _arguments \\\n    %s\n}\n".formatted(name(command), arguments);
      }
      return """
      %1$s() {
        local curcontext=$curcontext state state_descr line
        local -A opt_args
        local -a verbs=(
          %3$s
        )
        _arguments -C \\
          %2$s && return
        case $state in
          verb) _describe command verbs ;;
          rest) (($+functions[%1$s_$line[1]])) && %1$s_$line[1] ;;
        esac
      }
      """
          .formatted(
              name(command),
              arguments,
              verbs.stream().map(Zsh::verb).collect(Collectors.joining("\n    ")));
    }

    private static String name(CommandLine command) {
      return "_" + command.getCommandSpec().qualifiedName("_");
    }

    private static String verb(CommandLine verb) {
      var description = List.of(verb.getCommandSpec().usageMessage().description());
      return quoted(verb.getCommandName() + ":" + description.stream().findFirst().orElse(""));
    }

    private static Stream<String> option(OptionSpec option) {
      var description = "[" + escaped(String.join(" ", option.description())) + "]";
      var rest = option.arity().max() == 0 ? description : "=" + description + value(option);
      return Stream.of(option.names())
          .map(name -> (option.isMultiValue() ? "*" : "") + name + rest);
    }

    private static String value(ArgSpec argument) {
      var choices = argument.completionCandidates();
      var action =
          switch (argument.paramLabel()) {
            case "DIR", "DRIVE", "PLACE" -> "_files -/";
            case "FILE" -> "_files";
            // A parameter without choices must not keep an option from being completed.
            default ->
                choices == null
                    ? "_guard \"^-*\" " + escaped(argument.paramLabel())
                    : "(" + String.join(" ", choices) + ")";
          };
      return ":" + escaped(argument.paramLabel()) + ":" + action;
    }

    private static String escaped(String text) {
      return text.replaceAll("[\\[\\]:\\\\]", "\\\\$0");
    }

    private static String quoted(String text) {
      return "'" + text.replace("'", "'\\''") + "'";
    }
  }
}
