package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A lone node's folder becomes a cluster's first one, then a zone of three, then three zones with
 * four nodes in the first, and then one of these leaves, while a client writes.
 */
@StartsCluster
@Timeout(600)
final class GrowthIT {
  private static final String BUCKET = DirectoryBuckets.name("growing");
  private static final int SIZE = 30_000;

  private record Joining(String clusterId, String token, int port) {}

  private final List<StartedServer> started = new CopyOnWriteArrayList<>();

  private StartedServer serve(Path data, String zone, int port, List<String> more)
      throws Exception {
    var words =
        new ArrayList<>(
            List.of(
                "--zone",
                zone,
                "--cluster-host",
                "127.0.0.1",
                "--cluster-port",
                Integer.toString(port)));
    words.addAll(more);
    var server = StartedServer.startIn(data, words.toArray(String[]::new));
    started.add(server);
    return server;
  }

  private StartedServer join(String zone, Joining joining) throws Exception {
    return serve(
        Files.createTempDirectory("coffer-it"),
        zone,
        FreePorts.inARow(3),
        List.of(
            "--join",
            "127.0.0.1:" + joining.port(),
            "--cluster-id",
            joining.clusterId(),
            "--token",
            joining.token()));
  }

  /** Nodes that join at the same time, one in each of the zones. */
  private List<StartedServer> joinTogether(Joining joining, String... zones) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var joined = new ArrayList<Future<StartedServer>>();
      for (var zone : zones) {
        joined.add(threads.submit(() -> join(zone, joining)));
      }
      var nodes = new ArrayList<StartedServer>();
      for (var node : joined) {
        nodes.add(node.get());
      }
      return nodes;
    }
  }

  record Ended(int status, String output) {}

  static Ended command(String... words) throws Exception {
    var process =
        new ProcessBuilder(StartedServer.command(List.of(words))).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(60, TimeUnit.SECONDS));
    return new Ended(process.exitValue(), output);
  }

  private static ClusterStatus await(StartedServer node, Predicate<ClusterStatus> wished) {
    long deadline = System.nanoTime() + Duration.ofSeconds(150).toNanos();
    while (true) {
      var status = StatusPage.ask(node.endpoint());
      if (wished.test(status)) {
        return status;
      }
      assertTrue(System.nanoTime() < deadline, StatusPage.text(status));
      LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
    }
  }

  private static Predicate<ClusterStatus> whole(int nodes, int regionVoters) {
    return status ->
        status.healthy()
            && status.nodes().size() == nodes
            && status.groups().stream()
                .filter(group -> group.name().equals("region"))
                .allMatch(group -> group.voters().size() == regionVoters);
  }

  private static void write(
      StartedServer node, ConcurrentSkipListSet<String> written, AtomicBoolean on) {
    try (var s3 = node.s3()) {
      for (int count = 0; on.get(); count++) {
        var key = "w%05d".formatted(count);
        s3.putObject(
            b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(Bytes.of(count % 7, SIZE)));
        written.add(key);
        // Enough to notice each gap; the nodes that start need the cores.
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
    } catch (RuntimeException failed) {
      System.out.println("growth: the writer failed at " + Instant.now() + ": " + failed);
      throw failed;
    }
  }

  private static void readAll(StartedServer node, ConcurrentSkipListSet<String> written) {
    var acknowledged = List.copyOf(written);
    try (var s3 = node.s3()) {
      var listed =
          s3.listObjectsV2Paginator(b -> b.bucket(BUCKET)).contents().stream()
              .map(S3Object::key)
              .sorted()
              .toList();
      assertTrue(listed.containsAll(acknowledged), "objects are missing");
      int step = Math.max(1, listed.size() / 60);
      for (int at = 0; at < listed.size(); at += step) {
        var key = listed.get(at);
        var expected = Bytes.of(Integer.parseInt(key.substring(1)) % 7, SIZE);
        assertArrayEquals(
            expected, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray());
      }
    }
  }

  @Test
  void standaloneNodeGrowsToThreeZones() throws Exception {
    var data = Files.createTempDirectory("coffer-it");
    try {
      var alone = StartedServer.startIn(data);
      started.add(alone);
      try (var s3 = alone.s3()) {
        DirectoryBuckets.create(s3, "growing");
        s3.putObject(
            b -> b.bucket(BUCKET).key("w99999"), RequestBody.fromBytes(Bytes.of(99_999 % 7, SIZE)));
      }
      assertEquals(0, alone.stop());
      started.clear();
      int port = FreePorts.inARow(3);
      var first = serve(data, "zone1-az1", port, List.of());
      var written = new ConcurrentSkipListSet<>(List.of("w99999"));
      var on = new AtomicBoolean(true);
      var writer = CompletableFuture.runAsync(() -> write(first, written, on));
      try {
        grow(data, port, first, written);
      } finally {
        on.set(false);
        if (writer.isCompletedExceptionally()) {
          started.forEach(
              node -> {
                System.out.println("-- " + node.endpoint());
                node.output().forEach(System.out::println);
              });
        }
        writer.get(60, TimeUnit.SECONDS);
      }
      System.out.println("growth: " + written.size() + " objects written meanwhile");
      started.forEach(node -> readAll(node, written));
    } finally {
      // Each would look for others to lead its groups.
      for (var node : started) {
        node.kill();
      }
      for (var node : started) {
        node.close();
      }
    }
  }

  private void grow(Path data, int port, StartedServer first, ConcurrentSkipListSet<String> written)
      throws Exception {
    var token = command("token", "--data", data.toString());
    assertEquals(0, token.status(), token.output());
    var joining =
        new Joining(
            DataFolder.clusterIdOf(data), token.output().strip().lines().toList().getLast(), port);
    var zone = joinTogether(joining, "zone1-az1", "zone1-az1");
    await(first, whole(3, 3));
    readAll(zone.getFirst(), written);
    var others = joinTogether(joining, "zone1-az1", "zone2-az1", "zone3-az1");
    await(first, whole(6, 3));
    readAll(others.getLast(), written);
    decommission(data, first, others.getFirst(), written);
  }

  private void decommission(
      Path data, StartedServer first, StartedServer leaving, ConcurrentSkipListSet<String> written)
      throws Exception {
    var wrong = command("decommission", "--data", data.toString(), "--node", "0".repeat(32));
    assertEquals(1, wrong.status(), wrong.output());
    assertTrue(wrong.output().contains("no node has that id"), wrong.output());
    var url = leaving.endpoint().toString();
    var id =
        StatusPage.ask(first.endpoint()).nodes().stream()
            .filter(node -> node.url().equals(url))
            .findFirst()
            .orElseThrow()
            .id();
    var done = command("decommission", "--data", data.toString(), "--node", id);
    assertEquals(0, done.status(), done.output());
    started.remove(leaving);
    leaving.close();
    await(first, whole(5, 3));
    readAll(first, written);
    var again = command("decommission", "--data", data.toString(), "--node", id);
    assertEquals(1, again.status(), again.output());
  }
}
