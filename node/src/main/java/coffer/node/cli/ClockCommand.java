package coffer.node.cli;

import coffer.node.admin.storage.ClockRoutes;
import coffer.node.cli.option.StoreOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer clock confirm}. */
@Command(
    name = "clock",
    description = "Confirms that the clock of a running node is correct, so that expiry resumes.",
    subcommands = ClockCommand.Confirm.class)
final class ClockCommand {
  @Command(
      name = "confirm",
      description = {
        "Confirms that the clock of a running node is correct, so that expiry resumes.",
        "From another machine, it is refused if the two clocks differ by more than 15 minutes."
      })
  static final class Confirm implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var admin = store.admin()) {
        boolean sameClock = store.isLocal() && store.node().isEmpty();
        var asked = new ClockRoutes.Confirm(sameClock ? null : System.currentTimeMillis());
        store.confirm(admin.call(ClockRoutes.CONFIRM, asked), "clock confirmed; expiry resumes");
      }
    }
  }
}
