package coffer.node.cli;

import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.layout.LayoutRequest.Change;
import coffer.node.cluster.layout.LayoutRequest.NewNode;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.planner.Coding;
import coffer.node.runtime.Count;
import coffer.stage.Reason;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs of {@code coffer layout}. */
@Command(
    name = "layout",
    description = "Shows, previews or changes how data is spread over nodes, and its erasure code.",
    subcommands = {LayoutCommand.Show.class, LayoutCommand.Plan.class, LayoutCommand.Apply.class})
final class LayoutCommand {
  private static final String CODE =
      "auto, off for copies only, or data and parity shards such as 4+2 (default: as it is)";

  /** The JSON of {@code show}. */
  record Shown(@JsonUnwrapped LayoutReport report, CanFail canFail) {}

  @Command(name = "show", description = "Shows the code, the capacity and each node's share.")
  static final class Show implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var admin = store.admin()) {
        var report = admin.call(LayoutRoutes.SHOW);
        var status = store.status();
        store.print(new Shown(report, status.canFail()), () -> LayoutText.show(report, status));
      }
    }
  }

  @Command(
      name = "plan",
      description = "Previews another code, or fewer or more nodes. It changes nothing.")
  static final class Plan implements Runnable {
    @Option(names = "--code", paramLabel = "CODE", description = CODE)
    private @Nullable String code;

    @Option(
        names = "--without",
        paramLabel = "ID",
        description = "as if this node were decommissioned; can be repeated")
    private List<String> without = new ArrayList<>();

    @Option(
        names = "--add-node",
        paramLabel = "ZONE:SIZE[:N]",
        description =
            "as if a node with this capacity on N drives had joined, for example"
                + " zone1-az1:48TB:6; can be repeated")
    private List<String> added = new ArrayList<>();

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var plan = plan();
      try (var admin = store.admin()) {
        var report = admin.call(LayoutRoutes.PLAN, plan);
        store.print(report, () -> LayoutText.change(report, false));
      }
    }

    LayoutRoutes.Plan plan() {
      requireCode(code);
      if (added.size() > Change.ADDED_MAX) {
        throw new StartException("a plan can add at most " + Count.of(Change.ADDED_MAX, "node"));
      }
      return new LayoutRoutes.Plan(code, without, added.stream().map(LayoutCommand::node).toList());
    }
  }

  @Command(
      name = "apply",
      description = {
        "Stores a new layout. Data then moves in the background.",
        "The layout follows by itself when a node joins or is decommissioned."
      })
  static final class Apply implements Runnable {
    @Option(names = "--code", paramLabel = "CODE", description = CODE)
    private @Nullable String code;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      requireCode(code);
      try (var admin = store.admin()) {
        var report = admin.call(LayoutRoutes.APPLY, new LayoutRoutes.Apply(code));
        store.print(report, () -> LayoutText.change(report, true));
      }
    }
  }

  private static void requireCode(@Nullable String code) {
    if (code != null) {
      try {
        Coding.parse(code);
      } catch (IllegalArgumentException invalid) {
        throw new StartException("--code " + code + ": " + Reason.of(invalid));
      }
    }
  }

  private static NewNode node(String text) {
    var parts = text.split(":", -1);
    if (parts.length < 2 || parts.length > 3 || !parts[0].matches(NewNode.ZONE)) {
      throw new StartException(
          "--add-node needs ZONE:SIZE or ZONE:SIZE:DRIVES, for example zone1-az1:48TB:6, not "
              + text);
    }
    int drives =
        parts.length == 2 ? 1 : parts[2].matches("[0-9]{1,4}") ? Integer.parseInt(parts[2]) : 0;
    if (drives < 1 || drives > NewNode.DRIVES_MAX) {
      throw new StartException(
          "--add-node needs 1 to " + Count.of(NewNode.DRIVES_MAX, "drive") + ", not " + parts[2]);
    }
    var node = new NewNode(parts[0], Quantities.bytes("--add-node", parts[1]), drives);
    if (!node.isValid()) {
      throw new StartException("--add-node needs a size of at most 4096TiB, not " + parts[1]);
    }
    return node;
  }
}
