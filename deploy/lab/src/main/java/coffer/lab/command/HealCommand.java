package coffer.lab.command;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code coffer lab heal}. */
@Command(
    name = "heal",
    description = "Ends all faults and waits until all nodes are ready, or ends one fault.")
final class HealCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "NUMBER",
      description = "ends only this fault, and does not wait; coffer lab status shows the numbers")
  private Optional<Integer> number = Optional.empty();

  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException {
    System.out.print(folder.control().ask(number.map(one -> "end " + one).orElse("heal")));
    return 0;
  }
}
