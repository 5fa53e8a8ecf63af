package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.BlobWriter;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.ReadTarget;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of a disk through its actor. */
@Timeout(120)
final class DiskTest {
  private static final int LENGTH = 70_000;
  private static final int READERS = DiskQueue.depth(DiskTask.Kind.READ, 1);

  @TempDir Path folder;

  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "disk-test");

  @AfterEach
  void stop() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  private static String stored(Disk disk, int length) {
    var blob = disk.newBlobId(OptionalLong.of(length));
    var writer = disk.begin(blob, OptionalLong.of(length));
    writer.append(new byte[length], length).toCompletableFuture().join();
    writer.finish().toCompletableFuture().join();
    return blob;
  }

  /** Starts reads that hang until the gate opens, and returns once they have their threads. */
  private static void hangReads(Disk disk, String blob, int count, CompletableFuture<byte[]> gate)
      throws InterruptedException {
    var begun = new CountDownLatch(count);
    var hanging =
        new ReadTarget(
            LENGTH,
            () -> {
              begun.countDown();
              return gate.join();
            });
    IntStream.range(0, count).forEach(_ -> disk.read(blob, 0, hanging));
    begun.await();
  }

  private static Kind failure(CompletionStage<?> call) {
    var failed = assertThrows(CompletionException.class, call.toCompletableFuture()::join);
    return ((ChunkStoreException) failed.getCause()).kind();
  }

  @Test
  void readsPassOneThatHangs() throws Exception {
    var gate = new CompletableFuture<byte[]>();
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var blob = stored(disk, LENGTH);
      try {
        hangReads(disk, blob, 1, gate);
        for (int read = 0; read < 3 * READERS; read++) {
          assertArrayEquals(new byte[LENGTH], disk.read(blob, 0).toCompletableFuture().get());
        }
      } finally {
        gate.complete(new byte[LENGTH]);
      }
    }
  }

  @Test
  void hungDriveBlocksNeitherAnotherNorShutdown(@TempDir Path second) throws Exception {
    var gate = new CompletableFuture<byte[]>();
    try (var hung = Disk.open(folder, Clock.systemUTC(), system, new Workers());
        var sound = Disk.open(second, Clock.systemUTC(), system, new Workers())) {
      var blob = stored(hung, LENGTH);
      try {
        hangReads(hung, blob, READERS, gate);
        var waiting =
            IntStream.range(0, DiskQueue.WAITING_MAX).mapToObj(_ -> hung.read(blob, 0)).toList();
        assertEquals(Kind.BUSY, failure(hung.read(blob, 0)));
        assertEquals(1, held(sound, stored(sound, LENGTH)));
        stop();
        waiting.forEach(read -> assertEquals(Kind.CLOSED, failure(read)));
        assertEquals(Kind.CLOSED, failure(sound.read(blob, 0)));
      } finally {
        gate.complete(new byte[LENGTH]);
      }
    }
  }

  @Test
  void writerIsAbandonedAfterItsDiskHasClosed() throws Exception {
    var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers());
    var writer = disk.begin(disk.newBlobId(OptionalLong.empty()), OptionalLong.empty());
    writer.append(new byte[LENGTH], LENGTH).toCompletableFuture().get();
    disk.close();
    assertEquals(Kind.CLOSED, failure(writer.finish()));
    writer.abandon();
    while (disk.isWriting()) {
      Thread.sleep(1);
    }
  }

  @Test
  void interruptedCallerKeepsItsInterruptAndGetsItsAnswer() {
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var blob = stored(disk, LENGTH);
      for (int round = 0; round < 100; round++) {
        Thread.currentThread().interrupt();
        var read = disk.read(blob, 0).toCompletableFuture();
        assertTrue(Thread.interrupted());
        assertEquals(LENGTH, read.join().length);
      }
    }
  }

  /** Blobs that are finished during a flush share the next one. */
  @Test
  void blobsFinishedTogetherAreComplete() {
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var blobs = new ArrayList<String>();
      var finished = new ArrayList<CompletableFuture<Void>>();
      for (int number = 0; number < 200; number++) {
        var bytes = new byte[20_000 + number];
        var blob = disk.newBlobId(OptionalLong.of(bytes.length));
        var writer = disk.begin(blob, OptionalLong.of(bytes.length));
        writer.append(bytes, bytes.length);
        blobs.add(blob);
        finished.add(writer.finish().toCompletableFuture());
      }
      finished.forEach(CompletableFuture::join);
      var held = disk.held(blobs).toCompletableFuture().join();
      assertEquals(200, Arrays.stream(held).sum());
      assertTrue(blobs.stream().noneMatch(disk::isOpen));
      for (int number = 0; number < 200; number++) {
        assertEquals(
            20_000 + number, disk.read(blobs.get(number), 0).toCompletableFuture().join().length);
      }
    }
  }

  private static void write(BlobWriter writer, int length) {
    writer.append(new byte[length], length).toCompletableFuture().join();
    writer.finish().toCompletableFuture().join();
  }

  private static int held(Disk disk, String blob) {
    return disk.held(List.of(blob)).toCompletableFuture().join()[0];
  }

  /** Simulates a node that has just started and fetches blobs that others are still sending. */
  @ParameterizedTest
  @ValueSource(ints = {70_000, 9_000_000})
  void fetchedBlobSurvivesLateWriter(int storedBytes) {
    var length = Math.min(storedBytes, ChunkLayout.CHUNK_BYTES);
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var blob = disk.newBlobId(OptionalLong.of(storedBytes));
      var fetched = disk.replace(blob, OptionalLong.of(length));
      var early = disk.receive(blob, OptionalLong.of(length));
      assertThrows(CompletionException.class, () -> write(early, length));
      early.abandon();
      write(fetched, length);
      assertEquals(1, held(disk, blob));

      var late = disk.receive(blob, OptionalLong.of(length));
      late.append(new byte[length], length).toCompletableFuture().join();
      late.abandon();
      while (disk.isOpen(blob)) {
        Thread.onSpinWait();
      }
      assertEquals(1, held(disk, blob));
      write(disk.receive(blob, OptionalLong.of(length)), length);
      assertEquals(1, held(disk, blob));
    }
  }

  @Test
  void blobBeingReceivedIsNotFetched() {
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var blob = disk.newBlobId(OptionalLong.of(70_000));
      var received = disk.receive(blob, OptionalLong.of(70_000));
      received.append(new byte[70_000], 70_000).toCompletableFuture().join();
      var fetched = disk.replace(blob, OptionalLong.of(70_000));
      assertThrows(CompletionException.class, () -> write(fetched, 70_000));
      fetched.abandon();
      assertTrue(disk.isOpen(blob));
      received.finish().toCompletableFuture().join();
      assertEquals(1, held(disk, blob));
    }
  }
}
