package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.ReadOnlyGate;
import coffer.node.config.DataFolder;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A standalone store on a disk that is read-only, full, or another user's. Needs root. */
@Tag("slow")
final class UnwritableStoreIT {
  private static final String BUCKET = "kept";
  private static final List<Integer> SIZES = List.of(1000, 100_000, 1_000_000);
  private static final int NOBODY = 65534;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readOnlyStoreIsReadAndBackedUp(boolean mirrored) throws Exception {
    try (var disk = LoopDisk.make(1L << 30)) {
      var data = disk.folder().resolve("data");
      var drives =
          mirrored
              ? new String[] {"--drive=" + Files.createDirectory(disk.folder().resolve("drive"))}
              : new String[0];
      var server = StartedServer.embeddedIn(data, drives);
      try (var s3 = server.s3()) {
        s3.createBucket(b -> b.bucket(BUCKET));
        SIZES.forEach(size -> put(s3, "k" + size, size));
        server.stop();
        var key = Files.copy(data.resolve("root-key"), folder.resolve("key"));
        Files.write(data.resolve("root-key"), new byte[33]);
        disk.makeReadOnly();
        server.startAgain();

        assertReadable(s3);
        assertRefusedAsReadOnly(() -> put(s3, "new", 100_000));
        assertRefusedAsReadOnly(() -> s3.deleteObject(b -> b.bucket(BUCKET).key("k1000")));
        var status = Coffer.run("status", "--data=" + data);
        assertTrue(status.contains("STORE_READ_ONLY"), status);
        assertSucceeds("backup", "--data=" + data, "--to=" + folder.resolve("backup"));
        assertSucceeds("backup", "verify", "--to=" + folder.resolve("backup"), "--root-key=" + key);
      } finally {
        server.stop();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"blocks, 1", "inodes, 1", "blocks, 6"})
  void storeWithoutRoomStartsAndWritesWhenRoomReturns(String lacking, int drives) throws Exception {
    var options =
        IntStream.range(1, drives)
            .mapToObj(number -> "--drive=" + folder.resolve("drive" + number))
            .toArray(String[]::new);
    try (var disk = LoopDisk.make(512L << 20);
        var server = StartedServer.embeddedIn(disk.folder().resolve("data"), options);
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
      SIZES.forEach(size -> put(s3, "k" + size, size));
      server.stop();
      if (lacking.equals("inodes")) {
        disk.takeAllInodes();
      } else {
        disk.takeAllBlocks();
      }
      server.startAgain();

      assertReadable(s3);
      assertRefusedAsReadOnly(() -> put(s3, "new", 1000));
      Supplier<String> status = () -> Coffer.run("status", "--data=" + server.data());
      HealthPages.await(
          status, said -> said.contains("STORE_READ_ONLY") && said.contains("DISK_FULL"));
      assertSucceeds("backup", "--data=" + server.data(), "--to=" + folder.resolve("backup"));

      Folders.delete(disk.folder().resolve("ballast"));
      HealthPages.await(
          status,
          said ->
              said.contains("unavailable: 0, lost: 0")
                  && Stream.of("STORE_READ_ONLY", "_FULL", "OUT_OF_SERVICE")
                      .noneMatch(said::contains));
      HealthPages.await(() -> answers(s3) && takesWrites(s3), taken -> taken);
      SIZES.forEach(size -> put(s3, "new" + size, size));
      assertReadable(s3);
    }
  }

  @Test
  void blobsThatNeedReadOnlyDrivesAreAvailableAndKeepTheseDrives() throws Exception {
    try (var first = LoopDisk.make(512L << 20);
        var second = LoopDisk.make(512L << 20);
        var server =
            StartedServer.embeddedIn(
                folder.resolve("data"), "--drive=" + first.folder(), "--drive=" + second.folder());
        var s3 = server.s3()) {
      var data = "--data=" + server.data();
      HealthPages.await(() -> Coffer.run("status", data), said -> said.contains("code 2+1"));
      s3.createBucket(b -> b.bucket(BUCKET));
      SIZES.forEach(size -> put(s3, "k" + size, size));
      server.stop();
      first.makeReadOnly();
      second.makeReadOnly();
      server.startAgain();

      HealthPages.await(
          () -> Coffer.run("status", data),
          said ->
              said.contains("BLOBS_ON_READ_ONLY_DRIVES")
                  && said.contains("unavailable: 0, lost: 0"));
      assertReadable(s3);
      var refusal = Coffer.run("drive", "remove", first.folder().toString(), data);
      assertTrue(refusal.contains("only with drives that take no writes"), refusal);
      assertSucceeds("check", "--deep", data);
    }
  }

  /** The first size is stored in the index, and the second in the drive's journal. */
  @ParameterizedTest
  @ValueSource(ints = {15 << 10, 400 << 10})
  void deletingSmallObjectsFromAFullStoreLetsWritesResume(int size) throws Exception {
    var config =
        Files.writeString(
            folder.resolve("coffer.conf"),
            "lifecycle { garbage-grace = 1s, garbage-interval = 1s }");
    try (var disk = LoopDisk.make(256L << 20);
        var server = StartedServer.embeddedIn(disk.folder().resolve("data"), "--config=" + config);
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
      var keys = IntStream.range(0, (28 << 20) / size).mapToObj(number -> "k" + number).toList();
      keys.parallelStream().forEach(key -> put(s3, key, size));
      if (size < 16 << 10) {
        // The restart moves the rows from memory to the disk.
        server.restart();
      }
      disk.leaveFree(disk.folder().toFile().getTotalSpace() / 4);
      HealthPages.await(() -> takesWrites(s3), taken -> !taken);

      var objects = keys.stream().map(key -> ObjectIdentifier.builder().key(key).build());
      objects
          .gather(Gatherers.windowFixed(1000))
          .forEach(
              some ->
                  assertEquals(
                      List.of(),
                      s3.deleteObjects(b -> b.bucket(BUCKET).delete(d -> d.objects(some)))
                          .errors()));
      HealthPages.await(() -> takesWrites(s3), taken -> taken);
    }
  }

  @Test
  void rootLeavesNoFileThatTheOwnerCannotUse() throws Exception {
    try (var disk = LoopDisk.make(256L << 20);
        var server = StartedServer.embeddedIn(disk.folder().resolve("data"))) {
      var data = "--data=" + server.data();
      var place = Files.createDirectory(disk.folder().resolve("backup"));
      var empty = Files.createDirectory(disk.folder().resolve("empty"));
      Files.setAttribute(place, "unix:uid", NOBODY);
      assertSucceeds("backup", data, "--to=" + place);
      assertEquals(List.of(), filesOfRoot(place));
      server.stop();
      for (var file : filesOfRoot(disk.folder())) {
        Files.setAttribute(file, "unix:uid", NOBODY);
      }

      for (var command :
          List.of(
              "serve --port=0 " + data,
              "recover --yes " + data,
              "root-key rotate " + data,
              "init --cluster-host=127.0.0.1 " + data,
              "serve --port=0 --data=" + empty,
              "restore --from=" + place + " --data=" + empty)) {
        var said = Coffer.run(command.split(" ", -1));
        assertTrue(said.contains("sudo -u") && said.endsWith("exit 1"), command + ": " + said);
      }
      // This creates the certificate authority.
      assertSucceeds("token", data);
      assertSucceeds("audit", "verify", data);
      assertEquals(List.of(), filesOfRoot(disk.folder()));

      // The empty folder of a person, as a container gets it by a bind mount, is accepted.
      Files.setAttribute(empty, "unix:uid", 1000);
      DataFolder.open(empty, "zone").close();
      DataFolder.open(empty, "zone").close();
    }
  }

  private static List<Path> filesOfRoot(Path tree) throws IOException {
    var found = new ArrayList<Path>();
    if (Files.getAttribute(tree, "unix:uid").equals(0)) {
      found.add(tree);
    }
    for (var file : Folders.list(tree)) {
      found.addAll(filesOfRoot(file));
    }
    return found;
  }

  private static void put(S3Client s3, String key, int size) {
    s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(Bytes.of(size, size)));
  }

  private static boolean answers(S3Client s3) {
    try {
      return s3.listBuckets().hasBuckets();
    } catch (SdkException restarting) {
      return false;
    }
  }

  private static boolean takesWrites(S3Client s3) {
    try {
      put(s3, "trial", 1000);
      return true;
    } catch (S3Exception refused) {
      assertEquals(503, refused.statusCode());
      return false;
    }
  }

  private static void assertReadable(S3Client s3) {
    for (int size : SIZES) {
      assertArrayEquals(
          Bytes.of(size, size),
          s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("k" + size)).asByteArray());
    }
  }

  private static void assertRefusedAsReadOnly(Runnable write) {
    assertEquals(
        ReadOnlyGate.MESSAGE,
        assertThrows(S3Exception.class, write::run).awsErrorDetails().errorMessage());
  }

  private static void assertSucceeds(String... words) {
    var said = Coffer.run(words);
    assertTrue(said.endsWith("exit 0"), said);
  }
}
