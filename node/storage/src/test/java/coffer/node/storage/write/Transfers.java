package coffer.node.storage.write;

import static coffer.node.storage.MemoryCluster.REGION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.placement.ClusterView;
import coffer.node.storage.BlobReader;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import coffer.node.storage.StoredRange;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.CodingCounts;
import coffer.node.storage.erasure.CodingResources;
import coffer.node.storage.erasure.StripeMemory;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.store.LayoutBlobStore;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The uploads and downloads of a {@link MemoryCluster}, and the memory that its nodes share for
 * them. Arrays that return to a pool are overwritten.
 */
public final class Transfers {
  public static final int CHUNK = BlobStore.CHUNK_BYTES;
  private static final byte[] RANDOM = new byte[44 << 20];

  static {
    new Random(51).nextBytes(RANDOM);
  }

  /** The chunk arrays that writers have given back. */
  public final List<byte[]> reused = new ArrayList<>();

  public final CodingResources resources;
  public boolean decodesFast = true;

  private final MemoryCluster cluster;

  /**
   * @param memory the bytes of each budget
   */
  public Transfers(MemoryCluster cluster, long memory) {
    this.cluster = cluster;
    resources =
        new CodingResources(
            Runnable::run,
            () -> decodesFast,
            cluster.time::nanoTime,
            cluster.time::unless,
            new CiphertextBuffers(32L * CHUNK),
            new StripeMemory(memory),
            new StripeMemory(memory),
            new StripeMemory(memory),
            new CodingCounts());
  }

  /** Creates a node's store, which codes on the caller's thread and goes by the cluster's time. */
  public LayoutBlobStore blobStore(
      LocalBlobs disk,
      ChunkCalls calls,
      ClusterView view,
      DamageReports reports,
      Optional<LayoutBlobStore.Index> index) {
    return new LayoutBlobStore(disk, calls, view, reports, new MinRedundancy(0), index, resources);
  }

  /** Lets every writer look at its nodes and its client so many times. */
  public void look(int times) {
    for (int look = 0; look < times; look++) {
      cluster.pass(QuorumWriter.POLL_INTERVAL);
    }
  }

  /** The bytes of every blob. */
  public static byte[] content(long from, long to) {
    return Arrays.copyOfRange(RANDOM, (int) from, (int) to);
  }

  public CompletableFuture<Void> append(BlobWriter writer, int chunk, long length) {
    var bytes = content((long) chunk * CHUNK, Math.min(length, (chunk + 1L) * CHUNK));
    Consumer<byte[]> reuse =
        array -> {
          Arrays.fill(array, (byte) 7);
          reused.add(array);
        };
    return writer.append(bytes, bytes.length, reuse).toCompletableFuture();
  }

  /** Writes like a caller that waits for each stage. */
  public CompletableFuture<String> upload(BlobWriter writer, long length) {
    return upload(writer, 0, length);
  }

  /** Writes the rest, from a chunk on. */
  public CompletableFuture<String> upload(BlobWriter writer, int from, long length) {
    return append(writer, from, Math.toIntExact(Math.ceilDiv(length, CHUNK)), length)
        .thenCompose(nothing -> writer.finish())
        .thenApply(nothing -> writer.blobId());
  }

  /** Appends the chunks from one up to another, which is not included. */
  public CompletableFuture<Void> append(BlobWriter writer, int from, int to, long length) {
    var all = CompletableFuture.<Void>completedFuture(null);
    for (int chunk = from; chunk < to; chunk++) {
      int number = chunk;
      all = all.thenCompose(nothing -> append(writer, number, length));
    }
    return all;
  }

  public CompletableFuture<String> upload(Node gateway, long length) {
    return upload(gateway.blobs.begin(REGION, OptionalLong.of(length)), length);
  }

  public String write(long length) {
    return get(upload(cluster.node(0), length));
  }

  /** Reads a range in order; like a tag, the comparison with the content rejects wrong bytes. */
  public CompletableFuture<Void> download(BlobReader reader, StoredRange range) {
    var all = CompletableFuture.<Void>completedFuture(null);
    for (int chunk = range.firstChunk(); chunk <= range.lastChunk(); chunk++) {
      var part = range.within(chunk, chunk);
      all =
          all.thenCompose(nothing -> reader.read(part.firstChunk(), range))
              .thenCompose(reading -> authenticate(reading, part));
    }
    return all;
  }

  public CompletableFuture<Void> download(Node gateway, String blob, long length) {
    return download(gateway.blobs.open(REGION, blob, length), new StoredRange(0, length));
  }

  private CompletionStage<Void> authenticate(BlobReader.Reading reading, StoredRange part) {
    var bytes = reading.bytes();
    int from = (int) (part.from() % CHUNK);
    int to = from + (int) (part.to() - part.from());
    if (to > bytes.length
        || !Arrays.equals(bytes, from, to, RANDOM, (int) part.from(), (int) part.to())) {
      return reading.another().thenCompose(other -> authenticate(other, part));
    }
    Arrays.fill(bytes, (byte) 7);
    resources.buffers().give(bytes);
    reading.proved();
    return CompletableFuture.completedFuture(null);
  }

  /** Nothing is half written, and no memory is reserved. */
  public void assertIdle() {
    cluster.nodes.stream()
        .filter(node -> !node.down)
        .forEach(node -> assertEquals(Set.of(), node.disk.open));
    assertEquals(0, resources.writing().reserved());
    assertEquals(0, resources.decoding().reserved());
    assertEquals(0, resources.ahead().reserved());
  }

  public static <T extends @Nullable Object> T get(CompletionStage<T> stage) {
    assertTrue(stage.toCompletableFuture().isDone(), "it still waits");
    return stage.toCompletableFuture().join();
  }

  public static StoreException refusal(CompletionStage<?> stage) {
    var failed = assertThrows(CompletionException.class, () -> get(stage));
    return assertInstanceOf(StoreException.class, failed.getCause());
  }
}
