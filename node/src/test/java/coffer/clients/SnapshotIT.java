package coffer.clients;

import static coffer.clients.JoinedNodes.ZONE;
import static coffer.clients.JoinedNodes.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.node.digest.Digests;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Nodes of a cluster are put back to copies of their disks. */
@StartsCluster
@Timeout(400)
final class SnapshotIT {
  private static final String BUCKET = "kept";
  private static final byte[] BODY = Bytes.of(1, 40_000);

  @TempDir Path folder;

  private static boolean isWhole(ClusterStatus status) {
    var ids = status.nodes().stream().map(ClusterStatus.Node::id).collect(Collectors.toSet());
    return status.healthy()
        && ids.size() == 3
        && status.groups().stream().allMatch(group -> Set.copyOf(group.voters()).equals(ids));
  }

  private static boolean isDiverged(ClusterStatus status) {
    return HealthPages.conditions(status).containsKey("INDEX_DIVERGED");
  }

  private static void copy(Path from, Path to) throws IOException {
    Folders.delete(to);
    try (var paths = Files.walk(from)) {
      for (var path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private Path snapshot(StartedServer node) {
    return folder.resolve("snapshot" + node.port());
  }

  private static void stop(StartedServer... nodes) throws Exception {
    JoinedNodes.stop(List.of(nodes));
  }

  private static void put(StartedServer node, String key) {
    try (var s3 = node.s3()) {
      s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(BODY));
    }
  }

  private static void assertStored(StartedServer node, String key) {
    try (var s3 = node.s3()) {
      assertArrayEquals(BODY, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray());
    }
  }

  private static long position(StartedServer node) {
    return new HealthPages(node.endpoint())
        .metric("coffer_index_position{group=\"region\"}")
        .orElseThrow();
  }

  private static String leader(StartedServer node) {
    return StatusPage.ask(node.endpoint()).groups().getFirst().leader();
  }

  /** Leaves three stopped nodes, each with a snapshot. */
  private List<StartedServer> formed(JoinedNodes cluster) throws Exception {
    cluster.join(ZONE, ZONE);
    await(cluster.first(), SnapshotIT::isWhole);
    try (var s3 = cluster.first().s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
    }
    put(cluster.first(), "old");
    JoinedNodes.stop(cluster.all());
    for (var node : cluster.all()) {
      copy(node.data(), snapshot(node));
    }
    return cluster.all();
  }

  /** Leaves the witness of a write stopped, and the others running without that write. */
  private void diverge(StartedServer witness, StartedServer outdated, StartedServer restored)
      throws Exception {
    JoinedNodes.startAgain(List.of(witness, restored));
    put(witness, "acknowledged");
    HealthPages.await(() -> position(witness) - position(restored), lead -> lead >= 0);
    stop(witness, restored);
    copy(snapshot(restored), restored.data());
    JoinedNodes.startAgain(List.of(outdated, restored));
    put(outdated, "later");

    var rows = Digests.rows(new RotatedFolder(witness.data()).settings(), "region", _ -> {});
    var refusal = assertThrows(StartException.class, witness::startAgain).getMessage();
    assertTrue(refusal.contains("has diverged"), refusal);
    assertEquals(
        rows, Digests.rows(new RotatedFolder(witness.data()).settings(), "region", _ -> {}));
    assertTrue(isDiverged(StatusPage.ask(outdated.endpoint())));
    var check = Coffer.run("check", "--deep", "--data", outdated.data().toString());
    assertTrue(check.contains("have diverged") && check.endsWith("exit 1"), check);
  }

  @Test
  void divergedWitnessStaysOutUntilItsIndexIsGivenUp() throws Exception {
    try (var cluster = new JoinedNodes(folder.resolve("first"))) {
      var nodes = formed(cluster);
      var witness = nodes.get(0);
      diverge(witness, nodes.get(1), nodes.get(2));
      for (var part : List.of("raft", "index")) {
        Files.move(witness.data().resolve(part), folder.resolve(part));
      }
      witness.startAgain();
      await(nodes.get(1), status -> !isDiverged(status));
      assertStored(witness, "later");
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void recoveryKeepsTheHistoryOfTheWitness() throws Exception {
    try (var cluster = new JoinedNodes(folder.resolve("first"))) {
      var nodes = formed(cluster);
      var witness = nodes.get(0);
      diverge(witness, nodes.get(1), nodes.get(2));
      stop(nodes.get(1), nodes.get(2));
      witness.startAgain();
      var said = Coffer.run("recover", "--yes", "--wait=2s", "--data", witness.data().toString());
      assertTrue(said.endsWith("exit 0"), said);
      await(witness, status -> !isDiverged(status));
      assertStored(witness, "acknowledged");
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void oneOrTwoRestoredNodesCatchUpAndAllGoBackTogether() throws Exception {
    try (var cluster = new JoinedNodes(folder.resolve("first"))) {
      var nodes = formed(cluster);
      var first = nodes.getFirst();
      var restored = nodes.getLast();
      JoinedNodes.startAgain(nodes);
      await(first, SnapshotIT::isWhole);
      put(first, "acknowledged");
      long reached = position(first);
      HealthPages.await(() -> position(restored), at -> at >= reached);
      stop(restored);
      var leader = HealthPages.await(() -> leader(first), id -> !id.isEmpty());
      copy(snapshot(restored), restored.data());
      restored.startAgain();
      HealthPages.await(new HealthPages(restored.endpoint())::ready, code -> code == 200);
      assertTrue(position(restored) >= reached);
      await(first, SnapshotIT::isWhole);
      assertEquals(leader, leader(first));

      restoreTogether(nodes.subList(1, 3));
      assertStored(restored, "acknowledged");
      restoreTogether(nodes);
      assertStored(restored, "old");
    }
  }

  private void restoreTogether(List<StartedServer> nodes) throws Exception {
    JoinedNodes.stop(nodes);
    for (var node : nodes) {
      copy(snapshot(node), node.data());
    }
    JoinedNodes.startAgain(nodes);
    await(nodes.getFirst(), SnapshotIT::isWhole);
  }
}
