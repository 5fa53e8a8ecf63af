package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.status.ClusterStatus;
import coffer.node.peer.placement.PieceId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Three nodes with three drives each: objects as 5+4, with a damaged shard and without a node. */
@StartsCluster
@Timeout(400)
final class ErasureCodingIT {
  private static final String BUCKET = "coded";
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final byte[] LARGE = Bytes.of(1, 16 << 20);
  private static final byte[] LONG = Bytes.of(3, 40 << 20);
  private static final byte[] ODD = Bytes.of(2, 7_654_321);

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void objectsTakeLessRoomAndSurviveANode() throws Exception {
    try (var cluster = StartedCluster.withDrives(1, 3, 3);
        var s3 = cluster.s3(1, 1);
        var other = cluster.s3(1, 2)) {
      cluster.await(1, 1, ErasureCodingIT::isCoded, PATIENCE);
      var zone = cluster.data(1, 1).resolveSibling("");
      s3.createBucket(b -> b.bucket(BUCKET));

      put(s3, "large", LARGE);
      var shards = awaitNineShards(zone);
      long raw = shards.stream().mapToLong(file -> file.toFile().length()).sum();
      assertTrue(raw <= 1.85 * LARGE.length, raw + " bytes");
      assertEquals(
          9, shards.stream().map(file -> zone.relativize(file).getName(0)).distinct().count());
      assertArrayEquals(LARGE, get(other, "large"));

      var damaged =
          shards.stream().filter(file -> piece(file).number() == 2).findAny().orElseThrow();
      BlobDamage.flip(damaged, 1_500_000);
      // A whole download may do without that shard.
      var cell =
          other.getObjectAsBytes(b -> b.bucket(BUCKET).key("large").range("bytes=7500000-7999999"));
      assertArrayEquals(Arrays.copyOfRange(LARGE, 7_500_000, 8_000_000), cell.asByteArray());
      assertArrayEquals(LARGE, get(other, "large"));

      put(s3, "odd", ODD);
      putAround(s3, "interrupted", () -> cluster.kill(1, 3));
      assertArrayEquals(LONG, get(other, "interrupted"));
      assertArrayEquals(ODD, get(s3, "odd"));
      var range =
          other.getObjectAsBytes(b -> b.bucket(BUCKET).key("odd").range("bytes=1000000-6999999"));
      assertArrayEquals(Arrays.copyOfRange(ODD, 1_000_000, 7_000_000), range.asByteArray());

      put(s3, "degraded", LARGE);
      assertArrayEquals(LARGE, get(other, "degraded"));
      var pages = new HealthPages(cluster.url(1, 1));
      assertTrue(pages.metric("coffer_coded_writes_total{form=\"copies\"}").orElseThrow() > 0);
      assertTrue(pages.metric("coffer_coded_writes_total{form=\"shards\"}").orElseThrow() > 0);
    }
  }

  private static boolean isCoded(ClusterStatus status) {
    var layout = status.layout();
    return status.healthy()
        && !layout.scopes().isEmpty()
        && layout.scopes().stream()
            .allMatch(scope -> "5+4".equals(scope.code()) && scope.nodes().size() == 3);
  }

  /** The ninth may come after the answer. */
  private static List<Path> awaitNineShards(Path zone) throws IOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try (var files = Files.walk(zone)) {
        var shards =
            files
                .filter(file -> file.getFileName().toString().matches("[0-9a-f]{38}\\.blob"))
                .toList();
        if (shards.size() == 9) {
          return shards;
        }
        assertTrue(System.nanoTime() < deadline, shards.toString());
      } catch (UncheckedIOException renamedMeanwhile) {
        assertTrue(System.nanoTime() < deadline, renamedMeanwhile.toString());
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private static PieceId piece(Path file) {
    return PieceId.parse(file.getFileName().toString().replace(".blob", ""));
  }

  private static void put(S3Client s3, String key, byte[] bytes) {
    s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
  }

  /** Uploads a stream that cannot be sent again, with an event after more than sockets buffer. */
  private static void putAround(S3Client s3, String key, Executable event) {
    int before = 30 << 20;
    var rest =
        new ByteArrayInputStream(LONG, before, LONG.length - before) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            if (pos == before) {
              assertDoesNotThrow(event);
            }
            return super.read(into, offset, length);
          }
        };
    var body = new SequenceInputStream(new ByteArrayInputStream(LONG, 0, before), rest);
    s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromInputStream(body, LONG.length));
  }

  private static byte[] get(S3Client s3, String key) {
    return s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray();
  }
}
