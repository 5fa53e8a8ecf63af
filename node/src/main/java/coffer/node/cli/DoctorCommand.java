package coffer.node.cli;

import coffer.node.cli.doctor.Doctor;
import coffer.node.cli.doctor.Finding.Level;
import coffer.node.cli.option.StoreOptions;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer doctor}. */
@Command(
    name = "doctor",
    description = {
      "Checks this machine, a data folder and its store, and reports problems and how to fix them.",
      "With --url, --profile or --node, it checks only the health of the store."
    })
final class DoctorCommand implements Runnable {
  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    // The data folder need not exist yet, so the AWS variables alone never mean another machine.
    var findings =
        store.isOfFolder()
            ? Doctor.examine(store.folderOptions().configured())
            : Doctor.examine(store.status());
    store.print(
        Map.of("findings", findings),
        () -> findings.stream().map(one -> one + "\n").collect(Collectors.joining()));
    long problems = findings.stream().filter(one -> one.level() == Level.PROBLEM).count();
    if (problems > 0) {
      throw new StartException(Count.of(problems, "problem") + " found");
    }
  }
}
