package coffer.node.cli;

import coffer.node.admin.ServingNode;
import coffer.node.cluster.check.CheckEvent;
import coffer.node.cluster.check.CheckReport;
import coffer.node.cluster.check.Question;
import coffer.node.config.StartException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer check}. */
@Command(
    name = "check",
    description = "Lists the objects that cannot be read, and exits with 1 if there are any.",
    sortOptions = false,
    usageHelpWidth = 100)
final class CheckCommand implements Runnable {
  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(names = "--bucket", paramLabel = "NAME", description = "checks this bucket only")
  private @Nullable String bucket;

  @Option(
      names = "--deep",
      description = "reads every copy of all data, instead of relying on the nodes' records")
  private boolean deep;

  @Option(names = "--json", description = "prints JSON")
  private boolean json;

  @Override
  public void run() {
    var data = folder.settings().data();
    var question = new Question.Check(bucket, deep);
    // Keys are UTF-8, whatever the locale.
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    var report = new CheckReport(question, json, out, System.err, System::nanoTime);
    try (var node = ServingNode.of(data).orElseThrow(() -> notServed(data))) {
      node.check(question, report);
    } catch (IOException gone) {
      report.accept(
          new CheckEvent.Gap("the node in " + data + " has stopped, or runs an earlier release"));
    }
    var failure = report.finish();
    if (failure.isPresent()) {
      throw new StartException(failure.get());
    }
  }

  private static StartException notServed(Path data) {
    return new StartException(
        "no node serves "
            + data
            + ", so nothing was checked: start it, or pass the folder of a running node with"
            + " --data, and run this as the node's user");
  }
}
