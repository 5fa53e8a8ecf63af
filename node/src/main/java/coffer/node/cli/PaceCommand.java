package coffer.node.cli;

import coffer.node.admin.ServingNode;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.status.ActivityText;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.runtime.clock.DurationText;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Rates;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer pace}. */
@Command(
    name = "pace",
    description =
        "Shows the rates of repair and scrub, and changes their limits until the next restart.",
    sortOptions = false,
    usageHelpWidth = 100)
final class PaceCommand implements Runnable {
  @Option(
      names = "--repair-floor",
      paramLabel = "SIZE",
      description =
          "minimum repair rate in bytes per second, regardless of client latency, for example"
              + " 64MiB")
  private @Nullable String repairFloor;

  @Option(
      names = "--repair-cap",
      paramLabel = "SIZE",
      description = "maximum repair rate in bytes per second")
  private @Nullable String repairCap;

  @Option(
      names = "--scrub-floor",
      paramLabel = "SIZE",
      description = "minimum scrub rate in bytes per second")
  private @Nullable String scrubFloor;

  @Option(
      names = "--scrub-cap",
      paramLabel = "SIZE",
      description = "maximum scrub rate in bytes per second")
  private @Nullable String scrubCap;

  @Option(
      names = "--scrub-period",
      paramLabel = "AGE",
      description = "target duration of one full scrub, for example 30d")
  private @Nullable String scrubPeriod;

  @Option(names = "--reset", description = "restores the limits that the node started with")
  private boolean reset;

  @Option(names = "--all", description = "applies to all nodes of the cluster")
  private boolean all;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Override
  public void run() {
    var nodes = ask(question());
    nodes.forEach(node -> System.out.print(text(node)));
    if (nodes.stream().map(NodePace::pace).anyMatch(pace -> pace != null && pace.changed())) {
      System.out.println(
          "coffer: a restart undoes changed limits; to keep them, put them into the configuration"
              + " file");
    }
    var failed =
        nodes.stream()
            .filter(node -> node.pace() == null)
            .map(NodePace::node)
            .collect(Collectors.joining(", "));
    if (!failed.isEmpty()) {
      throw new StartException("the limits are unknown on " + failed);
    }
  }

  private Question.Pace question() {
    var question =
        new Question.Pace(
            rate("--repair-floor", repairFloor),
            rate("--repair-cap", repairCap),
            rate("--scrub-floor", scrubFloor),
            rate("--scrub-cap", scrubCap),
            scrubPeriod == null ? null : Quantities.age("--scrub-period", scrubPeriod).toSeconds(),
            reset,
            all);
    try {
      // What fits the defaults fits any limits, so no node changes unless all can.
      var unused = question.applyTo(PaceLimits.USUAL, PaceLimits.USUAL);
    } catch (IllegalArgumentException invalid) {
      throw new StartException(
          String.valueOf(invalid.getMessage()).replaceAll("(repair|scrub)\\.", "--$1-"));
    }
    return question;
  }

  private static @Nullable Long rate(String option, @Nullable String text) {
    return text == null ? null : Quantities.bytes(option, text.replaceFirst("/s$", ""));
  }

  private List<NodePace> ask(Question.Pace question) {
    var data = folder.settings().data();
    try (var node =
        ServingNode.of(data)
            .orElseThrow(
                () ->
                    new StartException(
                        "no node is running in "
                            + data
                            + ", or this user may not access that folder"))) {
      return node.pace(question).nodes();
    } catch (IOException failed) {
      throw new StartException(
          "no answer from the node in " + data + ": it is stopping, or runs an earlier release");
    }
  }

  private static String text(NodePace node) {
    var pace = node.pace();
    if (pace == null) {
      return "node %s: %s\n".formatted(node.node(), node.failure());
    }
    return "node %s%s\n  repair  %s\n  scrub   %s, period %s\n"
        .formatted(
            node.node(),
            pace.changed() ? " (changed)" : "",
            text(pace.repair(), pace.repairSpeed()),
            text(pace.scrub(), pace.scrubSpeed()),
            DurationText.text(pace.scrubPeriodSeconds() * 1000));
  }

  private static String text(Rates range, Pacing.Speed speed) {
    return "now %s, allowed %s, floor %s, cap %s"
        .formatted(
            ActivityText.rate(speed.actual()),
            ActivityText.rate(speed.allowed()),
            ActivityText.rate(range.floor()),
            ActivityText.rate(range.cap()));
  }
}
