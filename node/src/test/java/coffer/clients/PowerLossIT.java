package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.LoopDisk.Format;
import coffer.fixture.FreePorts;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.storage.file.WriteMode;
import coffer.node.storage.file.WriteTrial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * The power fails under load: the disk keeps what was synced and nothing else. What was
 * acknowledged is there byte for byte. {@code -Dcoffer.power.rounds=N} makes a longer run of it,
 * and {@code -Dcoffer.long} takes every file system, also under a cluster of one node.
 */
@Tag("slow")
final class PowerLossIT {
  private static final int ROUNDS = Integer.getInteger("coffer.power.rounds", 2);

  /** The Raft log, RocksDB's, the journal of chunks, and the marks of how far they were flushed. */
  private static final Pattern LOGS = Pattern.compile("log_.*|.*[.](log|journal|mark)|watermark");

  private static final long SEED = Long.getLong("coffer.power.seed", System.nanoTime());

  private static final boolean LONG = Boolean.getBoolean("coffer.long");

  static Stream<Arguments> stores() {
    return LONG
        ? Stream.of(Format.values())
            .flatMap(format -> Stream.of(Arguments.of(format, false), Arguments.of(format, true)))
        : Stream.of(Arguments.of(Format.EXT4, false));
  }

  static Stream<Format> formats() {
    return LONG ? Stream.of(Format.values()) : Stream.of(Format.BTRFS);
  }

  private static String[] cluster() throws IOException {
    return new String[] {"--cluster-host=127.0.0.1", "--cluster-port=" + FreePorts.inARow(3)};
  }

  /** A start is an election, at which Ratis renames a segment and replaces the file of its vote. */
  @ParameterizedTest
  @MethodSource("formats")
  void firstStartAndElectionSurvivePowerLoss(Format format) throws Throwable {
    var large = new byte[3_000_000];
    new Random(SEED).nextBytes(large);
    try (var disk = LoopDisk.make(format, 3L << 30);
        var server = StartedServer.embeddedIn(disk.folder().resolve("data"), cluster());
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket("power"));
      s3.putObject(b -> b.bucket("power").key("before"), RequestBody.fromBytes(large));
      server.stop();
      disk.flush();
      server.startAgainAsProcess();
      s3.putObject(b -> b.bucket("power").key("after"), RequestBody.fromBytes(large));
      var before = namesAndVotes(server.data());
      disk.cutPower();
      server.kill();
      disk.remount();
      assertEquals(before, namesAndVotes(server.data()));

      server.startAgainEmbedded();
      for (var key : List.of("before", "after")) {
        assertArrayEquals(
            large, s3.getObjectAsBytes(b -> b.bucket("power").key(key)).asByteArray());
      }
    }
  }

  /** Of the region's log. A start would repair both, and so hide that they were not durable. */
  private static List<Object> namesAndVotes(Path data) throws IOException {
    var log = new RaftFolder(data.resolve("raft")).log(RaftFolder.groupId("region"));
    return List.of(
        SegmentFile.named(log),
        LogFiles.readVote(log),
        HexFormat.of().formatHex(Files.readAllBytes(log.resolve("raft-meta.conf"))));
  }

  /** One buffer in four is aligned to such blocks by chance, and would pass the trial. */
  @Test
  void noFirstStartChoosesDirectWritesForLargeBlocks() throws IOException {
    try (var disk = LoopDisk.make(Format.XFS_16_KIB_BLOCKS, 1L << 30)) {
      for (int start = 0; start < 40; start++) {
        var folder = Files.createDirectory(disk.folder().resolve("chunks-" + start));
        assertEquals(WriteMode.CACHED, WriteTrial.of(folder));
      }
    }
  }

  @ParameterizedTest(name = "{0}, cluster: {1}")
  @MethodSource("stores")
  void acknowledgedWritesSurvivePowerLoss(Format format, boolean cluster) throws Throwable {
    var random = new Random(SEED);
    try (var disk = LoopDisk.make(format, 3L << 30)) {
      var server =
          StartedServer.startIn(disk.folder().resolve("data"), cluster ? cluster() : new String[0]);
      try (var s3 = server.s3();
          var kms = server.kms()) {
        // Cut at once: what the first start made must not change its identity later.
        var bucket = DirectoryBuckets.create(s3, "power");
        var arn = kms.createKey(b -> b.description("power")).keyMetadata().arn();
        DirectoryBuckets.encryptWithKms(s3, bucket, arn);
        var identity = Files.readString(server.data().resolve("identity"));
        cut(disk, server);
        assertEquals(identity, Files.readString(server.data().resolve("identity")));

        var workload = new Workload(bucket, 6, SEED);
        for (int round = 0; round < ROUNDS; round++) {
          workload.verify(s3);
          assertEquals(arn, keyOf(s3, bucket));
          workload.runWhile(
              s3,
              () -> {
                TimeUnit.MILLISECONDS.sleep(800 + random.nextInt(2500));
                try {
                  disk.cutPower();
                } catch (Throwable refused) {
                  throw new IllegalStateException(refused);
                }
                TimeUnit.MILLISECONDS.sleep(random.nextInt(500));
                server.kill();
              });
          disk.remount();
          server.startAgain();
        }
        workload.verify(s3);
        assertEquals(arn, keyOf(s3, bucket));
        assertTrue(workload.acknowledged() > ROUNDS, workload.acknowledged() + " calls");
        System.out.println(
            "power, " + format + ": " + workload.acknowledged() + " calls, " + ROUNDS + " cuts");
      } catch (SdkException failed) {
        throw new AssertionError("seed " + SEED + "\n" + server.log(), failed);
      } finally {
        server.close();
      }
    }
  }

  /**
   * A node that was killed has written what it did not flush; the next one reads that, and builds
   * on it. So do two more that are killed while they start. Here nothing of its logs was flushed.
   */
  @Test
  void recoveredDataSurvivesSubsequentPowerLoss() throws Throwable {
    var workload = new Workload(DirectoryBuckets.name("built-on"), 2, SEED);
    try (var disk = LoopDisk.make(1L << 30);
        var killed = StartedServer.start();
        var s3 = killed.s3()) {
      DirectoryBuckets.create(s3, "built-on");
      workload.runWhile(
          s3,
          () -> {
            TimeUnit.MILLISECONDS.sleep(500);
            killed.kill();
          });
      disk.copyUnflushed(killed.data(), "data", LOGS.asMatchPredicate());
      var server = StartedServer.startIn(disk.folder().resolve("data"));
      try (var again = server.s3()) {
        server.killDuringStart(200);
        server.killDuringStart(400);
        server.startAgain();
        workload.verify(again);
        workload.runWhile(again, () -> TimeUnit.MILLISECONDS.sleep(100));
        cut(disk, server);
        workload.verify(again);
      } catch (SdkException | IllegalStateException failed) {
        throw new AssertionError("seed " + SEED + "\n" + server.log(), failed);
      } finally {
        server.close();
      }
    }
  }

  private static void cut(LoopDisk disk, StartedServer server) throws Throwable {
    disk.cutPower();
    server.kill();
    disk.remount();
    server.startAgain();
  }

  private static String keyOf(software.amazon.awssdk.services.s3.S3Client s3, String bucket) {
    return s3.getBucketEncryption(b -> b.bucket(bucket))
        .serverSideEncryptionConfiguration()
        .rules()
        .getFirst()
        .applyServerSideEncryptionByDefault()
        .kmsMasterKeyID();
  }
}
