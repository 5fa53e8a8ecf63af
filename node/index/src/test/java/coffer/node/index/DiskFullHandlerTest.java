package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskFullHandlerTest {
  private static final ActorSystem<Void> SYSTEM =
      ActorSystem.create(Behaviors.empty(), "room-handler");

  @TempDir private Path folder;
  private final AtomicBoolean room = new AtomicBoolean(true);
  private final AtomicBoolean canElect = new AtomicBoolean(true);
  private final AtomicInteger restarts = new AtomicInteger();
  private final AtomicLong now = new AtomicLong();

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  private DiskFullHandler handler(FakeCluster cluster) {
    return new DiskFullHandler(
        Map.of("region", cluster.nodes.getFirst()),
        "peer0",
        new IndexNode.Room(room::get, restarts::incrementAndGet),
        _ -> canElect.get(),
        now::get);
  }

  private void pass(Duration time) {
    now.addAndGet(time.toNanos());
  }

  @Test
  void leaderWithFullDiskTransfersLeadershipOccasionally() throws InterruptedException {
    try (var cluster = new FakeCluster(SYSTEM, folder, 3)) {
      var handler = handler(cluster);
      cluster.lead(0);
      handler.check();
      assertTrue(cluster.nodes.get(0).leadership().leader());
      room.set(false);
      handler.check();
      assertTrue(cluster.nodes.get(2).leadership().leader());
      // The disks of the other nodes are full, too, and they have returned the leadership.
      cluster.lead(0);
      pass(Duration.ofSeconds(30));
      handler.check();
      assertTrue(cluster.nodes.get(0).leadership().leader());
      pass(Duration.ofSeconds(31));
      handler.check();
      assertFalse(cluster.nodes.get(0).leadership().leader());
    }
  }

  @Test
  void fullLeaderStaysUntilTheOthersCanElectAnother() throws InterruptedException {
    try (var cluster = new FakeCluster(SYSTEM, folder, 3)) {
      var handler = handler(cluster);
      cluster.lead(0);
      room.set(false);
      canElect.set(false);
      handler.check();
      assertTrue(cluster.nodes.getFirst().leadership().leader());
      canElect.set(true);
      handler.check();
      assertFalse(cluster.nodes.getFirst().leadership().leader());
    }
  }

  @Test
  void nodeRestartsWhenSpaceIsAvailable() throws InterruptedException {
    try (var cluster = new FakeCluster(SYSTEM, folder, 3)) {
      var handler = handler(cluster);
      pass(Duration.ofSeconds(20));
      handler.check();
      assertEquals(0, restarts.get(), "nothing has stopped");
      cluster.nodes.getFirst().stopped = true;
      room.set(false);
      handler.check();
      assertEquals(0, restarts.get(), "there is no room");
      room.set(true);
      handler.check();
      handler.check();
      assertEquals(1, restarts.get());
    }
  }

  @Test
  void nodeRestartsOnceWhenAFailedDiskTakesWritesAgain() throws IOException {
    try (var cluster = new FakeCluster(SYSTEM, folder, 1)) {
      var log = cluster.nodes.getFirst();
      var disk = Files.createDirectory(folder.resolve("disk"));
      var handler =
          new DiskFaultHandler(
              Map.of("region", log), Map.of(), List.of(disk), restarts::incrementAndGet);
      Runnable checks =
          () -> IntStream.range(0, 3 * DiskFaultHandler.TRIALS).forEach(_ -> handler.check());
      checks.run();
      log.failed(new IOException("Input/output error"));
      Files.delete(disk);
      checks.run();
      assertEquals(0, restarts.get());

      Files.createDirectory(disk);
      checks.run();
      assertEquals(1, restarts.get());
    }
  }

  @Test
  void recentlyStartedNodeDelaysRestart() throws InterruptedException {
    try (var cluster = new FakeCluster(SYSTEM, folder, 3)) {
      var handler = handler(cluster);
      cluster.nodes.getFirst().stopped = true;
      handler.check();
      assertEquals(0, restarts.get());
      pass(Duration.ofSeconds(10));
      handler.check();
      assertEquals(1, restarts.get());
    }
  }
}
