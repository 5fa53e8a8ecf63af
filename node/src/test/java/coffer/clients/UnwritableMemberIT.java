package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.fixture.FreePorts;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The only node of a cluster, on a disk that is full to the last block. Needs root. */
@Tag("slow")
final class UnwritableMemberIT {
  private static final String BUCKET = "kept";
  private static final byte[] CONTENT = Bytes.of(100_000, 1);

  @Test
  void startsByItsBallastAndDeletesAndWithoutOneWaitsForRoom() throws Exception {
    try (var starter = Executors.newSingleThreadExecutor();
        var disk = LoopDisk.make(512L << 20);
        var server =
            StartedServer.embeddedIn(
                disk.folder().resolve("data"),
                "--cluster-host=127.0.0.1",
                "--cluster-port=" + FreePorts.inARow(3));
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
      for (var key : List.of("a", "b")) {
        s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(CONTENT));
      }
      server.stop();
      // As a user without root's share of the disk would leave it.
      disk.leaveFree(0);
      server.startAgain();
      s3.deleteObject(b -> b.bucket(BUCKET).key("a"));

      server.stop();
      var filler = disk.folder().resolve("ballast");
      Files.delete(filler);
      disk.takeAllBlocks();
      var start =
          starter.submit(
              () -> {
                server.startAgain();
                return true;
              });
      try {
        assertThrows(TimeoutException.class, () -> start.get(1500, TimeUnit.MILLISECONDS));
      } finally {
        Files.delete(filler);
      }
      start.get(1, TimeUnit.MINUTES);
      var left = s3.listObjectsV2(b -> b.bucket(BUCKET)).contents();
      assertEquals(List.of("b"), left.stream().map(S3Object::key).toList());
      assertArrayEquals(CONTENT, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("b")).asByteArray());
    }
  }
}
