package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.BlobCounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Backups and restores between nodes with six drives and with one. */
@Tag("slow")
final class BackupDrivesIT {
  /** Packed, a file that stays copies, and shards with a short last stripe. */
  private static final List<Integer> SIZES = List.of(40_000, 900_000, 9_500_000);

  @TempDir Path folder;

  @Test
  void codedNodeWithoutADriveIsRestoredToOneDriveAndBack() throws Exception {
    var first = folder.resolve("first");
    try (var server = StartedServer.embeddedIn(first, drives("a"))) {
      server.s3().createBucket(bucket -> bucket.bucket("plain"));
      for (int size : SIZES) {
        var content = RequestBody.fromBytes(Bytes.of(size, size));
        server.s3().putObject(put -> put.bucket("plain").key("k" + size), content);
      }
      Files.copy(first.resolve("root-key"), folder.resolve("key"));
      server.stop();
      Files.move(folder.resolve("a3"), folder.resolve("gone"));
      server.startAgain();
      // Copies are rebuilt on the other drives; the sixth shards have no place.
      var pages = new HealthPages(server.endpoint());
      assertFalse(
          pages
              .await(status -> status.blobs().equals(new BlobCounts(2L, 0L, 0L, 0L, 0L)))
              .healthy());
      assertDone(Coffer.run("check", "--deep", "--data", first.toString()));
      assertDone(Coffer.run("backup", "--to", path("of-six"), "--data", first.toString()));
    }

    assertDone(restore("of-six", "one"));
    try (var server = StartedServer.embeddedIn(folder.resolve("one"))) {
      assertHeldBy(server);
      assertDone(Coffer.run("backup", "--to", path("of-one"), "--data", path("one")));
    }

    var taken = restore("of-one", "six", drives("a"));
    assertTrue(taken.contains("a1 is not empty"), taken);
    var restored = restore("of-one", "six", drives("b"));
    assertDone(restored);
    assertTrue(restored.contains("shards of 4+2") && !restored.contains("warning"), restored);
    Files.move(folder.resolve("b1"), folder.resolve("gone1"));
    Files.move(folder.resolve("b4"), folder.resolve("gone4"));
    try (var server = StartedServer.embeddedIn(folder.resolve("six"), drives("b"))) {
      assertHeldBy(server);
      var status =
          new HealthPages(server.endpoint())
              .await(
                  now ->
                      now.blobs().lost() != null && Long.valueOf(2).equals(now.blobs().degraded()));
      assertEquals(new BlobCounts(2L, 0L, 0L, 2L, 0L), status.blobs());
    }
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private String[] drives(String prefix) {
    return IntStream.rangeClosed(1, 5)
        .boxed()
        .flatMap(number -> Stream.of("--drive", path(prefix + number)))
        .toArray(String[]::new);
  }

  private String restore(String place, String data, String... drives) throws Exception {
    var words =
        Stream.of(
            "restore", "--from", path(place), "--data", path(data), "--root-key", path("key"));
    return Coffer.run(Stream.concat(words, Stream.of(drives)).toArray(String[]::new));
  }

  private static void assertHeldBy(StartedServer server) {
    for (int size : SIZES) {
      var content = server.s3().getObjectAsBytes(get -> get.bucket("plain").key("k" + size));
      assertArrayEquals(Bytes.of(size, size), content.asByteArray());
    }
  }

  private static void assertDone(String output) {
    assertTrue(output.endsWith("exit 0"), output);
  }
}
