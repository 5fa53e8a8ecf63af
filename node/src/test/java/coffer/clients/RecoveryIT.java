package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Two of three nodes are lost for good: {@code coffer recover} brings the third back. */
@StartsCluster
@Timeout(600)
final class RecoveryIT {
  private static final int[] SIZES = {300, 40_000, 1_300_000};
  private static final String GENERAL = "recovered";

  private final List<String> keys = new ArrayList<>();

  @Test
  void survivorFormsNewQuorumAndOldMembersAreFenced() throws Exception {
    try (var cluster = StartedCluster.start(1, 3)) {
      cluster.awaitHealthy(1, 1);
      try (var s3 = cluster.s3(1, 1)) {
        s3.createBucket(b -> b.bucket(GENERAL));
        DirectoryBuckets.create(s3, GENERAL);
      }
      write(cluster, 1, "before");
      cluster.awaitHealthy(1, 3);
      var survivor = cluster.data(1, 3);
      assertSays(recover(survivor, "yes"), "nothing to recover", "exit 0");

      cluster.kill(1, 1);
      cluster.kill(1, 2);
      assertSays(recover(cluster.data(1, 1), "yes"), "does not answer", "exit 1");
      assertKeepsLogWithoutQuorum(cluster.data(1, 1));
      awaitDowned(cluster, 3);
      assertSays(recover(survivor, "no"), "What may be lost", "not confirmed", "exit 1");
      assertFalse(Files.exists(survivor.resolve("fenced")));
      assertSays(
          recover(survivor, "yes"),
          "form a new quorum of region",
          "form a new quorum of zone/zone1-az1",
          "recovered",
          "exit 0");

      cluster.await(
          1, 3, status -> status.healthy() && status.nodes().size() == 1, Duration.ofMinutes(2));
      write(cluster, 3, "after");
      readAll(cluster, 3);

      var old = cluster.data(1, 2).toString();
      var key = cluster.data(1, 2).resolve("root-key").toRealPath();
      assertSays(Coffer.launch("serve", "--data", old, "--port", "0"), "fenced", "exit 1");
      assertFalse(Files.exists(key));
      // It remembers, also while nobody could tell it.
      cluster.stop(1, 3);
      assertSays(Coffer.launch("serve", "--data", old, "--port", "0"), "fenced", "exit 1");

      rejoinEmpty(cluster, survivor);
    }
  }

  /**
   * A node that lacks its index may hold the only log with a write, as long as no quorum says
   * otherwise.
   */
  private static void assertKeepsLogWithoutQuorum(Path data) throws Exception {
    var voter = Files.readString(data.resolve("raft/peer"));
    Folders.delete(data.resolve("index"));
    var impatient = Map.of("COFFER_JAVA_OPTS", "-Dcoffer.peers.wait.ms=3000");
    var said = Coffer.launch(impatient, "serve", "--data", data.toString(), "--port", "0");
    assertSays(said, "no quorum without this one", "nothing was deleted", "exit 1");
    assertEquals(voter, Files.readString(data.resolve("raft/peer")));
  }

  /** A node that has lost its zone's majority leaves the actor cluster, and keeps running. */
  private static void awaitDowned(StartedCluster cluster, int node) {
    var log = cluster.data(1, node).resolveSibling("node" + node + ".log");
    HealthPages.await(
        () -> textOf(log), text -> text.contains("rejoining in") && answers(cluster, node));
    assertFalse(textOf(log).contains("restarting the node"));
  }

  private static String textOf(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static boolean answers(StartedCluster cluster, int node) {
    try {
      cluster.status(1, node);
      return true;
    } catch (StartException silent) {
      return false;
    }
  }

  private void rejoinEmpty(StartedCluster cluster, Path survivor) throws Exception {
    var copy = Files.createTempDirectory("coffer-survivor").resolve("data");
    Files.move(survivor, copy);
    try (var first = StartedServer.embeddedIn(copy)) {
      var token = Coffer.launch("token", "--data", copy.toString()).lines().findFirst();
      var place = DataFolder.openUnlocked(copy);
      try (var joined =
          StartedServer.embeddedWith(
              Map.of("COFFER_JOIN_TOKEN", token.orElseThrow()),
              "--cluster-host",
              "127.0.0.1",
              "--cluster-port",
              Integer.toString(
                  DataFolder.openUnlocked(cluster.data(1, 2)).place().orElseThrow().port()),
              "--join",
              "127.0.0.1:" + place.place().orElseThrow().port(),
              "--cluster-id",
              place.clusterId())) {
        awaitTwoVoters(first);
        try (var s3 = joined.s3()) {
          readAll(s3);
        }
        // The newcomer knows of the fence, which it never saw being made.
        assertEquals(place.fenced(), DataFolder.openUnlocked(joined.data()).fenced());
      }
    }
  }

  private static void awaitTwoVoters(StartedServer server) {
    while (true) {
      var status = StatusPage.ask(server.endpoint());
      if (status.healthy()
          && status.groups().stream().allMatch(group -> group.voters().size() == 2)) {
        return;
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private static List<String> buckets() {
    return List.of(GENERAL, DirectoryBuckets.name(GENERAL));
  }

  private static byte[] bytes(String key) {
    return Bytes.of(key.hashCode(), Integer.parseInt(key.substring(key.indexOf('/') + 1)));
  }

  private void write(StartedCluster cluster, int node, String prefix) {
    try (var s3 = cluster.s3(1, node)) {
      for (int size : SIZES) {
        var key = prefix + "/" + size;
        for (var bucket : buckets()) {
          s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(bytes(key)));
        }
        keys.add(key);
      }
    }
  }

  private void readAll(StartedCluster cluster, int node) {
    try (var s3 = cluster.s3(1, node)) {
      readAll(s3);
    }
  }

  private void readAll(S3Client s3) {
    for (var bucket : buckets()) {
      for (var key : keys) {
        assertArrayEquals(
            bytes(key), s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArray(), key);
      }
    }
  }

  /** Runs the command and types the answer; returns what it prints, and its exit status. */
  private static String recover(Path data, String answer) throws Exception {
    var words = List.of("recover", "--data", data.toString(), "--wait", "4s");
    var process = Coffer.process(Map.of(), words).start();
    try (var input = process.getOutputStream()) {
      input.write((answer + "\n").getBytes(StandardCharsets.UTF_8));
    }
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "exit " + process.waitFor();
  }

  private static void assertSays(String output, String... words) {
    for (var word : words) {
      assertTrue(output.contains(word), word + " is not in:\n" + output);
    }
  }
}
