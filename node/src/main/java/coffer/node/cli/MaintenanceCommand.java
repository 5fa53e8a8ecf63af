package coffer.node.cli;

import coffer.node.cluster.check.Question;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer maintenance start}, {@code end} and {@code show}. */
@Command(
    name = "maintenance",
    customSynopsis = "coffer maintenance (start | end | show) [OPTIONS]",
    description = {
      "Keeps the data of a node that is away from being rebuilt on the other nodes.",
      "Maintenance ends by itself when its time is up."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class MaintenanceCommand implements Runnable {
  private static final Duration USUAL = Duration.ofHours(4);
  private static final Duration LONGEST = Duration.ofDays(7);

  @Parameters(arity = "0..1", hidden = true)
  private @Nullable String action;

  @Option(
      names = "--node",
      paramLabel = "ID",
      description = "start, end: id of the node, as coffer status shows it")
  private @Nullable String node;

  @Option(names = "--all", description = "start, end: applies to all nodes of the cluster")
  private boolean all;

  @Option(
      names = "--for",
      paramLabel = "AGE",
      description = "start: how long it lasts, at most 7d (default: 4h)")
  private @Nullable String length;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    var question = question();
    var report = LayoutCommand.ask(folder.settings().data(), question);
    System.out.print(
        report.maintenance().isEmpty()
            ? "no node is in maintenance\n"
            : LayoutText.maintenance(report));
    if ("start".equals(action)) {
      report.nodes().stream()
          .filter(one -> one.state().equals("out"))
          .forEach(
              one ->
                  System.out.println(
                      "coffer: " + one.name() + " is out already, and stays out until it is back"));
      if (node != null) {
        tellWhetherToStop(node);
      }
    }
  }

  Question.OfLayouts question() {
    if (action == null || !List.of("start", "end", "show").contains(action)) {
      throw new StartException("coffer maintenance needs start, end or show");
    }
    if (length != null && !action.equals("start")) {
      throw new StartException("--for is an option of coffer maintenance start");
    }
    if (action.equals("show")) {
      if (all || node != null) {
        throw new StartException(
            "--node and --all are options of coffer maintenance start and end");
      }
      return new Question.ShowLayout();
    }
    if (all == (node != null)) {
      throw new StartException("coffer maintenance " + action + " needs either --node ID or --all");
    }
    var duration = length == null ? USUAL : Quantities.age("--for", length);
    if (duration.compareTo(LONGEST) > 0) {
      throw new StartException("--for is at most 7d; start maintenance again to extend it");
    }
    return new Question.Maintenance(node, action.equals("start") ? duration.toSeconds() : 0);
  }

  /** Maintenance itself stops nothing, and scripts rely on its exit code, so this only warns. */
  private void tellWhetherToStop(String name) {
    var objections = new StopCheck(LayoutCommand.status(folder.settings().data()), true).node(name);
    System.out.println(
        objections.isEmpty()
            ? "coffer: ok to stop node " + name
            : "coffer: warning: " + OkToStopCommand.refusal("node " + name, objections));
  }
}
