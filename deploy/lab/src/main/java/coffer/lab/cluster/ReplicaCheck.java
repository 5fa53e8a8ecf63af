package coffer.lab.cluster;

import coffer.lab.cluster.LocalCluster.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * A comparison of the replicas on all nodes, which it stops. Nodes that stopped just before they
 * received the last log entry are restarted and stopped again.
 */
final class ReplicaCheck {
  private static final int COMPARISONS_MAX = 3;

  private final LocalCluster cluster;
  private final Settings settings;

  ReplicaCheck(LocalCluster cluster, Settings settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  /** Returns the differences, with the related log lines; leaves all nodes stopped. */
  List<String> differences() throws InterruptedException {
    try {
      for (int attempt = 1; true; attempt++) {
        var comparison = compareStopped();
        var differences = comparison.differences();
        if (differences.isEmpty() || !comparison.someAreBehind() || attempt == COMPARISONS_MAX) {
          return new NodeLogs(settings.folder().resolve("logs")).explain(differences);
        }
        cluster.restart(settings.topology().nodes());
        cluster.awaitHealed(LocalCluster.READY_MAX);
      }
    } catch (IOException failed) {
      return List.of("cannot compare the replicas: " + Reason.of(failed));
    }
  }

  private ReplicaComparison compareStopped() throws IOException, InterruptedException {
    cluster.requestStop();
    var comparison = new ReplicaComparison(settings.topology());
    for (var node : settings.topology().nodes()) {
      cluster.stop(node);
    }
    var readings = new ArrayList<Callable<NodeId>>();
    for (var node : settings.topology().nodes()) {
      readings.add(
          () -> {
            comparison.add(node, settings.product(), cluster.drives().folders(node));
            return node;
          });
    }
    try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      for (var reading : threads.invokeAll(readings)) {
        reading.get();
      }
    } catch (ExecutionException failed) {
      throw new IOException(Reason.of(failed), failed);
    }
    return comparison;
  }
}
