package coffer.node.cli;

import coffer.leniency.Strictness;
import coffer.node.cli.option.LocalOnly;
import coffer.node.cluster.local.LocalCluster;
import coffer.node.cluster.local.LocalLayout;
import coffer.node.cluster.local.Settling;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.ConditionKind;
import coffer.node.cluster.status.HealthCondition;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DriveFolders;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.OptionNumber;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.peer.route.WireJson;
import coffer.node.start.ClusterFolder;
import coffer.stage.Reason;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer cluster}. */
@LocalOnly("it starts and stops processes")
@Command(
    name = "cluster",
    description = "Runs a whole cluster on this machine, one process per node.",
    subcommands = {ClusterCommand.Up.class, ClusterCommand.Status.class, ClusterCommand.Down.class})
final class ClusterCommand {
  /** Limit of zones, and of nodes per zone. */
  private static final int COUNT_MAX = 9;

  private static final int DRIVES_MAX = 24;

  /** The option of all verbs. */
  static final class Folder {
    @Option(
        names = "--data",
        paramLabel = "DIR",
        description = "folder for the data of all nodes (default: data/cluster)")
    private @Nullable String data;

    Path path() {
      return (data == null ? NodeConfiguration.DATA.resolve("cluster") : UserPath.of(data))
          .toAbsolutePath();
    }
  }

  @Command(name = "status", description = "Shows the status of the cluster.")
  static final class Status implements Runnable {
    @Mixin private Folder folder = new Folder();

    @Option(names = "--json", description = "prints JSON")
    private boolean json;

    @Override
    public void run() {
      var status = StatusPage.ask(URI.create(LocalCluster.in(folder.path()).urls().getFirst()));
      System.out.print(json ? WireJson.text(status) + "\n" : StatusPage.text(status));
    }
  }

  @Command(name = "down", description = "Stops all nodes, and keeps their data.")
  static final class Down implements Runnable {
    @Mixin private Folder folder = new Folder();

    @Override
    public void run() {
      for (var log : LocalCluster.in(folder.path()).down()) {
        System.err.println("coffer: a node did not stop in time and was killed: see " + log);
      }
      System.out.println("coffer: stopped; the data remains in " + folder.path());
    }
  }

  @Command(name = "up", description = "Starts all nodes, and waits until the cluster is healthy.")
  static final class Up implements Runnable {
    @Option(
        names = "--zones",
        paramLabel = "N",
        description = "number of zones, 1 to 9 (default: 3)")
    private @Nullable String zones;

    @Option(
        names = "--nodes",
        paramLabel = "N",
        description = "number of nodes per zone, 1 to 9 (default: 3)")
    private @Nullable String nodes;

    @Option(
        names = "--drives",
        paramLabel = "N",
        description = "number of folders that each node uses as drives, 1 to 24 (default: 1)")
    private @Nullable String drives;

    @Mixin private Folder folder = new Folder();

    @Option(
        names = "--port",
        paramLabel = "PORT",
        description =
            "S3 port of the first node; the other nodes use the next ports (default: 9000)")
    private @Nullable String port;

    @Option(names = "--strict", description = "the nodes refuse what AWS refuses")
    private boolean strict;

    @Override
    public void run() {
      up(LocalCluster.in(folder.path(), layout()), folder.path());
    }

    private LocalLayout layout() {
      if (!System.getenv().getOrDefault(DriveFolders.VARIABLE, "").isBlank()) {
        throw new StartException(
            DriveFolders.VARIABLE
                + " would give all nodes the same drives: unset it, and use --drives");
      }
      return new LocalLayout(
          OptionNumber.within("--zones", zones, 1, COUNT_MAX).orElse(3),
          OptionNumber.within("--nodes", nodes, 1, COUNT_MAX).orElse(3),
          OptionNumber.within("--drives", drives, 1, DRIVES_MAX).orElse(1),
          OptionNumber.port("--port", port).orElse(9000));
    }

    private void up(LocalCluster cluster, Path data) {
      System.out.println("coffer: starting a cluster in " + data);
      long start = System.nanoTime();
      Consumer<String> progress =
          step -> System.err.printf("coffer: %3d s  %s%n", secondsSince(start), step);
      var commands = new ClusterFolder(System.getenv(), Clock.systemUTC());
      cluster.up(commands, Strictness.of(strict), progress);
      var first = URI.create(cluster.urls().getFirst());
      var faults =
          Settling.await(
              () -> conditionsAt(first), pause -> LockSupport.parkNanos(pause.toNanos()), progress);
      long seconds = secondsSince(start);
      faults.ifPresentOrElse(
          left -> showHealth(left, progress),
          () -> progress.accept("the cluster's health is unknown: see coffer cluster status"));
      for (var url : cluster.urls()) {
        System.out.println("coffer ready " + url);
      }
      if (strict) {
        System.out.println(LocalCluster.STRICT_LINE);
      }
      System.out.println(ServeCommand.consoleLine(cluster.urls().getFirst()));
      System.out.println(
          "coffer: all nodes ready after " + seconds + " s; clients may use any of them");
      System.out.println("  export AWS_ENDPOINT_URL=" + cluster.urls().getFirst());
      System.out.println("  set -a; . " + cluster.rootCredentials() + "; set +a");
      requireHealthy(faults);
    }

    static void requireHealthy(Optional<List<HealthCondition>> faults) {
      if (!faults.map(List::isEmpty).orElse(false)) {
        throw new StartException(
            "the nodes run, but the cluster is not known to be healthy: see coffer cluster status");
      }
    }

    private static long secondsSince(long nanos) {
      return Duration.ofNanos(System.nanoTime() - nanos).toSeconds();
    }

    /** A node that is too busy for its status counts as slow, and is asked again. */
    private static Optional<List<HealthCondition>> conditionsAt(URI node) {
      try {
        return StatusPage.askIfOpen(node, Optional.empty()).map(ClusterStatus::conditions);
      } catch (StartException unanswered) {
        var slow = ConditionKind.NODES_SLOW.name();
        return Optional.of(
            List.of(
                new HealthCondition(
                    slow, HealthCondition.Severity.WARNING, 1, Reason.of(unanswered), "")));
      }
    }

    private static void showHealth(List<HealthCondition> faults, Consumer<String> progress) {
      if (faults.isEmpty()) {
        progress.accept("the cluster is healthy");
      }
      faults.forEach(fault -> progress.accept("NOT HEALTHY: " + fault.summary()));
    }
  }
}
