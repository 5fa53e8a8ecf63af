package coffer.clients;

import static coffer.clients.IndexCluster.EARLIER_BUCKET;
import static coffer.clients.JoinedNodes.ZONE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.format.Manifest;
import coffer.node.backup.place.FolderPlace;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.StartException;
import coffer.node.digest.Digests;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * The manual's procedures for backups, damage, lost nodes and the root key, in clusters with index
 * nodes. Each has a bucket from before the choice of these, and a later one.
 */
@StartsCluster
@Timeout(900)
@EnabledIfSystemProperty(named = "coffer.long", matches = "true")
final class IndexNodesRecoveryIT {
  private static final String LATER_BUCKET = "later";
  private static final List<String> BUCKETS = List.of(EARLIER_BUCKET, LATER_BUCKET);

  private static final int IN_INDEX = 100;
  private static final int COPIED = 40_000;
  private static final int CODED = 3_000_000;
  private static final List<Integer> SIZES = List.of(IN_INDEX, COPIED, CODED);

  /** Several times what the sweep of a node that has just started needs to delete a blob. */
  private static final Duration SWEPT = Duration.ofSeconds(15);

  @TempDir Path folder;

  @Test
  void backupThroughAnyNodeIsRestoredAnywhere() throws Exception {
    var place = folder.resolve("backup");
    var key = folder.resolve("root-key");
    try (var cluster = filledCluster()) {
      var storage = cluster.storageNode();
      var holder = cluster.indexNodes().getLast();
      Files.copy(storage.data().resolve("root-key"), key);
      assertEquals(4, backUp(storage, place).blobs());
      try (var s3 = storage.s3()) {
        s3.putObject(b -> b.bucket(LATER_BUCKET).key("more"), body(COPIED));
        Encrypted.fill(s3, "encrypted");
      }
      assertEquals(1, backUp(storage, place).blobs());
      assertEquals(0, backUp(holder, place).blobs());
      expect(0, storage, "backup verify --to " + place);

      for (var node : List.of(storage, holder)) {
        assertSays(expect(0, node, "check --deep"), "10 objects checked");
        assertSays(expect(0, node, "check --bucket " + LATER_BUCKET), "4 objects checked");
      }
      restoreSingleBuckets(storage, place);
      restoreSingleBuckets(holder, place);
      expect(0, storage, "check --deep");
      cluster.awaitHealth();
    }

    var restore = "restore --from %s --root-key %s".formatted(place, key);
    var alone = folder.resolve("alone");
    expect(0, alone, restore);
    try (var node = StartedServer.embeddedIn(alone)) {
      assertRestored(node);
    }

    var second = Files.createDirectory(folder.resolve("second"));
    expect(0, second.resolve("first"), restore + " --keys-only");
    try (var cluster = IndexCluster.startEmpty(second)) {
      var storage = cluster.storageNode();
      assertSays(expect(0, storage, "restore --from " + place), "3 buckets");
      assertSays(expect(1, storage, "restore --from " + place), "already has buckets");
      storage.restart();
      Thread.sleep(SWEPT);
      cluster.all().forEach(IndexNodesRecoveryIT::assertRestored);
      cluster.awaitHealth();
      var holder = cluster.indexNodes().getFirst();
      holder.stop();
      assertEquals(Set.of(), blobsOf(holder, "region"));
      assertEquals(5, blobsOf(holder, "objects").size());
    }
  }

  private static void restoreSingleBuckets(StartedServer node, Path place) {
    for (var bucket : BUCKETS) {
      var restore = "restore --from %s --bucket %s".formatted(place, bucket);
      try (var s3 = node.s3()) {
        s3.deleteObject(b -> b.bucket(bucket).key("k" + CODED));
      }
      assertSays(expect(0, node, restore), "restored 1 object");
      read(node, bucket, SIZES);
      var copy = bucket + "-" + node.port();
      expect(0, node, restore + " --as " + copy);
      read(node, copy, SIZES);
    }
  }

  private static void assertRestored(StartedServer node) {
    BUCKETS.forEach(bucket -> read(node, bucket, SIZES));
    try (var s3 = node.s3()) {
      Encrypted.assertFilled(s3, "encrypted");
      assertEquals(3, s3.listBuckets().buckets().size());
    }
    assertSays(expect(0, node, "check --deep"), "10 objects checked");
  }

  @Test
  void rootKeyIsRotatedOneNodeAtATime() throws Exception {
    var place = folder.resolve("backup");
    try (var cluster = filledCluster()) {
      var storage = cluster.storageNode();
      try (var s3 = storage.s3()) {
        Encrypted.fill(s3, "encrypted");
      }
      var before = backUp(storage, place);
      var first = cluster.indexNodes().getFirst();
      for (var node : Stream.concat(cluster.indexNodes().stream(), Stream.of(storage)).toList()) {
        node.stop();
        var newKey = node == first ? "" : " --new-key " + first.data().resolve("root-key");
        expect(0, node, "root-key rotate" + newKey);
        node.startAgain();
        cluster.awaitHealth();
        read(storage, LATER_BUCKET, SIZES);
      }
      for (var node : cluster.all()) {
        awaitSaying(node, "root-key status", "this node: its log");
        node.restart();
        cluster.awaitHealth();
      }
      awaitSaying(storage, "root-key status", "the rotation is finished");
      for (var node : cluster.all()) {
        read(node, LATER_BUCKET, SIZES);
        try (var s3 = node.s3()) {
          Encrypted.assertFilled(s3, "encrypted");
        }
      }
      expect(
          0,
          storage,
          "backup verify --backup %s --to %s".formatted(backUp(storage, place).id(), place));
      var restore = "restore --from %s --backup %s".formatted(place, before.id());
      expect(0, storage, restore + " --bucket " + LATER_BUCKET + " --as under-old-key");
      read(storage, "under-old-key", SIZES);
      expect(0, storage, "check --deep");
    }
  }

  @Test
  void damagedReplicaIsDiscardedOnlyIfTheOthersHaveAQuorum() throws Exception {
    try (var cluster = filledCluster()) {
      var damaged = cluster.indexNodes().getFirst();
      var away = cluster.indexNodes().getLast();
      // With five nodes, the other groups keep their quorums without those two.
      cluster.nodes().join(ZONE);
      JoinedNodes.await(
          damaged,
          status ->
              status.healthy()
                  && status.groups().stream().filter(one -> one.voters().size() == 5).count() == 2);
      JoinedNodes.stop(List.of(damaged, away));
      var rows = damaged.data().resolve("index/objects");
      for (var file : Folders.list(rows)) {
        if (file.getFileName().toString().startsWith("MANIFEST")) {
          Files.write(file, Bytes.of(1, 1000));
        }
      }
      var peer = Files.readString(damaged.data().resolve("raft/peer"));
      var refusal = assertThrows(StartException.class, damaged::startAgain);
      assertSays(refusal.getMessage(), "the index nodes have no quorum", "nothing was deleted");
      assertEquals(peer, Files.readString(damaged.data().resolve("raft/peer")));
      assertTrue(Files.exists(rows));

      away.startAgain();
      damaged.startAgain();
      expect(0, away, "index status --wait");
      JoinedNodes.await(damaged, ClusterStatus::healthy);
      read(damaged, LATER_BUCKET, SIZES);
      damaged.stop();
      assertEquals(2, blobsOf(damaged, "objects").size());
    }
  }

  @Test
  void oneIndexNodeIsEnoughForARecovery() throws Exception {
    try (var cluster = filledCluster()) {
      var storage = cluster.storageNode();
      var survivor = cluster.indexNodes().getFirst();
      var lost = cluster.indexNodes().subList(1, 3);
      JoinedNodes.stop(lost);
      assertNothingClaimsHealth(storage);
      assertSays(
          expect(0, storage, "recover --yes --wait 10s"),
          "form a new quorum of objects",
          "coffer index set");
      for (var node : lost) {
        assertSays(assertThrows(StartException.class, node::startAgain).getMessage(), "fenced");
      }
      BUCKETS.forEach(bucket -> read(storage, bucket, List.of(IN_INDEX, COPIED)));
      assertFalse(StatusPage.ask(storage.endpoint()).healthy());

      // The shards in the old folders bring the large objects back.
      for (var node : lost) {
        var data = Files.createDirectory(folder.resolve("new-" + node.port()));
        Files.move(node.data().resolve("chunks"), data.resolve("chunks"));
        cluster.nodes().remove(node);
        cluster.nodes().joinIn(data, ZONE);
      }
      expect(0, survivor, "index set --nodes 3 --wait");
      cluster.awaitHealth();
      BUCKETS.forEach(bucket -> read(storage, bucket, SIZES));
      write(storage, LATER_BUCKET);
      expect(0, storage, "check --deep");
    }
  }

  @Test
  void blobsOutliveAllIndexNodes() throws Exception {
    try (var cluster = filledCluster()) {
      var storage = cluster.storageNode();
      try (var s3 = storage.s3()) {
        // So many that some have a shard on each node.
        for (int number = 0; number < 10; number++) {
          var key = "large" + number;
          s3.putObject(b -> b.bucket(LATER_BUCKET).key(key), body(CODED));
        }
      }
      cluster.awaitHealth();
      var pieces = BlobDamage.files(storage.data());
      assertTrue(pieces.size() > 1, pieces::toString);
      JoinedNodes.stop(cluster.indexNodes());
      assertNothingClaimsHealth(storage);
      var recover = "recover --yes --wait 10s";
      assertSays(
          expect(1, storage, recover),
          "no survivor has the index of the group objects",
          "nothing was changed");
      assertSays(
          expect(0, storage, recover + " --without-index-nodes"),
          "ALL buckets of the group objects");

      storage.restart();
      read(storage, EARLIER_BUCKET, List.of(IN_INDEX));
      Thread.sleep(SWEPT);
      assertNothingClaimsHealth(storage);
      assertSays(expect(1, storage, recover), "no survivor has the index of the group objects");
      assertSays(expect(0, storage, "quarantine list"), "0 blobs in quarantine");
      assertEquals(pieces, BlobDamage.files(storage.data()));
    }
  }

  private void assertNothingClaimsHealth(StartedServer node) {
    var status =
        JoinedNodes.await(
            node, seen -> HealthPages.conditions(seen).containsKey("INDEX_NODES_UNAVAILABLE"));
    assertFalse(status.healthy());
    assertFalse(IndexCluster.run(node, "status", "--check").endsWith("exit 0"));
    assertSays(expect(1, node, "check"), "cannot check the buckets of the group objects");
    assertSays(expect(1, node, "backup --to " + folder.resolve("incomplete")), "objects");
  }

  private IndexCluster filledCluster() throws Exception {
    var cluster = IndexCluster.start(folder);
    try (var s3 = cluster.storageNode().s3()) {
      s3.createBucket(b -> b.bucket(LATER_BUCKET));
      BUCKETS.forEach(bucket -> write(cluster.storageNode(), bucket));
      cluster.awaitHealth();
      return cluster;
    } catch (RuntimeException | AssertionError failed) {
      cluster.close();
      throw failed;
    }
  }

  private static Manifest backUp(StartedServer node, Path to) throws IOException {
    var place = new FolderPlace(to);
    var earlier = Files.exists(to) ? Manifest.ids(place) : List.<String>of();
    expect(0, node, "backup --to " + to);
    var made = Manifest.ids(place).stream().filter(id -> !earlier.contains(id)).findFirst();
    return Manifest.of(place, made.orElseThrow());
  }

  /** The blobs that the rows of a stopped node name. */
  private static Set<String> blobsOf(StartedServer node, String group) {
    var blobs = new HashSet<String>();
    Digests.rows(new RotatedFolder(node.data()).settings(), group, blobs::add);
    return blobs;
  }

  private static RequestBody body(int size) {
    return RequestBody.fromBytes(Bytes.of(1, size));
  }

  private static void write(StartedServer node, String bucket) {
    try (var s3 = node.s3()) {
      SIZES.forEach(size -> s3.putObject(b -> b.bucket(bucket).key("k" + size), body(size)));
    }
  }

  private static void read(StartedServer node, String bucket, List<Integer> sizes) {
    try (var s3 = node.s3()) {
      for (int size : sizes) {
        var read = s3.getObjectAsBytes(b -> b.bucket(bucket).key("k" + size));
        assertArrayEquals(Bytes.of(1, size), read.asByteArray());
      }
    }
  }

  private static String expect(int code, StartedServer node, String command) {
    return expect(code, node.data(), command);
  }

  private static String expect(int code, Path data, String command) {
    var said = Coffer.run((command + " --data " + data).split(" "));
    System.out.println("$ coffer " + command + "\n" + said);
    assertTrue(said.endsWith("exit " + code), said);
    return said;
  }

  private static void awaitSaying(StartedServer node, String command, String words) {
    HealthPages.await(
        () -> IndexCluster.run(node, command.split(" ")), said -> said.contains(words));
  }

  private static void assertSays(String said, String... parts) {
    Stream.of(parts).forEach(part -> assertTrue(said.contains(part), part + " is not in: " + said));
  }
}
