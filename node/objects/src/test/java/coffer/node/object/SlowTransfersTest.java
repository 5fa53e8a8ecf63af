package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.SealedKey.Purpose;
import coffer.kms.envelope.Segments;
import coffer.node.index.SampleBucket;
import coffer.node.index.record.Extent;
import coffer.node.storage.BlobStore;
import coffer.node.storage.CiphertextBuffers;
import coffer.node.storage.SuspectChunks;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.Body;
import coffer.store.object.Body.Digests;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Requester;
import coffer.store.object.TransferPace;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the memory, the reads and the bytes of transfers whose clients change their speed. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SlowTransfersTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("slow-transfers");
  private static final int SEGMENT = Segments.PLAIN_BYTES;
  private static final int CHUNK = 16 * SEGMENT;

  /** This is too little for any slow upload to keep its chunk in memory. */
  private static final long BUDGET = 16L * CHUNK;

  private static final Requester REQUESTER =
      new Requester(Principal.root("000000000000"), Optional.empty());

  private final MemoryBlobStore blobs = new MemoryBlobStore();
  private final MemoryKeys keys = new MemoryKeys();
  private final StreamCiphers ciphers = new StreamCiphers(keys, new ChecksumKeys(keys, () -> true));
  private final StreamBufferBudget memory = new StreamBufferBudget(BUDGET, Duration.ofSeconds(30));
  private final CiphertextBuffers buffers = new CiphertextBuffers(BUDGET);
  private final StreamReader reader =
      new StreamReader(ciphers, blobs, memory, buffers, SuspectChunks.NONE, SYSTEM.getDispatcher());
  private final StreamWriter writer =
      new StreamWriter(
          ciphers,
          blobs,
          Materializer.matFromSystem(SYSTEM),
          new RandomIds(new SecureRandom()),
          Clock.systemUTC(),
          memory,
          buffers);
  private final FakePace pace = new FakePace();
  private Purpose purpose = Purpose.OBJECT_KEY;

  private static final class FakePace implements TransferPace {
    private volatile boolean slow;
    private volatile Runnable listener = () -> {};

    /** The receipts of the pieces that were announced, by their identity. */
    private final Map<ByteString, Runnable> receipts =
        Collections.synchronizedMap(new IdentityHashMap<>());

    /** Does what a socket does: it copies the piece, and then frees it. */
    ByteString send(ByteString piece) {
      var copy = ByteString.fromArrayUnsafe(piece.toArray());
      Optional.ofNullable(receipts.remove(piece)).ifPresent(Runnable::run);
      return copy;
    }

    @Override
    public void whenSent(ByteString piece, Runnable receipt) {
      receipts.put(piece, receipt);
    }

    void setSlow(boolean now) {
      slow = now;
      if (now) {
        listener.run();
      }
    }

    @Override
    public boolean isSlow() {
      return slow;
    }

    @Override
    public void onSlow(Runnable releaseBuffers) {
      listener = releaseBuffers;
    }

    @Override
    public int pieceBytes() {
      return slow ? SEGMENT : CHUNK / 2;
    }
  }

  private record PacedBody(
      Source<ByteString, NotUsed> bytes, OptionalLong length, TransferPace pace) implements Body {
    @Override
    public CompletionStage<Digests> digests() {
      return CompletableFuture.completedFuture(new Digests(0, Optional.empty(), Optional.empty()));
    }
  }

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @AfterEach
  void nothingIsLeft() {
    await(() -> memory.left() == BUDGET && blobs.spools.open.isEmpty());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void speedMayChangeAtAnyByte(int seed) {
    var random = new Random(seed);
    purpose = seed % 2 == 0 ? Purpose.OBJECT_KEY : Purpose.DUAL_LAYER_KEY;
    blobs.cachedBytes = seed % 3 * (CHUNK + 5L * SEGMENT);
    var all = ByteString.emptyByteString();
    var extents = new ArrayList<Extent>();
    for (int length :
        new int[] {CHUNK, 100, CHUNK + 1, 0, SEGMENT + 1, 2 * CHUNK + random.nextInt(CHUNK)}) {
      var content = content(length);
      var pieces =
          Source.unfold(
              content,
              rest -> {
                int size = 1 + random.nextInt(random.nextBoolean() ? SEGMENT : 4 * SEGMENT);
                pace.setSlow(seed >= 6 || random.nextInt(4) > 0);
                return rest.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Pair.create(rest.drop(size), rest.take(size)));
              });
      extents.add(
          upload(pieces, seed / 2 % 2 == 0 ? OptionalLong.of(length) : OptionalLong.empty())
              .join());
      all = all.concat(content);
    }
    int from = random.nextInt(SEGMENT);
    var changing =
        download(extents, from)
            .map(
                piece -> {
                  pace.setSlow(random.nextInt(5) > 0);
                  return pace.send(piece);
                });
    assertArrayEquals(all.drop(from).toArray(), collect(changing).join());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4 * CHUNK})
  void downloadFillsItsOwnArraysAgainOnceTheyAreSent(int cachedBytes) {
    blobs.cachedBytes = cachedBytes;
    var extents = stored(3 * CHUNK);
    var expected = content(3 * CHUNK).toArray();
    var firsts = new ArrayList<ByteString>();
    var sent =
        download(extents, 0)
            .map(
                piece -> {
                  firsts.add(piece.take(100));
                  return pace.send(piece);
                });
    assertArrayEquals(expected, collect(sent).join());
    var overwritten = firsts.getFirst().toArray();
    assertFalse(Arrays.equals(Arrays.copyOf(expected, 100), overwritten));

    var keptWithoutReceipts = collect(download(extents, 1)).join();
    assertArrayEquals(Arrays.copyOfRange(expected, 1, expected.length), keptWithoutReceipts);
    assertArrayEquals(overwritten, firsts.getFirst().toArray());
  }

  @Test
  void fastDownloadReadsTwoChunksAheadAndKeepsTheirOrder() {
    var extents = stored(5 * CHUNK);
    var second = new CompletableFuture<Void>();
    blobs.gate = chunk -> chunk == 1 ? second : CompletableFuture.completedFuture(true);
    var all = collect(download(extents, 0));
    assertEquals(3, blobs.reads.get());
    second.complete(null);
    assertArrayEquals(content(5 * CHUNK).toArray(), all.join());
    assertEquals(5, blobs.reads.get());
  }

  @Test
  void pausedDownloadHoldsNothingAndReadsLittleAgain() {
    var resumed = new CompletableFuture<Void>();
    var begun = new CompletableFuture<Void>();
    var all =
        collect(
            download(stored(6 * CHUNK), 0)
                .mapAsync(
                    1,
                    piece -> {
                      begun.complete(null);
                      return resumed.thenApply(_ -> piece);
                    }));
    begun.join();
    assertEquals(BUDGET - Download.HELD_BYTES_MAX, memory.left());
    pace.setSlow(true);
    await(() -> memory.left() == BUDGET);
    resumed.complete(null);
    assertArrayEquals(content(6 * CHUNK).toArray(), all.join());
    assertTrue(blobs.bytesRead.get() < 9L * CHUNK, blobs.bytesRead + " bytes");
  }

  @Test
  void slowDownloadTakesADamagedSegmentFromAnotherCopy() {
    var extents = stored(CHUNK);
    blobs.blobs.forEach(
        (id, chunks) -> {
          blobs.others.add(Map.of(id, List.of(chunks.getFirst().clone())));
          chunks.getFirst()[CHUNK / 2] ^= 1;
        });
    pace.setSlow(true);
    assertArrayEquals(content(CHUNK).toArray(), collect(download(extents, 0)).join());
    assertEquals(List.of("damaged 0", "proved 1"), blobs.events);
  }

  @Test
  void failedReadFailsTheDownload() {
    var extents = stored(2 * CHUNK);
    var second = new CompletableFuture<Void>();
    blobs.gate = chunk -> chunk == 1 ? second : CompletableFuture.completedFuture(true);
    var all = collect(download(extents, 0));
    second.completeExceptionally(new StoreException(Failure.UNAVAILABLE));
    assertEquals(Failure.UNAVAILABLE, failureOf(all));
  }

  @Test
  void cancelledDownloadReturnsTheChunksThatItReadAhead() {
    var extents = stored(5 * CHUNK);
    download(extents, 0).runWith(Sink.head(), SYSTEM).toCompletableFuture().join();
    await(() -> memory.left() == BUDGET);
    var third = blobs.blobs.values().iterator().next().get(2);
    assertTrue(
        IntStream.range(0, 16)
            .anyMatch(_ -> Arrays.equals(third, buffers.take(BlobStore.CHUNK_BYTES))));
    assertEquals(3, blobs.reads.get());
  }

  @Test
  void downloadThatBeginsLateHoldsNothingMeanwhile() {
    var late = download(stored(2 * CHUNK), 0);
    await(() -> memory.left() == BUDGET);
    assertArrayEquals(content(2 * CHUNK).toArray(), collect(late).join());
  }

  /** Starts an upload, and returns once it has given its memory back. */
  private CompletableFuture<Extent> pausedUpload(CompletableFuture<ByteString> rest) {
    pace.setSlow(true);
    var paused = new CompletableFuture<Void>();
    var end =
        Source.lazyCompletionStage(
            () -> {
              paused.complete(null);
              return rest;
            });
    var upload =
        upload(
            Source.single(content(CHUNK + CHUNK / 2))
                .concatLazy(end)
                .concatLazy(Source.single(content(1))),
            OptionalLong.empty());
    paused.join();
    assertEquals(BUDGET, memory.left());
    assertEquals(1, blobs.spools.open.size());
    return upload;
  }

  @Test
  void abortedUploadDeletesItsSpoolAndItsBlob() {
    var rest = new CompletableFuture<ByteString>();
    var upload = pausedUpload(rest);
    rest.completeExceptionally(new StoreException(Failure.INCOMPLETE_BODY));
    assertEquals(Failure.INCOMPLETE_BODY, failureOf(upload));
    await(blobs.blobs::isEmpty);
  }

  @Test
  void spoolOnAFullDriveGoesOnElsewhere() {
    var rest = new CompletableFuture<ByteString>();
    var upload = pausedUpload(rest);
    blobs.spools.fullFor = Set.copyOf(blobs.spools.open)::contains;
    rest.complete(content(3 * SEGMENT));
    var whole = content(CHUNK + CHUNK / 2).concat(content(3 * SEGMENT)).concat(content(1));
    assertArrayEquals(whole.toArray(), collect(download(List.of(upload.join()), 0)).join());
  }

  @Test
  void uploadFailsIfAllDrivesAreFull() {
    var rest = new CompletableFuture<ByteString>();
    var upload = pausedUpload(rest);
    blobs.spools.full = true;
    rest.complete(content(SEGMENT));
    assertEquals(Failure.UNAVAILABLE, failureOf(upload));
  }

  @Test
  void downloadsOfOneObjectShareItsPartsWithinABudget() {
    var extents = IntStream.range(0, 40).mapToObj(_ -> stored(20_000).getFirst()).toList();
    var shared =
        new SharedExtents(40L * (SharedExtents.EXTENT_BYTES + 2 * SharedExtents.SLICE_BYTES));
    var slices = Slice.of(extents, 0, 40 * 20_000);
    var first = shared.share(slices).orElseThrow();
    assertEquals(slices, shared.share(slices).orElseThrow().slices());
    assertEquals(Optional.empty(), shared.share(slices));
    assertTrue(shared.share(slices.subList(0, 2)).isPresent(), "a few parts are not counted");
    first.release().run();
    assertTrue(shared.share(slices).isPresent());
  }

  private List<Extent> stored(int length) {
    return List.of(upload(Source.single(content(length)), OptionalLong.of(length)).join());
  }

  private CompletableFuture<Extent> upload(Source<ByteString, NotUsed> bytes, OptionalLong length) {
    return keys.seal(purpose, "key", Map.of(), REQUESTER.principal())
        .thenCompose(
            key ->
                writer.write(
                    SampleBucket.BUCKET,
                    1,
                    key,
                    EtagRule.OPAQUE,
                    new PacedBody(bytes, length, pace),
                    REQUESTER))
        .toCompletableFuture();
  }

  private Source<ByteString, NotUsed> download(List<Extent> extents, long from) {
    long length = extents.stream().mapToLong(Extent::plainLength).sum() - from;
    return reader
        .read(SampleBucket.BUCKET, extents, from, length, REQUESTER, pace)
        .toCompletableFuture()
        .join()
        .bytes();
  }

  private static CompletableFuture<byte[]> collect(Source<ByteString, NotUsed> bytes) {
    return bytes
        .runFold(ByteString.emptyByteString(), ByteString::concat, SYSTEM)
        .thenApply(ByteString::toArray)
        .toCompletableFuture();
  }

  private static ByteString content(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return ByteString.fromArrayUnsafe(bytes);
  }

  private static Failure failureOf(CompletableFuture<?> transfer) {
    return assertInstanceOf(
            StoreException.class, assertThrows(ExecutionException.class, transfer::get).getCause())
        .failure();
  }

  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "the condition never held");
      LockSupport.parkNanos(1_000_000);
    }
  }
}
