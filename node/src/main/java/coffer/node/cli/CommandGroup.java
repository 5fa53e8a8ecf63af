package coffer.node.cli;

import java.util.List;

/** The commands for one kind of task, which {@code coffer --help} lists under a heading. */
record CommandGroup(String heading, List<String> commands) {
  static final List<CommandGroup> ALL =
      List.of(
          of("Run a store", "serve init token"),
          of("Watch it", "status doctor check trace audit"),
          of(
              "Change drives and nodes",
              "drive layout index ok-to-stop maintenance decommission pace"),
          of("Back up and recover", "backup restore resume recover history quarantine clock"),
          of("Manage tenants and sign-on", "account quota job session login"),
          of(
              "Replace keys and credentials",
              "key-dependents retire-key rekey root-key root-credentials authority"),
          of("Move data in and out", "import target replication"),
          of("Test on one machine", "cluster lab"),
          of("Other commands", "completion version"));

  private static CommandGroup of(String heading, String commands) {
    return new CommandGroup(heading, List.of(commands.split(" ")));
  }

  /** The names of all commands, in the order of the help. */
  static List<String> names() {
    return ALL.stream().flatMap(group -> group.commands().stream()).toList();
  }
}
