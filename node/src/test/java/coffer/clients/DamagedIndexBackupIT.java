package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.backup.format.Manifest;
import coffer.node.backup.place.FolderPlace;
import coffer.node.index.LastBackup;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Backups of a store whose index is damaged, and backups whose copy of the index is. */
@Tag("slow")
final class DamagedIndexBackupIT {
  private static final int OBJECTS = 60;
  private static final byte[] LARGE = Bytes.of(1, 600_000);

  /** In a table: what the key does not share with the one before, its trailer, the value's form. */
  private static final Pattern ROW_30 = Pattern.compile("(?s)30\\x01.{7}\\xb3");

  @TempDir private Path folder;

  @Test
  void onlyDriveIsSavedAsFarAsItIsIntact() throws Exception {
    try (var node = StartedServer.embedded()) {
      fill(node);
      var sound = folder.resolve("sound");
      assertExit(0, "backup --to %s --data %s", sound, node.data());
      assertExit(0, "backup verify --to %s", sound);
      var lastSound = lastBackup(node);
      assertEquals(Manifest.ids(new FolderPlace(sound)), List.of(lastSound.id()));
      assertEquals(lastSound.millis() / 1000, (long) node.metric("coffer_backup_last_success"));

      damageRow(node.data());
      var place = folder.resolve("damaged");
      var made = assertExit(1, "backup --to %s --data %s", place, node.data());
      assertTrue(made.contains("rows may be lost between object kept/row"), made);
      assertEquals(lastSound, lastBackup(node));
      assertExit(1, "backup verify --to %s", place);
      assertTrue(restore(1, node, place, "").contains("--skip-damaged"));
      restore(1, node, place, " --skip-damaged");
      int left = readRestored("kept");
      assertTrue(left < OBJECTS && left > OBJECTS - 10, left + " objects are left");

      // The first block of the table has the bucket's row.
      var files = Manifest.of(new FolderPlace(sound), lastSound.id()).files();
      var table =
          files.stream().max(Comparator.comparingLong(Manifest.StoredFile::bytes)).orElseThrow();
      change(sound.resolve(table.stored()), 0, 4096);
      restore(1, node, sound, " --skip-damaged");
      assertTrue(readRestored("kept") > OBJECTS - 15);

      for (var file : files) {
        if (file.name().equals("vital-rows")) {
          Files.delete(sound.resolve(file.stored()));
        }
      }
      var output = restore(1, node, sound, " --skip-damaged");
      var bucket = Pattern.compile("lost-found-\\w+").matcher(output);
      assertTrue(bucket.find(), output);
      assertTrue(readRestored(bucket.group()) > OBJECTS - 15);
    }
  }

  @Test
  void damagedTableIsTakenFromAMirror() throws Exception {

    try (var node =
        StartedServer.embedded("--drive=" + Files.createDirectory(folder.resolve("drive")))) {
      fill(node);
      JoinedNodes.await(node, status -> status.healthy());
      assertExit(0, "backup --to %s --data %s", folder.resolve("flushed"), node.data());
      damageRow(node.data());

      var place = folder.resolve("place");
      assertTrue(
          assertExit(0, "backup --to %s --data %s", place, node.data()).contains("from a mirror"));

      restore(0, node, place, "");
      assertEquals(OBJECTS, readRestored("kept"));
    }
  }

  /** For a test that has a cluster anyway. */
  static void damagedTableIsTakenFromAnotherNode(StartedServer node, Path folder) throws Exception {
    fill(node);
    assertExit(0, "backup --to %s --data %s", folder.resolve("flushed"), node.data());
    damageRow(node.data());
    assertExit(0, "backup --to %s --data %s", folder.resolve("place"), node.data());
    assertExit(0, "backup verify --to %s", folder.resolve("place"));
  }

  private static LastBackup lastBackup(StartedServer node) {
    return JoinedNodes.await(node, status -> status.lastBackup() != null).lastBackup();
  }

  static void fill(StartedServer node) {
    try (var s3 = node.s3()) {
      s3.createBucket(create -> create.bucket("kept"));
      for (int number = 0; number < OBJECTS; number++) {
        var key = "row%02d".formatted(number);
        var label = Map.of("label", "label of " + key + ".".repeat(300));
        s3.putObject(
            put -> put.bucket("kept").key(key).metadata(label), RequestBody.fromString(key));
      }
      s3.putObject(put -> put.bucket("kept").key("with-blob"), RequestBody.fromBytes(LARGE));
    }
  }

  /** Returns the number of small objects, after reading all that are listed. */
  private int readRestored(String bucket) throws Exception {
    try (var restored = StartedServer.embeddedIn(folder.resolve("restored"));
        var s3 = restored.s3()) {
      assertArrayEquals(
          LARGE, s3.getObjectAsBytes(get -> get.bucket(bucket).key("with-blob")).asByteArray());
      var listed = s3.listObjectsV2(list -> list.bucket(bucket).prefix("row")).contents();
      listed.forEach(
          object -> assertEquals(object.key(), UserClients.read(s3, bucket, object.key())));
      return listed.size();
    }
  }

  private static List<Path> tables(Path data) throws IOException {
    return Folders.list(data.resolve("index/region")).stream()
        .filter(file -> file.toString().endsWith(".sst"))
        .toList();
  }

  static void damageRow(Path data) throws IOException {
    for (var table : tables(data)) {
      var row = ROW_30.matcher(Files.readString(table, StandardCharsets.ISO_8859_1));
      if (row.find()) {
        change(table, row.end() + 100, 100);
        return;
      }
    }
    throw new AssertionError("no table has that row");
  }

  /** Writes zeros and keeps the file's time, as a failing disk does. */
  private static void change(Path file, int at, int bytes) throws IOException {
    var time = Files.getLastModifiedTime(file);
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(bytes), at);
    }
    Files.setLastModifiedTime(file, time);
  }

  private String restore(int code, StartedServer node, Path place, String more) {
    return assertExit(
        code,
        "restore --from %s --data %s --root-key %s%s",
        place,
        folder.resolve("restored"),
        node.data().resolve("root-key"),
        more);
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not on the class path.
  private static String assertExit(int code, String command, Object... arguments) {
    var output = Coffer.run(command.formatted(arguments).split(" "));
    assertTrue(output.endsWith("exit " + code), output);
    return output;
  }
}
