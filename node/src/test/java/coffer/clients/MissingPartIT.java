package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A standalone node starts without one of its disks, or with the wrong one. */
@Timeout(300)
@Tag("slow")
final class MissingPartIT {
  private static final String BUCKET = "kept";
  private static final int SMALL = 300;
  private static final int LARGE = 600_000;

  @TempDir Path aside;

  /** Each test starts it in its own way. */
  @SuppressWarnings("NullAway.Init")
  private StartedServer server;

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  private void startFilled() throws Exception {
    server = StartedServer.embedded();
    try (var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
    }
    put(SMALL);
    put(LARGE);
  }

  private void put(int size) {
    try (var s3 = server.s3()) {
      s3.putObject(
          b -> b.bucket(BUCKET).key("k" + size), RequestBody.fromBytes(Bytes.of(size, size)));
    }
  }

  private void assertReadable(int... sizes) {
    try (var s3 = server.s3()) {
      for (int size : sizes) {
        var read = s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("k" + size));
        assertArrayEquals(Bytes.of(size, size), read.asByteArray());
      }
    }
  }

  private Map<Path, Integer> contents() throws IOException {
    var hashes = new TreeMap<Path, Integer>();
    try (var files = Files.walk(server.data())) {
      for (var file : files.toList()) {
        hashes.put(file, Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0);
      }
    }
    return hashes;
  }

  /** The node exits with 1, names the folder and the flaw, and writes nothing. */
  private void assertRefused(String part, String flaw) throws Exception {
    var before = contents();
    var said = Coffer.run("serve", "--data", server.data().toString(), "--port", "0");
    assertTrue(said.endsWith("exit 1"), said);
    assertTrue(said.contains(server.data().resolve(part) + " (") && said.contains(flaw), said);
    assertEquals(before, contents());
  }

  /** Runs a check while an empty mount point, or another folder, is in the place of parts. */
  private void without(List<String> parts, Step check) throws Exception {
    for (var part : parts) {
      Files.move(server.data().resolve(part), aside.resolve(part));
      Files.createDirectories(server.data().resolve(part).resolve("lost+found"));
    }
    check.run();
    for (var part : parts) {
      DataFolder.delete(server.data().resolve(part));
      Files.move(aside.resolve(part), server.data().resolve(part));
    }
  }

  private interface Step {
    void run() throws Exception;
  }

  private static void copy(Path from, Path to) throws Exception {
    var command = new ProcessBuilder("cp", "-aT", from.toString(), to.toString());
    assertEquals(0, command.inheritIO().start().waitFor());
  }

  @Test
  void wrongPartsStopTheStartAndTheRightOnesBringAllBack() throws Exception {
    startFilled();
    server.stop();
    var data = server.data();
    copy(data, aside.resolve("older"));
    server.startAgainAsProcess();
    put(LARGE + 1);
    server.kill();
    try (var other = StartedServer.embedded()) {
      other.stop();
      copy(other.data(), aside.resolve("foreign"));
    }

    without(List.of("raft", "index"), () -> assertRefused("index", "missing or empty"));
    for (var part : List.of("raft", "index", "chunks")) {
      without(List.of(part), () -> assertRefused(part, "missing or empty"));
      for (var kind :
          Map.of("older", "older than the rest", "foreign", "another store").entrySet()) {
        without(
            List.of(part),
            () -> {
              copy(aside.resolve(kind.getKey()).resolve(part), data.resolve(part));
              assertRefused(part, kind.getValue());
            });
      }
    }
    without(
        List.of("identity", "identity.copy"),
        () -> {
          DataFolder.delete(data.resolve("identity"));
          DataFolder.delete(data.resolve("identity.copy"));
          assertRefused("raft", "no file identity");
        });

    server.startAgainEmbedded();
    assertReadable(SMALL, LARGE, LARGE + 1);
  }

  @Test
  void folderOfFirstReleaseIsProtectedBeforeItHasRecords(@TempDir Path folder) throws Exception {
    var data = StoredData.unpack(folder);
    for (var part : List.of("raft", "index", "chunks")) {
      Files.move(data.resolve(part), aside.resolve(part));
      var said = Coffer.run("serve", "--data", data.toString(), "--port", "0");
      assertTrue(said.contains(data.resolve(part) + " (") && said.endsWith("exit 1"), said);
      Files.move(aside.resolve(part), data.resolve(part));
    }
    server = StartedServer.embeddedIn(data);
    StoredData.assertHeldBy(server);
    assertTrue(Files.exists(data.resolve("chunks/part")));
  }

  @Test
  void recoveryGivesUpLostPartsAndKeepsTheRest() throws Exception {
    startFilled();
    server.stop();
    var data = server.data().toString();
    DataFolder.delete(server.data().resolve("raft"));
    assertTrue(Coffer.run("recover", "--data", data, "--yes").endsWith("exit 0"));
    server.startAgainAsProcess();
    put(LARGE + 1);
    server.killAndRestartEmbedded();
    assertReadable(SMALL, LARGE, LARGE + 1);

    server.stop();
    DataFolder.delete(server.data().resolve("chunks"));
    assertTrue(Coffer.run("recover", "--data", data, "--yes").contains("every object"));
    server.startAgain();
    assertReadable(SMALL);
    assertThrows(S3Exception.class, () -> assertReadable(LARGE));

    server.stop();
    DataFolder.delete(server.data().resolve("raft"));
    DataFolder.delete(server.data().resolve("index"));
    var said = Coffer.run("recover", "--data", data, "--yes");
    assertTrue(said.contains("restore a backup") && said.endsWith("exit 1"), said);
  }

  @Test
  void clusterIdRefusesEmptyFolderAndThatOfAnotherStore() throws Exception {
    server = StartedServer.embedded();
    server.stop();
    var id = DataFolder.clusterIdOf(server.data());
    var empty = aside.resolve("mount");
    var said = Coffer.launch("serve", "--data", empty.toString(), "--cluster-id", id);
    assertTrue(said.contains("is empty") && said.endsWith("exit 1"), said);
    assertFalse(Files.exists(empty));
    var data = server.data().toString();
    said = Coffer.run("serve", "--data", data, "--cluster-id", "0".repeat(32));
    assertTrue(said.contains("does not belong") && said.endsWith("exit 1"), said);
    server = StartedServer.embeddedIn(server.data(), "--cluster-id", id);
  }
}
