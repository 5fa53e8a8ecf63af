package coffer.lab.command;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer lab clock}. */
@Command(name = "clock", description = "Prints the lab's time, or moves it forward.")
final class ClockCommand implements Callable<Integer> {
  @Option(
      names = "--advance",
      paramLabel = "TIME",
      description = "moves it by a time such as 15m, 31d or 1y, and waits for what becomes due")
  private Optional<String> advance = Optional.empty();

  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException {
    System.out.print(folder.control().ask(advance.map(time -> "advance " + time).orElse("clock")));
    return 0;
  }
}
