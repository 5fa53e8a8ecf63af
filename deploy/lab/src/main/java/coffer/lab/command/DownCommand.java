package coffer.lab.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer lab down}. */
@Command(
    name = "down",
    description = "Stops the lab and deletes its data. Also cleans up after a lab that was killed.")
final class DownCommand implements Callable<Integer> {
  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException, InterruptedException {
    System.out.println(folder.clear() ? "lab: stopped, and its data deleted" : "lab: not running");
    return 0;
  }
}
