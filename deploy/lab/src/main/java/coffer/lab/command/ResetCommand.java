package coffer.lab.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer lab reset}. */
@Command(
    name = "reset",
    description = {
      "Ends all faults, deletes all that was stored, and sets the clock back to the real time.",
      "What the configuration declares is created again."
    })
final class ResetCommand implements Callable<Integer> {
  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException {
    System.out.print(folder.control().ask("reset"));
    return 0;
  }
}
