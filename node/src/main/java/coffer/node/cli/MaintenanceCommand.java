package coffer.node.cli;

import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.cli.option.NodeNames;
import coffer.node.cli.option.StoreOptions;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.layout.LayoutRequest.Maintenance;
import coffer.node.cluster.status.StopCheck;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import java.io.PrintStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs of {@code coffer maintenance}. Its node may be down, so calls do not go there. */
@Command(
    name = "maintenance",
    description = "Keeps the data of a node that is away from being rebuilt on the other nodes.",
    subcommands = {
      MaintenanceCommand.Start.class,
      MaintenanceCommand.End.class,
      MaintenanceCommand.Show.class
    })
final class MaintenanceCommand {
  private static final String ALL = "applies to all nodes of the cluster";

  @Command(
      name = "start",
      description = {
        "Starts or extends maintenance for the node of --node, or for all.",
        "It ends by itself when its time is up."
      })
  static final class Start implements Runnable {
    @Option(names = "--all", description = ALL)
    private boolean all;

    @Option(
        names = "--for",
        paramLabel = "AGE",
        description = "how long it lasts, at most 7d (default: 4h)")
    private @Nullable String length;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var asked = request();
      try (var admin = store.adminOfAnyNode()) {
        var report = admin.call(LayoutRoutes.START_MAINTENANCE, asked);
        print(store, report);
        var notes = store.json() ? System.err : System.out;
        report.nodes().stream()
            .filter(one -> one.state().equals("out"))
            .forEach(
                one ->
                    notes.println(
                        "coffer: "
                            + one.name()
                            + " is out already, and stays out until it is back"));
        store.node().ifPresent(name -> tellWhetherToStop(name, notes));
      }
    }

    LayoutRoutes.Start request() {
      var node = subject("start", store, all);
      var duration = length == null ? Maintenance.USUAL : Quantities.age("--for", length);
      if (duration.compareTo(Maintenance.LONGEST) > 0) {
        throw new StartException("--for is at most 7d; start maintenance again to extend it");
      }
      return new LayoutRoutes.Start(node, all, Math.max(1, duration.toSeconds()));
    }

    /** Maintenance itself stops nothing, and scripts rely on its exit code, so this only warns. */
    private void tellWhetherToStop(String name, PrintStream notes) {
      var objections =
          OkToStopCommand.objections(
              store,
              status -> new StopCheck(status, true).node(NodeNames.resolve(status, name).id()));
      notes.println(
          objections.isEmpty()
              ? "coffer: ok to stop node " + name
              : "coffer: warning: " + OkToStopCommand.refusal("node " + name, objections));
    }
  }

  @Command(name = "end", description = "Ends maintenance for the node of --node, or for all.")
  static final class End implements Runnable {
    @Option(names = "--all", description = ALL)
    private boolean all;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      var asked = new LayoutRoutes.End(subject("end", store, all), all);
      try (var admin = store.adminOfAnyNode()) {
        print(store, admin.call(LayoutRoutes.END_MAINTENANCE, asked));
      }
    }
  }

  @Command(name = "show", description = "Lists the nodes that are in maintenance.")
  static final class Show implements Runnable {
    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public void run() {
      try (var admin = store.admin()) {
        print(store, admin.call(LayoutRoutes.MAINTENANCE));
      }
    }
  }

  /** Returns the node's name, or null for all. */
  private static @Nullable String subject(String verb, StoreOptions store, boolean all) {
    if (all == store.node().isPresent()) {
      throw new StartException("coffer maintenance " + verb + " needs either --node ID or --all");
    }
    return store.node().orElse(null);
  }

  private static void print(StoreOptions store, LayoutReport report) {
    store.print(
        Map.of("maintenance", report.maintenance()),
        () ->
            report.maintenance().isEmpty()
                ? "no node is in maintenance\n"
                : LayoutText.maintenance(report));
  }
}
