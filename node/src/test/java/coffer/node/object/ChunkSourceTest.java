package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.StoredRange;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests of read-ahead and its cancellation. */
final class ChunkSourceTest {
  private static final int CHUNKS = 5;

  private static ActorSystem system;

  private final CiphertextBuffers buffers =
      new CiphertextBuffers(CHUNKS * (long) BlobStore.CHUNK_BYTES);
  private final HeldBlob blob = new HeldBlob();

  @BeforeAll
  static void start() {
    system = ActorSystem.create("chunk-source-test");
  }

  @AfterAll
  static void terminate() {
    system.terminate();
  }

  /** A blob whose reads complete when the test permits it; each chunk is filled with its number. */
  private final class HeldBlob implements BlobReader {
    private final List<CompletableFuture<byte[]>> reads = new ArrayList<>();
    private final List<byte[]> arrays = new ArrayList<>();

    @Override
    public synchronized CompletionStage<Reading> read(int chunk, StoredRange wanted) {
      var array = buffers.take(BlobStore.CHUNK_BYTES);
      array[0] = (byte) chunk;
      arrays.add(array);
      reads.add(new CompletableFuture<>());
      notifyAll();
      return reads.getLast().thenApply(Sound::new);
    }

    /** Waits until the chunk has been requested. */
    synchronized CompletableFuture<byte[]> asked(int read) throws InterruptedException {
      while (reads.size() <= read) {
        wait(10_000);
      }
      return reads.get(read);
    }

    synchronized int count() {
      return reads.size();
    }

    synchronized byte[] array(int read) {
      return arrays.get(read);
    }

    void give(int read) throws InterruptedException {
      asked(read).complete(array(read));
    }
  }

  private record Sound(byte[] bytes) implements BlobReader.Reading {
    @Override
    public void proved() {}

    @Override
    public CompletionStage<BlobReader.Reading> another() {
      throw new AssertionError("nothing here is damaged");
    }
  }

  private Source<Integer, ?> source() {
    var copies =
        new ReplicaReads(
            Samples.extent(1, 1, 5_000_000, Samples.run(1)),
            blob,
            new StoredRange(0, CHUNKS * (long) BlobStore.CHUNK_BYTES),
            buffers,
            (stored, chunk) -> ByteString.fromArray(new byte[] {stored[0], (byte) chunk}),
            lost -> {});
    return Source.fromGraph(new ChunkSource(copies, 0, CHUNKS - 1, 2))
        .map(plain -> plain.apply(0) * 10 + plain.apply(1));
  }

  @Test
  void readsTwoChunksAheadInOrder() throws Exception {
    var all = source().runWith(Sink.seq(), system).toCompletableFuture();
    blob.asked(1);
    assertEquals(2, blob.count());
    blob.give(1);
    blob.give(0);
    for (int read = 2; read < CHUNKS; read++) {
      blob.give(read);
    }
    assertEquals(List.of(0, 11, 22, 33, 44), all.get(10, TimeUnit.SECONDS));
  }

  @Test
  void buffersAreReleasedAfterCancellation() throws Exception {
    var first = source().runWith(Sink.head(), system).toCompletableFuture();
    blob.give(0);
    assertEquals(0, first.get(10, TimeUnit.SECONDS));
    blob.give(1);
    blob.give(2);
    var again = Collections.newSetFromMap(new IdentityHashMap<byte[], Boolean>());
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    while (!again.containsAll(blob.arrays) && System.nanoTime() < deadline) {
      again.add(buffers.take(BlobStore.CHUNK_BYTES));
    }
    assertTrue(again.containsAll(blob.arrays));
    assertEquals(3, blob.count());
  }

  @Test
  void failedReadFailsStream() throws Exception {
    var all = source().runWith(Sink.seq(), system).toCompletableFuture();
    blob.asked(0).completeExceptionally(new StoreException(Failure.UNAVAILABLE));
    var failed = assertThrows(ExecutionException.class, () -> all.get(10, TimeUnit.SECONDS));
    var cause = assertInstanceOf(StoreException.class, failed.getCause());
    assertEquals(Failure.UNAVAILABLE, cause.failure());
  }
}
