package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.kms.rootkey.RootKeyException;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import coffer.node.runtime.LiveFolder;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Drives of a node are copied, moved, swapped, mounted late and damaged. */
@Timeout(180)
final class DriveAccidentsIT {
  private static final String BUCKET = "kept";
  private static final byte[] BODY = new byte[1_100_000];

  @TempDir Path root;

  /** A node whose folders outlast it. */
  private record Running(StartedServer server, S3Client s3) implements AutoCloseable {
    void put(String key) {
      s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(BODY));
    }

    void assertHas(String key) {
      assertArrayEquals(BODY, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray());
    }

    String status() {
      return Coffer.run("status", "--url", server.endpoint().toString());
    }

    @Override
    public void close() {
      s3.close();
      assertDoesNotThrow(server::stop);
    }
  }

  private String at(String name) {
    return root.resolve(name).toString();
  }

  private Running start(String data, String... drives) throws Exception {
    var options = Stream.of(drives).map(name -> "--drive=" + at(name)).toArray(String[]::new);
    var server = StartedServer.embeddedIn(root.resolve(data), options);
    return new Running(server, server.s3());
  }

  private void create(String data, String... drives) throws Exception {
    try (var node = start(data, drives)) {
      node.s3.createBucket(b -> b.bucket(BUCKET));
      node.put("old");
    }
  }

  private void assertRefused(String words, String data, String... drives) {
    var said =
        String.valueOf(
            assertThrows(StartException.class, () -> start(data, drives).close()).getMessage());
    assertTrue(said.contains(words), said);
  }

  private void copy(String from, String to) throws Exception {
    assertEquals(0, new ProcessBuilder("cp", "-a", at(from), at(to)).start().waitFor());
  }

  private void move(String from, String to) throws IOException {
    Files.move(root.resolve(from), root.resolve(to));
  }

  private Map<Path, Long> times(String... folders) throws IOException {
    var times = new HashMap<Path, Long>();
    for (var folder : folders) {
      try (var files = LiveFolder.walk(root.resolve(folder))) {
        files.forEach(file -> times.put(file, file.toFile().lastModified()));
      }
    }
    return times;
  }

  @Test
  void copyAndOriginalLeaveEachOtherAlone() throws Exception {
    create("a", "b", "c");
    copy("a", "a2");
    copy("b", "b3");
    copy("c", "c2");
    copy("c", "c3");
    var before = times("a", "b", "c");

    assertRefused("is a copy of", "a2", "b", "c");
    assertRefused("is a copy of", "empty", "b3", "c");
    assertRefused("too many", "a2");
    try (var drill = start("a2", "c2")) {
      drill.assertHas("old");
      drill.s3.deleteObject(b -> b.bucket(BUCKET).key("old"));
      assertTrue(
          Coffer.run("drive", "replace", at("b"), "--force", "--data", at("a2"))
              .contains("another copy"));
      var replaced =
          Coffer.run("drive", "replace", at("b"), at("b2"), "--force", "--data", at("a2"));
      assertTrue(replaced.contains("erase the old disk") && replaced.endsWith("exit 0"), replaced);
    }
    assertRefused("different copies", "a2", "b", "c");
    assertRefused("different copies", "a", "b2", "c2");
    assertEquals(before, times("a", "b", "c"));

    try (var original = start("a", "b", "c");
        var drill = start("empty", "b3", "c3")) {
      drill.assertHas("old");
      drill.s3.deleteObject(b -> b.bucket(BUCKET).key("old"));
      original.assertHas("old");
    }
  }

  @Test
  void copyOfAClusterNodesDataFolderIsRefusedItsDrives() throws Exception {
    create("a", "b");
    DataFolder.openUnlocked(root.resolve("a"))
        .save(new DataFolder.Place("127.0.0.1", FreePorts.one(), true, true));
    Folders.delete(root.resolve("b/mirror"));
    VitalFile.delete(root.resolve("a/roster"));
    VitalFile.delete(root.resolve("b/roster"));
    copy("a", "a2");

    assertRefused("is a drive of the original", "a2", "b");
    assertRefused("is a drive of the original", "a2");
  }

  @Test
  void foldersMayMoveAndChangePlaces() throws Exception {
    create("first", "b", "c");
    copy("first", "a");
    move("first", "retired");
    start("a", "b", "c").close();
    move("a", "x");
    move("c", "a");
    move("x", "c");

    try (var node = start("a", "b", "c")) {
      node.assertHas("old");
      node.put("new");
      var listed = Coffer.run("drive", "list", "--data", at("a"));
      assertEquals(3, listed.lines().filter(line -> line.contains("serving")).count(), listed);
    }
    move("c", "away");
    try (var node = start("a", "b", "c")) {
      node.assertHas("new");
    }
  }

  private void loseHostFolder() throws IOException {
    Folders.delete(root.resolve("a/root-key").toRealPath().getParent());
  }

  @Test
  void drivesTogetherReplaceALostHostFolder() throws Exception {
    String[] others = {"b", "c", "d", "e"};
    create("a", others);
    var rotated = Coffer.run("root-key", "rotate", "--data", at("a"));
    assertTrue(rotated.endsWith("exit 0"), rotated);
    loseHostFolder();
    var shown = Coffer.run("root-key", "status", "--data", at("a"));
    assertTrue(shown.contains("5 drives have a share of the key, and any 3 give it"), shown);

    loseHostFolder();
    Files.write(root.resolve("b/key-share"), new byte[8192]);
    move("d", "d-away");
    move("e", "e-away");
    var said = String.valueOf(assertThrows(RootKeyException.class, () -> start("a", others)));
    assertTrue(said.contains("needs the shares of 3 drives, and 2 are found"), said);
    move("d-away", "d");
    try (var node = start("a", others)) {
      node.assertHas("old");
      assertFalse(node.status().contains("KEY_SHARES_MISSING"));
      move("c", "c-away");
      move("d", "d-away");
      HealthPages.await(node::status, text -> text.contains("KEY_SHARES_MISSING"));
    }

    move("c-away", "c");
    move("d-away", "d");
    var conf = Files.writeString(root.resolve("conf"), "root-key-file = \"" + at("key") + "\"");
    var moved = Coffer.run("root-key", "move", "--data", at("a"), "--config", conf.toString());
    assertTrue(moved.endsWith("exit 0"), moved);
    for (var drive : List.of("a", "b", "c", "d")) {
      assertFalse(Files.exists(root.resolve(drive).resolve("key-share")), drive);
    }
  }

  @Test
  void lateDriveWithNewerWritesStopsTheNodeUntilOneHistoryIsKept() throws Exception {
    create("a", "b");
    move("b", "b-away");
    try (var node = start("a", "b")) {
      node.put("new");
    }
    move("b-away", "b");
    move("a", "a-away");
    assertRefused("are outdated", "a", "b");
    var recovered = Coffer.run("recover", "--data", at("a"), "--drive", at("b"), "--yes");
    assertTrue(recovered.endsWith("exit 0"), recovered);

    try (var node = start("a", "b")) {
      move("a-away", "a");
      var before = times("a");
      HealthPages.await(node::status, text -> text.contains("HISTORIES_DIVERGED"));
      assertThrows(S3Exception.class, () -> node.put("refused"));
      var shown = Coffer.run("history", "--data", at("a"));
      assertTrue(shown.contains("history 2") && shown.endsWith("exit 1"), shown);
      for (var command : List.of("ok-to-stop drive data", "backup --to " + at("backups"))) {
        var said =
            Coffer.run((command + " --data " + at("a") + " --drive " + at("b")).split(" ", -1));
        assertTrue(said.contains("has two histories") && said.endsWith("exit 1"), said);
      }
      var listed = Coffer.run("drive", "list", "--data", at("a"), "--drive", at("b"));
      assertTrue(listed.contains("must not be erased") && !listed.contains("replace"), listed);
      assertEquals(before, times("a"));
    }
    assertRefused("coffer history", "a", "b");
    var kept = Coffer.run("history", "--data", at("a"), "--keep", at("a"), "--yes");
    assertTrue(kept.endsWith("exit 0"), kept);

    try (var node = start("a", "b")) {
      node.assertHas("new");
      Files.writeString(root.resolve("b/mirror/root-key.check"), "rotten");
      var checked = Coffer.run("check", "--deep", "--data", at("a"));
      assertTrue(checked.contains("1 damaged mirror") && checked.endsWith("exit 1"), checked);
      HealthPages.await(node::status, text -> !text.contains("MIRRORS_MISSING"));
      assertTrue(Coffer.run("check", "--deep", "--data", at("a")).endsWith("exit 0"));
    }
  }
}
