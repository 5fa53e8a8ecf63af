package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.StatusPage;
import coffer.node.runtime.LiveFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The repair of a standalone node, from its first further drive on. */
@Tag("slow")
final class RebuildIT {
  /** Two are packed, and the second gets a new blob. The others have files, and keep their ids. */
  private static final int[] LENGTHS = {20_000, 300_001, 600_000, 2 << 20, 3_333_333, 9_000_001};

  private static final int PHOTO = 1_234_567;
  private static final Pattern PIECE = Pattern.compile("0[34]\\p{XDigit}{30}(\\p{XDigit}{4})?.*");

  @TempDir Path folder;

  @Test
  void objectsAreConvertedOnAddedDrivesAndRebuiltOnAReplacedOne() throws Exception {
    var options = "-Dcoffer.repair.quiet.ms=0 -Dcoffer.intervals.divisor=10";
    var second = folder.resolve("second");
    var third = folder.resolve("third");
    try (var server = StartedServer.startWith(Map.of("COFFER_JAVA_OPTS", options));
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket("kept"));
      for (int length : LENGTHS) {
        s3.putObject(b -> b.bucket("kept").key("k" + length), RequestBody.fromBytes(bytes(length)));
      }

      s3.createBucket(b -> b.bucket("copies"));
      var tag =
          software.amazon.awssdk.services.s3.model.Tag.builder()
              .key("coffer:redundancy")
              .value("copies");
      s3.putBucketTagging(b -> b.bucket("copies").tagging(t -> t.tagSet(tag.build())));
      s3.putObject(b -> b.bucket("copies").key("k"), RequestBody.fromBytes(bytes(300_000)));
      drive(server, "add", second);
      drive(server, "add", third);

      for (var drive : List.of(server.data(), second, third)) {
        awaitShards(server, drive);
      }

      await(server, () -> recoded(server) > 0);
      s3.putObject(b -> b.bucket("kept").key("photo"), RequestBody.fromBytes(bytes(PHOTO)));

      Files.move(second, folder.resolve("lost"));
      await(
          server, () -> server.output().stream().anyMatch(line -> line.contains("out of service")));
      drive(server, "replace", Files.createDirectory(second));
      awaitShards(server, second);
      await(server, () -> isSettled(server));

      assertTrue(server.metric("coffer_bytes_healed_total") > 20_000_000);

      assertEquals(1, recoded(server));
      s3.deleteBucketTagging(b -> b.bucket("copies"));
      await(server, () -> recoded(server) == 2);

      Files.move(third, folder.resolve("lost too"));
      server.killAndRestartEmbedded();
      assertArrayEquals(
          bytes(PHOTO), s3.getObjectAsBytes(b -> b.bucket("kept").key("photo")).asByteArray());
      for (int length : LENGTHS) {
        assertArrayEquals(
            bytes(length),
            s3.getObjectAsBytes(b -> b.bucket("kept").key("k" + length)).asByteArray());
      }
    }
  }

  private static double recoded(StartedServer server) {
    return assertDoesNotThrow(() -> server.metric("coffer_recoded_objects_total"));
  }

  /** The copies of the packed blob have no files to look at. */
  private static boolean isSettled(StartedServer server) {
    var status = StatusPage.ask(server.endpoint(), Optional.empty());
    return status.healthy() && Objects.equals(status.blobs().moving(), 0L);
  }

  private static byte[] bytes(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  /**
   * Waits until the files of a drive are one shard of 2+1 for each blob with a file, and no copy.
   */
  private static void awaitShards(StartedServer server, Path drive) throws Exception {
    await(server, () -> codes(drive).equals(Collections.nCopies(LENGTHS.length - 2, "0201")));
  }

  private static List<String> codes(Path drive) {
    try (var files = LiveFolder.walk(drive.resolve("chunks/blobs"))) {
      return files
          .map(file -> PIECE.matcher(String.valueOf(file.getFileName())))
          .filter(Matcher::matches)
          .map(piece -> String.valueOf(piece.group(1)))
          .toList();
    } catch (IOException | UncheckedIOException changing) {
      return List.of();
    }
  }

  private static void await(StartedServer server, BooleanSupplier condition) throws Exception {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, () -> server.log());
      Thread.sleep(50);
    }
  }

  private static void drive(StartedServer server, String action, Path drive) throws Exception {
    var said = Coffer.run("drive", action, drive.toString(), "--data", server.data().toString());
    assertTrue(said.endsWith("exit 0"), said);
  }
}
