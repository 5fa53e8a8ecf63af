package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.BlobWriter;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the thread that reads, and of blobs that are finished simultaneously. */
final class DiskTest {
  @TempDir Path folder;

  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "disk-test");

  @AfterEach
  void stop() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  private static String stored(Disk disk, int length) {
    var blob = disk.newBlobId(OptionalLong.of(length), true);
    var writer = disk.begin(blob, OptionalLong.of(length));
    writer.append(new byte[length], length).toCompletableFuture().join();
    writer.finish().toCompletableFuture().join();
    return blob;
  }

  /** Records the thread that requested the array. */
  private static ReadTarget target(int length, CompletableFuture<Thread> reader) {
    return new ReadTarget(
        length,
        () -> {
          reader.complete(Thread.currentThread());
          return new byte[length];
        });
  }

  @Test
  void shortChunkIsReadOnCallingThread() throws Exception {
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var small = stored(disk, 70_000);
      var large = stored(disk, 900_000);
      var reader = new CompletableFuture<Thread>();
      var read = disk.read(small, 0, target(70_000, reader)).toCompletableFuture();
      assertTrue(read.isDone());
      assertArrayEquals(new byte[70_000], read.join());
      assertEquals(Thread.currentThread(), reader.join());

      var other = new CompletableFuture<Thread>();
      disk.read(large, 0, target(900_000, other)).toCompletableFuture().join();
      assertNotEquals(Thread.currentThread(), other.join());

      var held = new CountDownLatch(1);
      var slow =
          disk.read(
              large,
              0,
              new ReadTarget(
                  900_000,
                  () -> {
                    try {
                      held.await();
                    } catch (InterruptedException e) {
                      throw new IllegalStateException(e);
                    }
                    return new byte[900_000];
                  }));
      var second = new CompletableFuture<Thread>();
      disk.read(small, 0, target(70_000, second)).toCompletableFuture().join();
      assertNotEquals(Thread.currentThread(), second.join());
      held.countDown();
      slow.toCompletableFuture().join();
    }
  }

  /** Blobs that are finished during a sync are completed by another actor. */
  @Test
  void blobsFinishedTogetherAreComplete() {
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var blobs = new ArrayList<String>();
      var finished = new ArrayList<CompletableFuture<Void>>();
      for (int number = 0; number < 200; number++) {
        var bytes = new byte[20_000 + number];
        var blob = disk.newBlobId(OptionalLong.of(bytes.length), true);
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

  @Test
  void fullQueueRefusesOnlyNewBlobs() {
    try (var disk = Disk.open(folder, Clock.systemUTC(), system, new Workers())) {
      var large = stored(disk, 900_000);
      var unknown = OptionalLong.empty();
      var chunk = new byte[ChunkLayout.CHUNK_BYTES];
      var underWay = disk.begin(disk.newBlobId(unknown, true), unknown);
      underWay.append(chunk, chunk.length).toCompletableFuture().join();
      var gate = new CompletableFuture<byte[]>();
      var blocking = new ReadTarget(900_000, gate::join);
      try {
        // Until the readers have taken a task each, places in the queue become free again.
        while (!isRefused(disk.begin(disk.newBlobId(unknown, true), unknown).append(chunk, 1))) {
          IntStream.range(0, 1024).forEach(_ -> disk.read(large, 0, blocking));
        }
        write(underWay, 1);
        assertEquals(
            2,
            disk.pieces(List.of(underWay.blobId()))
                .toCompletableFuture()
                .join()
                .getFirst()
                .chunks());
      } finally {
        gate.complete(new byte[900_000]);
      }
    }
  }

  private static boolean isRefused(CompletionStage<?> call) {
    return call.toCompletableFuture().isCompletedExceptionally();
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
      var blob = disk.newBlobId(OptionalLong.of(storedBytes), true);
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
      var blob = disk.newBlobId(OptionalLong.of(70_000), true);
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
