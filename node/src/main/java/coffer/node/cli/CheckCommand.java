package coffer.node.cli;

import coffer.admin.AdminException;
import coffer.node.admin.storage.CheckRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.check.CheckEvent;
import coffer.node.cluster.check.CheckReport;
import coffer.node.cluster.check.Question;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer check}. */
@Command(
    name = "check",
    description = "Lists the objects that cannot be read, and exits with 1 if there are any.")
final class CheckCommand implements Runnable {
  @Option(names = "--bucket", paramLabel = "NAME", description = "checks this bucket only")
  private @Nullable String bucket;

  @Option(
      names = "--deep",
      description = "reads every copy of all data, instead of relying on the nodes' records")
  private boolean deep;

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    // Keys are UTF-8, whatever the locale.
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    var question = new Question.Check(bucket, deep);
    var report = new CheckReport(question, store.json(), out, System.err, System::nanoTime);
    var begun = new AtomicBoolean();
    try (var admin = store.admin()) {
      admin.follow(
          CheckRoutes.CHECK,
          new CheckRoutes.Extent(bucket, deep),
          event -> {
            begun.set(true);
            report.accept(event);
          });
    } catch (AdminException failed) {
      if (!begun.get()) {
        throw new StartException("nothing was checked: " + Reason.of(failed));
      }
      report.accept(new CheckEvent.Gap(Reason.of(failed)));
    }
    var failure = report.finish();
    if (failure.isPresent()) {
      throw new StartException(failure.get());
    }
  }
}
