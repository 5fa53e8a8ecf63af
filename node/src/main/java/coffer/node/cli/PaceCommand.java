package coffer.node.cli;

import coffer.node.admin.storage.PaceRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.status.ActivityText;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.runtime.clock.DurationText;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Rates;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer pace}. */
@Command(
    name = "pace",
    description =
        "Shows the rates of repair and scrub, and changes their limits until the next restart.")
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

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    if (all && store.node().isPresent()) {
      throw new StartException("give either --node or --all");
    }
    var answer = ask(limits());
    var nodes = answer.nodes();
    store.print(answer, () -> nodes.stream().map(PaceCommand::text).collect(Collectors.joining()));
    if (!store.json()
        && nodes.stream().map(NodePace::pace).anyMatch(pace -> pace != null && pace.changed())) {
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

  private PaceRoutes.Limits limits() {
    var limits =
        new PaceRoutes.Limits(
            rate("--repair-floor", repairFloor),
            rate("--repair-cap", repairCap),
            rate("--scrub-floor", scrubFloor),
            rate("--scrub-cap", scrubCap),
            scrubPeriod == null ? null : Quantities.age("--scrub-period", scrubPeriod).toSeconds(),
            reset,
            all);
    try {
      limits.check();
    } catch (IllegalArgumentException invalid) {
      throw new StartException(
          String.valueOf(invalid.getMessage()).replaceAll("(repair|scrub)\\.", "--$1-"));
    }
    return limits;
  }

  private static @Nullable Long rate(String option, @Nullable String text) {
    return text == null ? null : Quantities.rate(option, text);
  }

  private NodePace.All ask(PaceRoutes.Limits limits) {
    try (var admin = store.admin()) {
      if (limits.equals(PaceRoutes.Limits.unchanged(all))) {
        return admin.call(PaceRoutes.SHOW, new PaceRoutes.Nodes(all));
      }
      if (!all) {
        OneNode.require(store, admin);
      }
      return admin.call(PaceRoutes.SET, limits);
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
