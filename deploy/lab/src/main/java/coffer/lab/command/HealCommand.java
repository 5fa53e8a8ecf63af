package coffer.lab.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer lab heal}. */
@Command(name = "heal", description = "Ends all faults and waits until all nodes are ready.")
final class HealCommand implements Callable<Integer> {
  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException {
    System.out.print(folder.control().ask("heal"));
    return 0;
  }
}
