package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static coffer.clients.JoinedNodes.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.peer.placement.Tolerance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Five nodes in one zone lose two voters. In the long form they return, and one leaves. */
@StartsCluster
@Timeout(400)
final class FiveVotersIT {
  private static final List<String> BUCKETS = List.of("regional", DirectoryBuckets.name("zonal"));

  /** In the index, as copies, and as shards. */
  private static final List<Integer> SIZES = List.of(100, 40_000, 3_000_000);

  @Test
  void fiveNodesServeWithoutTwo(@TempDir Path data, @TempDir Path settings) throws Exception {
    try (var cluster = new JoinedNodes(data, JobsIT.slowPace(settings))) {
      cluster.join(ZONE, ZONE, ZONE, ZONE);
      await(cluster.first(), whole(5, 5));
      try (var s3 = cluster.first().s3()) {
        s3.createBucket(b -> b.bucket(BUCKETS.getFirst()));
        DirectoryBuckets.create(s3, "zonal");
      }
      write(cluster.first(), "before");
      var formed = await(cluster.first(), whole(5, 5).and(canLose(2)));

      var leaders = formed.groups().stream().map(group -> group.leader()).toList();
      var nodes =
          cluster.all().stream()
              .sorted(Comparator.comparing(node -> !leaders.contains(id(node))))
              .toList();
      var lost = nodes.subList(0, 2);
      var survivor = nodes.getLast();
      JobsIT.interrupted("start", survivor);
      JoinedNodes.stop(lost);
      await(survivor, status -> status.groups().stream().noneMatch(one -> one.leader().isEmpty()));
      JobsIT.interrupted("check", survivor);
      write(survivor, "without");
      for (var node : nodes.subList(2, 5)) {
        read(node, "before");
        read(node, "without");
      }
      var refusal = run(survivor, "ok-to-stop", "node", id(survivor));
      assertTrue(refusal.contains("no quorum") && refusal.endsWith("exit 1"), refusal);

      if (Boolean.getBoolean("coffer.long")) {
        JoinedNodes.startAgain(lost);
        await(survivor, whole(5, 5).and(canLose(2)));
        removeTheLeader(cluster);
      }
    }
  }

  private static void removeTheLeader(JoinedNodes cluster) throws IOException {
    var leaving = leaderOf(cluster);
    var staying = cluster.all().stream().filter(node -> node != leaving).findFirst().orElseThrow();
    var said = run(staying, "decommission", "--node", id(leaving));
    assertTrue(said.endsWith("exit 0"), said);
    cluster.remove(leaving);
    await(staying, whole(4, 3).and(canLose(1)));
    write(staying, "after");
    read(staying, "without");
  }

  private static StartedServer leaderOf(JoinedNodes cluster) {
    var leader = StatusPage.ask(cluster.first().endpoint()).groups().getFirst().leader();
    return cluster.all().stream().filter(node -> id(node).equals(leader)).findAny().orElseThrow();
  }

  private static Predicate<ClusterStatus> whole(int nodes, int voters) {
    return status ->
        status.healthy()
            && status.nodes().size() == nodes
            && status.layout().behind().isEmpty()
            && status.groups().stream().allMatch(group -> group.voters().size() == voters);
  }

  private static Predicate<ClusterStatus> canLose(int nodes) {
    var expected = new Tolerance(0, nodes, nodes);
    return status ->
        expected.equals(status.canFail().now()) && expected.equals(status.canFail().target());
  }

  private static String id(StartedServer node) {
    return DataFolder.openUnlocked(node.data()).nodeId();
  }

  private static String run(StartedServer at, String command, String option, String value) {
    return Coffer.run(command, option, value, "--data", at.data().toString());
  }

  private static void write(StartedServer node, String prefix) {
    try (var s3 = node.s3()) {
      for (var bucket : BUCKETS) {
        for (int size : SIZES) {
          s3.putObject(
              b -> b.bucket(bucket).key(prefix + size), RequestBody.fromBytes(Bytes.of(1, size)));
        }
      }
    }
  }

  private static void read(StartedServer node, String prefix) {
    try (var s3 = node.s3()) {
      for (var bucket : BUCKETS) {
        for (int size : SIZES) {
          assertArrayEquals(
              Bytes.of(1, size),
              s3.getObjectAsBytes(b -> b.bucket(bucket).key(prefix + size)).asByteArray());
        }
      }
    }
  }
}
