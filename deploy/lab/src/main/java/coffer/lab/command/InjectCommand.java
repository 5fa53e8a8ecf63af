package coffer.lab.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code coffer lab inject}. */
@Command(
    name = "inject",
    description = {
      "Injects a fault, for example: coffer lab inject zone-down zone1-az1 for 30s",
      "Without a duration, it lasts until coffer lab heal. For a list, run coffer lab faults."
    })
final class InjectCommand implements Callable<Integer> {
  @Parameters(arity = "1..*", paramLabel = "FAULT", description = "the fault and its parameters")
  private List<String> words = new ArrayList<>();

  @Mixin private LabFolder folder = new LabFolder();

  @Override
  public Integer call() throws IOException {
    System.out.print("injected: " + folder.control().ask("inject " + String.join(" ", words)));
    return 0;
  }
}
