package coffer.lab.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer lab status}. */
@Command(name = "status", description = "Shows endpoints, credentials and active faults.")
final class StatusCommand implements Callable<Integer> {
  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException {
    System.out.print(folder.control().ask("status"));
    return 0;
  }
}
