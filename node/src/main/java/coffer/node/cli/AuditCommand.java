package coffer.node.cli;

import coffer.node.cli.option.FolderOptions;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.node.start.AuditFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer audit verify}. */
@LocalOnly("it reads the log with the root key")
@Command(
    name = "audit",
    description = "Verifies the audit log of a node.",
    subcommands = AuditCommand.Verify.class)
final class AuditCommand {
  @Command(
      name = "verify",
      description =
          "Checks the audit log of a node for changed, deleted, added and reordered records.")
  static final class Verify implements Runnable {
    @Mixin private FolderOptions folder = new FolderOptions();

    @Override
    public void run() {
      var report = AuditFolder.verify(folder.settingsWithKey());
      if (report.unchained() > 0) {
        System.out.println(
            Count.of(report.unchained(), "record") + " of an earlier release cannot be verified");
      }
      report.notes().forEach(System.out::println);
      report.findings().forEach(System.out::println);
      if (!report.findings().isEmpty()) {
        throw new StartException("the audit log failed verification");
      }
      System.out.println("coffer: " + Count.of(report.records(), "audit record") + " verified");
    }
  }
}
