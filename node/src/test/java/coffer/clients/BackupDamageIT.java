package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.Backup;
import coffer.node.backup.Verification;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.place.FolderPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** Backups whose place, or whose store, has lost something. */
@Tag("slow")
final class BackupDamageIT {
  /** Long enough for a file of its own. */
  private static final int BYTES = 600_000;

  private static StartedServer server;
  private static S3Client s3;

  private enum Harm {
    DELETED,
    TRUNCATED,
    CHANGED;

    void to(Path file) throws IOException {
      var content = Files.readAllBytes(file);
      content[content.length / 2] ^= 1;
      switch (this) {
        case DELETED -> Files.delete(file);
        case TRUNCATED -> Files.write(file, Arrays.copyOf(content, content.length / 2));
        case CHANGED -> Files.write(file, content);
      }
    }
  }

  @BeforeAll
  static void start() throws Exception {
    server = StartedServer.embedded();
    s3 = server.s3();
    s3.createBucket(bucket -> bucket.bucket("kept"));
    put("kept", "whole", 1);
  }

  @AfterAll
  static void stop() throws Exception {
    s3.close();
    server.close();
  }

  private static String put(String bucket, String key, int seed) {
    var content = RequestBody.fromBytes(Bytes.of(seed, BYTES));
    return s3.putObject(put -> put.bucket(bucket).key(key), content).versionId();
  }

  /** Ids are in the order of their seconds. */
  private static Manifest backup(Path place, int number) throws IOException {
    var clock = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(number - 60));
    return Backup.run(server::data, new FolderPlace(place), 1L << 32, true, clock, sentence -> {})
        .manifest();
  }

  private static List<String> problems(Path folder) throws IOException {
    var place = new FolderPlace(folder);
    return Verification.run(place, Manifest.ids(place), Clock.systemUTC()).problems();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static Path file(Path place, Manifest made, String kind) throws IOException {
    var table =
        made.groups().getLast().files().stream()
            .filter(file -> file.blobs() != null)
            .findFirst()
            .orElseThrow();
    return switch (kind) {
      case "table" -> place.resolve(table.stored());
      case "list" -> place.resolve(Objects.requireNonNull(table.blobs()).stored());
      default -> files(place.resolve(kind)).getFirst();
    };
  }

  /** Only a changed pack or table has to be found by verify first. */
  @Test
  void nextBackupCopiesAgainWhatThePlaceHasLost(@TempDir Path folder) throws Exception {
    for (var kind : List.of("packs", "directories", "table", "list")) {
      for (var harm : Harm.values()) {
        var place = folder.resolve(kind + "-" + harm);
        harm.to(file(place, backup(place, 0), kind));
        if (harm == Harm.CHANGED && List.of("packs", "table").contains(kind)) {
          assertFalse(problems(place).isEmpty(), place.toString());
        }
        var next = backup(place, 1).id();
        var found = Verification.run(new FolderPlace(place), List.of(next), Clock.systemUTC());
        assertEquals(List.of(), found.problems(), place.toString());
        assertEquals(0, backup(place, 2).blobs(), place.toString());
      }
    }
  }

  @Test
  void damageIsNamedAndLeftOut(@TempDir Path folder) throws Exception {
    s3.createBucket(bucket -> bucket.bucket("versions"));
    s3.putBucketVersioning(
        put -> put.bucket("versions").versioningConfiguration(to -> to.status("Enabled")));
    var older = put("versions", "k", 2);
    var place = folder.resolve("place");
    backup(place, 0);
    var whole = files(place.resolve("packs"));
    var lost = "versions/k (version " + put("versions", "k", 3) + ")";
    put("kept", "new\nline", 4);
    backup(place, 1);
    for (var pack : files(place.resolve("packs"))) {
      if (!whole.contains(pack)) {
        Files.write(pack, new byte[(int) Files.size(pack)]);
      }
    }
    var data = folder.resolve("data");
    var key = server.data().resolve("root-key");
    var restore = "restore --from " + place + " --data " + data + " --root-key " + key;
    var names = new String[] {lost, "kept/new\\u000aline"};
    assertFailsNaming(Coffer.run(restore.split(" ")), names);
    assertFalse(Files.exists(data));
    assertFailsNaming(Coffer.run("backup", "verify", "--to", place.toString()), names);
    assertFailsNaming(Coffer.run((restore + " --skip-damaged").split(" ")), names);
    try (var restored = StartedServer.embeddedIn(data);
        var client = restored.s3()) {
      var old = client.getObjectAsBytes(get -> get.bucket("versions").key("k").versionId(older));
      assertArrayEquals(Bytes.of(2, BYTES), old.asByteArray());
      assertThrows(
          NoSuchKeyException.class, () -> client.getObject(get -> get.bucket("versions").key("k")));
      assertEquals(
          1, client.listObjectVersions(of -> of.bucket("versions")).deleteMarkers().size());
      assertEquals(1, client.listObjectsV2(list -> list.bucket("kept")).keyCount());
    }
    var one = "restore --from " + place + " --data " + server.data() + " --bucket kept --as part";
    assertFailsNaming(Coffer.run(one.split(" ")), names[1]);
    assertFalse(s3.listBuckets().buckets().stream().anyMatch(made -> made.name().equals("part")));
    assertFailsNaming(Coffer.run((one + " --skip-damaged").split(" ")), names[1]);
    assertEquals(1, s3.listObjectsV2(list -> list.bucket("part")).keyCount());
    // The next backup mends the earlier ones, too.
    backup(place, 2);
    assertEquals(List.of(), problems(place));
  }

  @Test
  void unreadableObjectsAreNamedAndRestoredFromAnEarlierBackup(@TempDir Path folder)
      throws Exception {
    try (var harmed = StartedServer.embedded();
        var client = harmed.s3()) {
      client.createBucket(bucket -> bucket.bucket("harmed"));
      for (int number = 0; number < 20; number++) {
        var key = "k" + number;
        var content = RequestBody.fromBytes(Bytes.of(number, BYTES));
        client.putObject(put -> put.bucket("harmed").key(key), content);
      }
      var data = " --data " + harmed.data();
      var before = folder.resolve("before");
      var made = Coffer.run(("backup --to " + before + data).split(" "));
      assertTrue(made.endsWith("exit 0"), made);
      for (var file : files(harmed.data().resolve("chunks/blobs"))) {
        if (file.toString().endsWith(".blob")) {
          Harm.CHANGED.to(file);
        }
      }
      var after = folder.resolve("after");
      var incomplete = Coffer.run(("backup --to " + after + data).split(" "));
      assertFailsNaming(incomplete, "harmed/k0\n", "harmed/k19\n");
      // All are tried again together, not each after a pause of its own.
      assertEquals(2, incomplete.lines().filter(line -> line.endsWith("retrying")).count());
      var restore = "restore --from " + before + data + " --bucket harmed --overwrite";
      var mended = Coffer.run(restore.split(" "));
      assertTrue(mended.endsWith("exit 0"), mended);
      var content = client.getObjectAsBytes(get -> get.bucket("harmed").key("k7"));
      assertArrayEquals(Bytes.of(7, BYTES), content.asByteArray());
    }
  }

  private static void assertFailsNaming(String output, String... names) {
    assertTrue(output.endsWith("exit 1"), output);
    assertFalse(output.contains("kept/whole"), output);
    for (var name : names) {
      assertTrue(output.contains(name), output);
    }
  }
}
