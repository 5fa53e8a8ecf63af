package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.disk.DiskTask.Priority;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests of the order and the admission of a drive's jobs. */
final class DiskQueueTest {
  private static final BlobId BLOB = BlobId.parse("03" + "0".repeat(30));

  private final DiskQueue queue = new DiskQueue(1);

  private boolean offer(DiskTask<?> task) {
    return queue.offer(new DiskJob<>(task));
  }

  private void reads(int count, ChunkReading how) {
    for (int chunk = 0; chunk < count; chunk++) {
      assertTrue(offer(new DiskTask.Read(BLOB, chunk, how)));
    }
  }

  private List<DiskJob<?>> started() {
    return Stream.<DiskJob<?>>generate(queue::poll).takeWhile(Objects::nonNull).toList();
  }

  private static DiskTask.Append firstChunk(Priority priority) {
    var stream =
        new WriteStream(
            new FileBlob(null, BLOB, OptionalLong.empty(), false, null), priority, new HashSet<>());
    return new DiskTask.Append(stream, new byte[1], 1);
  }

  @Test
  void repairLeavesThreadsAndPlacesToClients() {
    reads(DiskQueue.WAITING_MAX, ChunkReading.VERIFIED);
    assertFalse(offer(new DiskTask.Read(BLOB, 0, ChunkReading.VERIFIED)));
    assertEquals(6, started().size());
    reads(3, ChunkReading.UNVERIFIED);
    assertEquals(
        List.of(Priority.CLIENT, Priority.CLIENT),
        started().stream().map(job -> job.task.priority()).toList());
  }

  @Test
  void repairGetsEveryFourthTurn() {
    reads(100, ChunkReading.VERIFIED);
    reads(100, ChunkReading.UNVERIFIED);
    var running = new ArrayDeque<>(started());
    var order = new StringBuilder();
    while (order.length() < 40) {
      order.append(running.element().task.priority().name().charAt(0));
      queue.completed(running.remove());
      running.addAll(started());
    }
    assertEquals("CCCB".repeat(10), order.toString());
  }

  @Test
  void jobsOfAStreamRunOneAtATime() {
    var append = firstChunk(Priority.CLIENT);
    var tasks =
        List.of(append, new DiskTask.Flush(append.stream()), new DiskTask.Abandon(append.stream()));
    tasks.forEach(this::offer);
    for (var task : tasks) {
      var started = started();
      assertEquals(List.of(task), started.stream().map(job -> job.task).toList());
      queue.completed(started.getFirst());
    }
    assertEquals(List.of(), started());
  }

  @Test
  void fullQueueRefusesOnlyNewStreams() {
    var underWay = firstChunk(Priority.BACKGROUND);
    offer(underWay);
    queue.completed(queue.poll());
    for (int count = 0; count < DiskQueue.WAITING_MAX; count++) {
      assertTrue(offer(firstChunk(Priority.BACKGROUND)));
    }
    var refused = firstChunk(Priority.BACKGROUND);
    assertFalse(offer(refused));
    assertTrue(offer(new DiskTask.Abandon(refused.stream())));
    assertTrue(offer(underWay));
    assertTrue(offer(new DiskTask.Delete(List.of(BLOB), true)));
  }

  @Test
  void streamWithARefusedChunkCannotFinish() {
    var append = firstChunk(Priority.CLIENT);
    var busy = new ChunkStoreException(ChunkStoreException.Kind.BUSY, "full");
    new DiskJob<>(append).fail(busy, _ -> {});
    assertSame(
        busy,
        assertThrows(
            ChunkStoreException.class, () -> append.stream().finishIfFree(Optional.empty())));
  }
}
