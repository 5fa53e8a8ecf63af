package coffer.node.cli;

import coffer.node.cli.option.SharedOptions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of a command or verb, in the same form for all. */
final class Usage {
  private static final int WIDTH = 100;
  private static final String SHARED = "Options of all commands for a running store";

  private Usage() {}

  /**
   * Returns what {@code --help} prints.
   *
   * @param brief whether the options that all commands share are only named
   */
  static String of(CommandLine command, boolean brief) {
    var spec = command.getCommandSpec();
    spec.addOption(
        OptionSpec.builder("-h", "--help").usageHelp(true).description("prints this help").build());
    var usage = spec.usageMessage().width(WIDTH).sortOptions(false).abbreviateSynopsis(true);
    if (command.getParent() == null) {
      usage.commandListHeading("");
      command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Usage::byTask);
    } else {
      usage.commandListHeading("%nCommands:%n");
    }
    if (usage.customSynopsis().length == 0 && !spec.subcommands().isEmpty()) {
      usage.customSynopsis(spec.qualifiedName() + " COMMAND [OPTIONS]");
    }
    var shared =
        spec.mixins().values().stream()
            .filter(mixin -> mixin.userObject() instanceof SharedOptions)
            .flatMap(mixin -> mixin.options().stream())
            .filter(option -> !option.hidden())
            .sorted(Comparator.comparing(option -> !option.longestName().equals("--store-url")))
            .toList();
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> options(help, shared, brief));
    return command.getUsageMessage()
        + CommandTree.localReason(spec)
            .map(reason -> "\nRuns only on the machine that has the files: " + reason + ".\n")
            .orElse("");
  }

  /** Lists all commands in one table, so that the columns of all groups are aligned. */
  private static String byTask(Help help) {
    var table = help.commandList();
    for (var group : CommandGroup.ALL) {
      var firstRow = "(?m)^(?=  " + group.commands().getFirst() + " )";
      table = table.replaceFirst(firstRow, "\n" + group.heading() + ":\n");
    }
    return table;
  }

  private static String options(Help help, List<OptionSpec> shared, boolean brief) {
    var own =
        help.commandSpec().options().stream()
            .filter(option -> !option.hidden() && !shared.contains(option))
            .toList();
    var text = help.optionListExcludingGroups(own);
    if (shared.isEmpty()) {
      return text;
    }
    return brief
        ? text
            + shared.stream()
                .map(option -> option.names()[0])
                .collect(Collectors.joining(" ", "Shared options: ", "\n"))
        : text + "\n" + SHARED + ":\n" + help.optionListExcludingGroups(shared);
  }
}
