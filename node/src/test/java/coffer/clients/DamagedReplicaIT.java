package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Bytes of one replica's files change: the others make it whole, and clients never notice. */
@Alone
@Timeout(400)
@ExtendWith(ZoneOfThree.class)
final class DamagedReplicaIT {
  private static final int OBJECTS = 12;
  private static final int[] SIZES = {300, 40_000, 1_300_000, 9_000_000};
  private static final String WIDE = "x".repeat(900);
  private static StartedCluster cluster;
  private static String bucket;

  @BeforeAll
  static void fill(StartedCluster shared) {
    cluster = shared;
    try (var s3 = cluster.s3(1, 1)) {
      bucket = DirectoryBuckets.create(s3, "damaged-replica");
      // Blobs get files once the nodes have learned from each other that all support them.
      long deadline = System.nanoTime() + Duration.ofSeconds(100).toNanos();
      do {
        assertTrue(System.nanoTime() < deadline, "no blob has a file");
        for (int number = 0; number < OBJECTS; number++) {
          var key = "k" + number;
          s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(bytes(number)));
        }
      } while (!IntStream.rangeClosed(1, 3).allMatch(DamagedReplicaIT::hasFiles));
    }
  }

  private static boolean hasFiles(int node) {
    return Files.exists(cluster.data(1, node).resolve("chunks/blobs"));
  }

  private static byte[] bytes(int number) {
    return Bytes.of(number, SIZES[number % SIZES.length]);
  }

  private static void readAllFrom(int node) {
    try (var s3 = cluster.s3(1, node)) {
      readAll(s3);
    }
  }

  private static void readAll(S3Client s3) {
    for (int number = 0; number < OBJECTS; number++) {
      var key = "k" + number;
      assertArrayEquals(
          bytes(number), s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asByteArray(), key);
    }
    assertEquals(OBJECTS, s3.listObjectsV2(b -> b.bucket(bucket)).contents().size());
  }

  /** Each 512th byte in the middle half of the file. */
  private static void damage(Path path) throws IOException {
    try (var file = new RandomAccessFile(path.toFile(), "rw")) {
      for (long at = file.length() / 4; at < file.length() * 3 / 4; at += 512) {
        file.seek(at);
        int was = file.read();
        file.seek(at);
        file.write(was ^ 0x20);
      }
    }
  }

  private static List<Path> files(Path folder, String pattern) throws IOException {
    try (var files = LiveFolder.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> file.getFileName().toString().matches(pattern))
          .filter(file -> file.toFile().length() > 0)
          .sorted()
          .toList();
    }
  }

  private static void damageAll(int node, String folder, String pattern) throws IOException {
    var files = files(cluster.data(1, node).resolve(folder), pattern);
    assertFalse(files.isEmpty(), folder);
    for (var file : files) {
      damage(file);
    }
  }

  private static double metric(int node, String prefix) throws IOException {
    try (var in = cluster.url(1, node).resolve("/-/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(prefix))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }

  private static void awaitMetric(int node, String prefix) throws IOException {
    long deadline = System.nanoTime() + Duration.ofSeconds(100).toNanos();
    while (metric(node, prefix) == 0) {
      assertTrue(System.nanoTime() < deadline, prefix);
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private static void whole(int node) {
    cluster.awaitHealthy(1, node);
    IntStream.rangeClosed(1, 3).parallel().forEach(DamagedReplicaIT::readAllFrom);
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void damagedTablesOfStoppedNodeAreReplaced() throws Exception {
    var node = cluster.leader(1);
    cluster.stop(1, node);
    damageAll(node, "index/zone", ".*\\.sst");
    damageAll(node, "chunks/blobs", ".*\\.blob");
    cluster.up();
    whole(node);
  }

  @Test
  void damagedLogIsRestoredFromPeers() throws Exception {
    cluster.kill(1, 2);
    damageAll(2, "raft", "log_.*");
    cluster.up();
    whole(2);
  }

  @Test
  void missingPartsAreRefilledFromPeers() throws Exception {
    var data = cluster.data(1, 1);
    var before = Files.readString(data.resolve("raft/peer"));
    cluster.kill(1, 1);
    // The first node has formed the groups, and must not do so again.
    for (var part : List.of("index", "chunks")) {
      Folders.delete(data.resolve(part));
      Files.createDirectories(data.resolve(part).resolve("lost+found"));
    }
    cluster.up();
    whole(1);
    assertNotEquals(before, Files.readString(data.resolve("raft/peer")));
    assertTrue(hasFiles(1));
  }

  @Test
  void damagedChunksOfRunningNodeAreRepairedOnRead() throws Exception {
    int node = 1;
    damageAll(node, "chunks/blobs", ".*\\.blob");
    readAllFrom(node);
    awaitMetric(node, "coffer_copies_damaged_total");
    awaitMetric(node, "coffer_runs_healed_total");
    whole(node);
  }

  @Test
  void damagedRowsOfRunningNodeAreReplaced() throws Exception {
    putWideRows();
    var node = cluster.leader(1);
    cluster.stop(1, node);
    var tables = files(cluster.data(1, node).resolve("index/zone"), ".*\\.sst");
    assertFalse(tables.isEmpty());
    boolean damaged = false;
    for (var table : tables) {
      damaged |= damageWideRows(table);
    }
    assertTrue(damaged);
    cluster.up();
    awaitMetric(node, "coffer_index_replaced_total");
    whole(node);
  }

  /** Rows that no start reads, in blocks of their own. */
  private static void putWideRows() {
    try (var s3 = cluster.s3(1, 1)) {
      var wide = DirectoryBuckets.create(s3, "wide-rows");
      for (int number = 0; number < 60; number++) {
        var key = "%03d".formatted(number) + WIDE;
        s3.putObject(b -> b.bucket(wide).key(key), RequestBody.fromBytes(bytes(0)));
      }
    }
  }

  /**
   * Damages the wide rows, but neither the block that they share with others nor the end of the
   * table, which describes the rest.
   *
   * @return whether there were any
   */
  private static boolean damageWideRows(Path table) throws IOException {
    var bytes = Files.readAllBytes(table);
    var text = new String(bytes, StandardCharsets.ISO_8859_1);
    int first = text.indexOf(WIDE);
    boolean damaged = false;
    for (int at = text.indexOf(WIDE, first + 16_384);
        first >= 0 && at >= 0 && at < bytes.length * 2 / 3;
        at = text.indexOf(WIDE, at + 1)) {
      bytes[at] ^= 0x20;
      damaged = true;
    }
    Files.write(table, bytes);
    return damaged;
  }
}
