package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.cluster.status.StatusPage;
import coffer.node.index.log.TestCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** A standalone node whose only file system is frozen while a client writes. */
@Tag("slow")
final class FrozenDiskIT {
  @Test
  void nodeIsNeitherReadyNorHealthyUntilTheDiskAnswers() throws Exception {
    try (var disk = LoopDisk.make(1L << 30);
        var server = StartedServer.embeddedIn(disk.folder().resolve("data"));
        var s3 = server.s3()) {
      s3.createBucket(b -> b.bucket("frozen"));
      Runnable put =
          () ->
              s3.putObject(
                  b -> b.bucket("frozen").key("k"), RequestBody.fromBytes(Bytes.of(1, 1000)));
      put.run();
      CompletableFuture<Void> stalledPut;
      try (var _ = disk.freeze()) {
        stalledPut = CompletableFuture.runAsync(put, Thread::startVirtualThread);
        TestCluster.await("not ready", () -> !isReady(server));
        var conditions = StatusPage.ask(server.endpoint()).conditions();
        assertEquals("DISK_STALLED", conditions.getFirst().name(), conditions.toString());
      }
      stalledPut.join();
      TestCluster.await(
          "health", () -> isReady(server) && StatusPage.ask(server.endpoint()).healthy());
    }
  }

  private static boolean isReady(StartedServer server) {
    LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
    return StatusPage.isReady(server.endpoint(), Optional.empty());
  }
}
