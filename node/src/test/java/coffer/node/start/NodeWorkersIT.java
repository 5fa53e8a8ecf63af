package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.admin.AdminClient;
import coffer.node.admin.WorkerRoutes;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.worker.WorkerStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node lists the workers of all its parts, and leaves none behind. */
final class NodeWorkersIT {
  @TempDir private Path root;

  @Test
  void standaloneNode() throws IOException, InterruptedException {
    var drive = Files.createDirectory(root.resolve("drive"));
    check("--drive=" + drive, "lifecycle", "sweep", "repair", "mirror in", "watch of drive");
  }

  @Test
  void nodeOfACluster() throws IOException, InterruptedException {
    check(
        "--cluster-host=127.0.0.1 --cluster-port=" + FreePorts.inARow(3),
        "membership in the zone",
        "keeping the roles of replicas",
        "replication");
  }

  private void check(String options, String... expected) throws InterruptedException {
    var words = new ArrayList<>(List.of("--data=" + root.resolve("data"), "--port=0"));
    words.addAll(List.of(options.split(" ")));
    var settings = NodeConfiguration.of(NodeOptions.parse(words.toArray(String[]::new)), Map.of());
    var node = Node.start(settings, Clock.systemUTC(), () -> {}).node();
    try (node;
        var admin = AdminClient.ofFolder(node.folder())) {
      Supplier<List<WorkerStatus>> listed = () -> admin.call(WorkerRoutes.LIST).workers();
      for (var name : expected) {
        await(listed, all -> all.stream().anyMatch(worker -> worker.name().startsWith(name)));
      }
      await(listed, all -> all.stream().allMatch(worker -> worker.errors() == 0));
      var names = listed.get().stream().map(WorkerStatus::name).toList();
      assertEquals(names.stream().distinct().toList(), names);
    }
    await(node::workers, List::isEmpty);
  }

  private static void await(
      Supplier<List<WorkerStatus>> listed, Predicate<List<WorkerStatus>> wished)
      throws InterruptedException {
    long end = System.nanoTime() + 30_000_000_000L;
    for (var now = listed.get(); !wished.test(now); now = listed.get()) {
      assertTrue(System.nanoTime() - end < 0, now.toString());
      Thread.sleep(50);
    }
  }
}
