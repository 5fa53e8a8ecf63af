package coffer.node.cli;

import coffer.node.cli.doctor.Doctor;
import coffer.node.cli.doctor.Finding;
import coffer.node.cli.doctor.Finding.Level;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer doctor}. */
@Command(
    name = "doctor",
    description =
        "Checks this machine, a data folder and its store, and reports problems and how to fix"
            + " them.",
    sortOptions = false,
    usageHelpWidth = 100)
final class DoctorCommand implements Runnable {
  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    var findings = Doctor.examine(folder.configured());
    findings.stream().map(Finding::toString).forEach(System.out::println);
    long problems = findings.stream().filter(one -> one.level() == Level.PROBLEM).count();
    if (problems > 0) {
      throw new StartException(Count.of(problems, "problem") + " found");
    }
  }
}
