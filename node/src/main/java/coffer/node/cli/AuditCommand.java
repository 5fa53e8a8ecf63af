package coffer.node.cli;

import coffer.node.config.StartException;
import coffer.node.runtime.Count;
import coffer.node.start.AuditFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code coffer audit verify}. */
@Command(
    name = "audit",
    customSynopsis = "coffer audit verify [OPTIONS]",
    description =
        "Checks the audit log of a node for changed, deleted, added and reordered records.",
    sortOptions = false,
    usageHelpWidth = 100)
final class AuditCommand implements Runnable {
  @Parameters(arity = "0..1", hidden = true)
  private @Nullable String action;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    if (!"verify".equals(action)) {
      throw new StartException("coffer audit needs verify");
    }
    var report = AuditFolder.verify(folder.settings());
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
