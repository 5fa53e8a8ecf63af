package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.disk.Disk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** What keeps a started node from losing data to an accident or a slip of its operator. */
@Tag("slow")
final class QuarantineIT {
  private static final int UNNAMED = 30;
  private static final int LENGTH = 20_000;

  @TempDir Path folder;

  @Test
  void manyUnreferencedBlobsStayUntilTheOperatorResumes() throws Exception {
    var config = config("lifecycle { garbage-grace = 0, quarantine = 1s, day = 2s }");
    try (var server = StartedServer.start("--config", config);
        var s3 = server.s3()) {
      await(server, "lifecycle.day is 2000 ms");
      s3.createBucket(b -> b.bucket("kept"));
      s3.putObject(b -> b.bucket("kept").key("k"), RequestBody.fromBytes(new byte[LENGTH]));
      server.stop();
      StoppedChunks.open(server, QuarantineIT::writeUnnamed);
      server.startAgain();
      await(server, "does not reference 30 of this node's 31 blobs");
      server.kill();
      var listed = quarantine(server, "list");
      assertTrue(listed.contains("30 blobs in quarantine") && listed.contains("PAUSED"), listed);
      assertTrue(quarantine(server, "list", "--json").replace(" ", "").contains("\"paused\":true"));

      server.startAgain();
      await(server, "does not reference 30");
      assertTrue(quarantine(server, "resume").contains("the sweep has resumed"));
      await(server, "deleted 30 unreferenced blobs");
      assertArrayEquals(
          new byte[LENGTH], s3.getObjectAsBytes(b -> b.bucket("kept").key("k")).asByteArray());
      server.stop();
      StoppedChunks.open(server, disk -> assertEquals(1, disk.catalogue().totals().blobs()));
    }
  }

  @Test
  void nodeThatRemembersItsStoreRefusesAnEmptyMountPoint() throws Exception {
    var id = folder.resolve("cluster-id").toString();
    try (var first = StartedServer.start("--cluster-id-file", id)) {
      first.restart();
    }
    var empty = Files.createDirectory(folder.resolve("mount"));
    var said = refusal(empty, "--cluster-id-file", id);
    assertTrue(said.contains("empty") && said.contains(id), said);
    assertFalse(Files.exists(empty.resolve("root-key")));
  }

  @Test
  void dayWithoutAUnitStopsTheStart() throws Exception {
    var said = refusal(folder.resolve("data"), "--config", config("lifecycle { day = 24 }"));
    assertTrue(said.contains("lifecycle.day = 24: expected a unit"), said);
  }

  private String config(String text) throws Exception {
    return Files.writeString(folder.resolve("coffer.conf"), text).toString();
  }

  private static String refusal(Path data, String... options) {
    var refused =
        assertThrows(
            IllegalStateException.class, () -> StartedServer.startIn(data, options).close());
    return String.valueOf(refused.getMessage());
  }

  private static void writeUnnamed(Disk disk) {
    for (int number = 0; number < UNNAMED; number++) {
      var length = OptionalLong.of(LENGTH);
      var writer = disk.begin(disk.newBlobId(length), length);
      writer.append(new byte[LENGTH], LENGTH);
      writer.finish().toCompletableFuture().join();
    }
  }

  private static String quarantine(StartedServer server, String... words) throws Exception {
    var builder =
        Coffer.process(Map.of(), List.of("quarantine", "--data", server.data().toString()));
    builder.command().addAll(List.of(words));
    var process = builder.start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said;
  }

  private static void await(StartedServer server, String logged) throws InterruptedException {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (server.output().stream().noneMatch(line -> line.contains(logged))) {
      assertTrue(System.nanoTime() < deadline, () -> logged + " is not in " + server.output());
      Thread.sleep(50);
    }
  }
}
