package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.CustomerKey;
import coffer.kms.envelope.SealedKey.Purpose;
import coffer.node.index.MemoryIndex;
import coffer.node.index.ObjectIndex;
import coffer.node.index.SampleBucket;
import coffer.node.index.call.IndexCall;
import coffer.node.index.record.Extent;
import coffer.node.storage.BlobStore;
import coffer.node.storage.SuspectChunks;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.HeapShare;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Body;
import coffer.store.object.Objects;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.io.ByteArrayOutputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoredObjectsTest {
  private static final int SEGMENT = 65_536;
  private static final int CHUNK = 16 * SEGMENT;
  private static final int PART_BYTES_MIN = 5 << 20;
  private static final ActorSystem SYSTEM = ActorSystem.create("objects");
  private static final Principal CALLER = Principal.root("000000000000");
  private static final CustomerKey KEY = CustomerKey.copyOf(new byte[CustomerKey.BYTES]);
  private static final Requester REQUESTER = new Requester(CALLER, Optional.of(KEY));
  private static final Bucket BUCKET = SampleBucket.BUCKET;

  private final MemoryBlobStore blobs = new MemoryBlobStore();
  private final MemoryKeys keys = new MemoryKeys();
  private volatile CompletionStage<?> commit = CompletableFuture.completedStage(true);
  private final ObjectIndex index =
      MemoryIndex.of(
          Clock.systemUTC(),
          () -> true,
          call ->
              call instanceof IndexCall.Write ? commit : CompletableFuture.completedStage(true));
  private final StoredStreams streams =
      new StoredStreams(
          keys,
          (bucket, arn, context, caller) -> keys.seal(Purpose.BUCKET_KEY, arn, context, caller),
          blobs,
          org.apache.pekko.stream.Materializer.matFromSystem(SYSTEM),
          Clock.systemUTC(),
          SuspectChunks.NONE,
          () -> true);
  private final StoredObjects objects = new StoredObjects(index, streams);
  private final StoredUploads uploads = new StoredUploads(index, streams);

  @BeforeEach
  void createBucket() throws Exception {
    get(index.createBucket(BUCKET));
  }

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        0,
        1,
        16_368,
        16_369,
        SEGMENT - 1,
        SEGMENT,
        SEGMENT + 1,
        2 * SEGMENT,
        CHUNK - 1,
        CHUNK,
        CHUNK + 1,
        5 * CHUNK + 4321
      })
  void putThenRead(int length) throws Exception {
    var bytes = random(length);
    for (var announced : List.of(OptionalLong.of(length), OptionalLong.empty())) {
      var info = get(objects.put(put("key", body(bytes, announced, 10_000))));
      assertEquals(length, info.size());
      assertArrayEquals(bytes, read("key", 0, length));
      var location =
          get(index.find(BUCKET, "key", Optional.empty()))
              .orElseThrow()
              .extents()
              .getFirst()
              .location();
      assertEquals(length + 16 <= 16_384, location instanceof Extent.Inline, "inline");
      for (int piece : new int[] {SEGMENT, 3 * SEGMENT + 7}) {
        get(objects.put(put("key", body(bytes, announced, piece))));
        assertArrayEquals(bytes, read("key", 0, length), "in pieces of " + piece);
      }
    }
  }

  /** A buffered body of up to one segment is not run as a stream. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 16_368, 16_369, SEGMENT})
  void bufferedBodyIsStored(int length) throws Exception {
    var bytes = random(length);
    assertEquals(length, get(objects.put(put("key", new WholeBody(bytes)))).size());
    assertArrayEquals(bytes, read("key", 0, length));
    assertEquals(length + 16 <= 16_384 ? 0 : 1, blobs.blobs.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16_368, 16_369, SEGMENT})
  void fullDiskRejectsShortBodies(int length) throws Exception {
    blobs.appendsUntilFull = 0;
    var bytes = random(length);
    for (var body : List.of(new WholeBody(bytes), body(bytes, OptionalLong.of(length), 10_000))) {
      assertEquals(Failure.UNAVAILABLE, refused(() -> get(objects.put(put("key", body)))));
      assertNothingStored();
      blobs.appendsUntilFull = 0;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, CHUNK + 5 * SEGMENT, 4 * CHUNK})
  void everyRangeIsReadable(int cachedBytes) throws Exception {
    blobs.cachedBytes = cachedBytes;
    var bytes = random(3 * CHUNK + 500);
    get(objects.put(put("key", body(bytes, OptionalLong.of(bytes.length), 70_001))));
    var random = new Random(1);
    var cuts = new ArrayList<Integer>(List.of(0, 1, SEGMENT, CHUNK, 2 * CHUNK, bytes.length));
    for (int i = 0; i < (Boolean.getBoolean("coffer.long") ? 20 : 6); i++) {
      cuts.add(random.nextInt(bytes.length));
    }
    for (int from : cuts) {
      for (int to : cuts) {
        if (from < to) {
          assertArrayEquals(
              Arrays.copyOfRange(bytes, from, to), read("key", from, to - from), from + "-" + to);
        }
      }
    }
    assertEquals(cachedBytes > bytes.length, blobs.reads.get() == 0, "all from memory");
  }

  @Test
  void smallRangeReadsOneChunk() throws Exception {
    var bytes = random(3 * CHUNK);
    get(objects.put(put("key", body(bytes, OptionalLong.of(bytes.length), 70_001))));
    assertArrayEquals(Arrays.copyOfRange(bytes, CHUNK, CHUNK + 10), read("key", CHUNK, 10));
    assertEquals(1, blobs.reads.get());
  }

  @Test
  void storedBytesAreEncrypted() throws Exception {
    var bytes = new byte[CHUNK];
    get(objects.put(put("key", body(bytes, OptionalLong.of(bytes.length), 70_001))));
    var stored = blobs.blobs.values().iterator().next().getFirst();
    assertEquals(BlobStore.CHUNK_BYTES, stored.length);
    assertFalse(Arrays.equals(new byte[100], Arrays.copyOf(stored, 100)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4 * CHUNK})
  void modifiedByteIsDetected(int cachedBytes) throws Exception {
    blobs.cachedBytes = cachedBytes;
    var bytes = random(2 * CHUNK);
    get(objects.put(put("key", body(bytes, OptionalLong.of(bytes.length), 70_001))));
    blobs.blobs.values().iterator().next().get(1)[12] ^= 1;
    assertArrayEquals(Arrays.copyOf(bytes, CHUNK), read("key", 0, CHUNK));
    assertEquals(Failure.INTERNAL, refused(() -> read("key", CHUNK, 1)));
    assertEquals(Failure.INTERNAL, refused(() -> read("key", 0, 2 * CHUNK)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4 * CHUNK})
  void damagedReplicaIsSkippedAndReported(int cachedBytes) throws Exception {
    blobs.cachedBytes = cachedBytes;
    var bytes = random(3 * CHUNK);
    get(objects.put(put("key", body(bytes, OptionalLong.of(bytes.length), 70_001))));
    var copy = new HashMap<String, List<byte[]>>();
    blobs.blobs.forEach(
        (blob, chunks) -> copy.put(blob, chunks.stream().map(byte[]::clone).toList()));
    blobs.others.add(Map.of());
    blobs.others.add(copy);
    blobs.blobs.values().iterator().next().get(1)[12] ^= 1;
    assertArrayEquals(bytes, read("key", 0, bytes.length));
    assertTrue(blobs.events.contains("damaged 0"));
    assertTrue(
        blobs.events.indexOf("damaged 0") < blobs.events.indexOf("proved 2"),
        blobs.events.toString());
    blobs.blobs.clear();
    assertArrayEquals(Arrays.copyOf(bytes, 10), read("key", 0, 10));
    copy.values().iterator().next().get(0)[12] ^= 1;
    assertEquals(Failure.INTERNAL, refused(() -> read("key", 0, 10)));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, SEGMENT, 4 * CHUNK})
  void failedBodyLeavesNoBlob(int length) throws Exception {
    var ofFrontEnd = new SecurityException("wrong signature");
    var broken =
        Source.from(List.of(ByteString.fromArray(random(length))))
            .concat(Source.failed(ofFrontEnd));
    var body = new FakeBody(broken, OptionalLong.empty(), new CompletableFuture<>());
    var failed = assertThrows(ExecutionException.class, () -> get(objects.put(put("key", body))));
    assertEquals(ofFrontEnd, failed.getCause());
    assertNothingStored();
  }

  @Test
  void failedDigestLeavesNoBlob() throws Exception {
    var bytes = random(2 * CHUNK);
    CompletableFuture<Body.Digests> wrong =
        CompletableFuture.failedFuture(new StoreException(Failure.CHECKSUM_MISMATCH));
    var body =
        new FakeBody(
            Source.single(ByteString.fromArray(bytes)), OptionalLong.of(bytes.length), wrong);
    assertEquals(Failure.CHECKSUM_MISMATCH, refused(() -> get(objects.put(put("key", body)))));
    assertNothingStored();
  }

  @Test
  void bodyWithWrongLengthIsIncomplete() throws Exception {
    // A short body is collected first, and a long one is streamed.
    for (int declared : List.of(100, 100_000)) {
      for (int length : List.of(declared - 1, declared + 1)) {
        var body = body(random(length), OptionalLong.of(declared), 1000);
        assertEquals(Failure.INCOMPLETE_BODY, refused(() -> get(objects.put(put("key", body)))));
      }
    }
    assertNothingStored();
  }

  @Test
  void stalledShortBodiesLeaveTheMemoryToOthers() throws Exception {
    // With a segment and its ciphertext each, they would exceed the budget.
    int count = (int) (HeapShare.TRANSFERS.bytes() / (2 * SEGMENT)) + 1;
    var reading = new CountDownLatch(count);
    var rest = new CompletableFuture<ByteString>();
    var stalled =
        Source.lazyCompletionStage(
            () -> {
              reading.countDown();
              return rest;
            });
    try {
      for (int i = 0; i < count; i++) {
        objects.put(
            put(
                "stalled",
                new FakeBody(stalled, OptionalLong.of(SEGMENT), new CompletableFuture<>())));
      }
      assertTrue(reading.await(30, TimeUnit.SECONDS), "some wait for memory");
      var large = body(random(CHUNK), OptionalLong.of(CHUNK), SEGMENT);
      assertEquals(CHUNK, get(objects.put(put("key", large))).size());
    } finally {
      rest.complete(ByteString.emptyByteString());
    }
  }

  @Test
  void fullDiskFailsOnlyWrite() throws Exception {
    var bytes = random(5 * CHUNK);
    blobs.appendsUntilFull = 2;
    assertEquals(
        Failure.UNAVAILABLE,
        refused(
            () -> get(objects.put(put("key", body(bytes, OptionalLong.of(5 * CHUNK), 90_000))))));
    assertNothingStored();
    blobs.appendsUntilFull = Integer.MAX_VALUE;
    get(objects.put(put("key", body(bytes, OptionalLong.of(5 * CHUNK), 90_000))));
    assertArrayEquals(bytes, read("key", 0, bytes.length));
  }

  @Test
  void blobIsDeletedOnlyAfterRejectedCommit() throws Exception {
    var bytes = random(CHUNK);
    commit = CompletableFuture.failedStage(new StoreException(Failure.CONDITION_FAILED));
    assertEquals(
        Failure.CONDITION_FAILED,
        refused(() -> get(objects.put(put("key", body(bytes, OptionalLong.of(CHUNK), 90_000))))));
    assertNothingStored();
    commit = CompletableFuture.failedStage(new StoreException(Failure.UNAVAILABLE));
    assertEquals(
        Failure.UNAVAILABLE,
        refused(() -> get(objects.put(put("key", body(bytes, OptionalLong.of(CHUNK), 90_000))))));
    assertEquals(1, blobs.blobs.size());
  }

  @Test
  void appendedObjectIsReadContinuously() throws Exception {
    var first = random(CHUNK + 7);
    var second = random(100);
    get(objects.append(put("key", body(first, OptionalLong.of(first.length), 9_000)), 0));
    get(
        objects.append(
            put("key", body(second, OptionalLong.of(second.length), 9_000)), first.length));
    var all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    assertArrayEquals(all, read("key", 0, all.length));
    assertArrayEquals(
        Arrays.copyOfRange(all, CHUNK, CHUNK + 50), read("key", CHUNK, 50), "across extents");
    assertEquals(
        Failure.INVALID_WRITE_OFFSET,
        refused(() -> get(objects.append(put("key", body(second, OptionalLong.empty(), 9)), 5))));
  }

  @Test
  void partsShareSealedKeyOfUpload() throws Exception {
    var draft =
        new Uploads.Upload(
            "key",
            "",
            Instant.EPOCH,
            Map.of(),
            ObjectEncryption.kms("arn:aws:kms:us-east-1:000000000000:key/k", false),
            Objects.EtagRule.OPAQUE,
            Optional.empty(),
            Optional.empty(),
            CALLER.arn());
    var upload = get(uploads.create(BUCKET, draft, CALLER));
    var whole = new ByteArrayOutputStream();
    var listed = new ArrayList<Uploads.ListedPart>();
    for (int number = 1; number <= 3; number++) {
      var bytes = random(PART_BYTES_MIN + number);
      whole.write(bytes);
      var body = body(bytes, OptionalLong.of(bytes.length), 30_000);
      var part = get(uploads.putPart(BUCKET, upload, number, body, REQUESTER));
      assertEquals(bytes.length, part.size());
      listed.add(new Uploads.ListedPart(number, part.etag(), Optional.empty()));
    }
    var complete =
        new Uploads.Complete(
            BUCKET,
            upload,
            listed,
            Optional.empty(),
            OptionalLong.empty(),
            WriteCondition.NONE,
            false);
    assertEquals(whole.size(), get(uploads.complete(complete, REQUESTER)).size());
    assertArrayEquals(whole.toByteArray(), read("key", 0, whole.size()));
    assertEquals(1, keys.seals.size());
    assertEquals(Map.of("aws:s3:arn", "arn:aws:s3:::bucket/key"), keys.seals.getFirst().context());
  }

  @Test
  void partOfAbortedUploadIsDeleted() throws Exception {
    var draft =
        new Uploads.Upload(
            "key",
            "",
            Instant.EPOCH,
            Map.of(),
            ObjectEncryption.SSE_S3,
            Objects.EtagRule.OPAQUE,
            Optional.empty(),
            Optional.empty(),
            CALLER.arn());
    var upload = get(uploads.create(BUCKET, draft, CALLER));
    get(uploads.abort(BUCKET, "key", upload.uploadId()));
    var body = body(random(CHUNK), OptionalLong.of(CHUNK), 30_000);
    assertEquals(
        Failure.NO_SUCH_UPLOAD,
        refused(() -> get(uploads.putPart(BUCKET, upload, 1, body, REQUESTER))));
    assertNothingStored();
  }

  @Test
  void encryptionSelectsWrappingKey() throws Exception {
    var arn = "arn:aws:kms:us-east-1:000000000000:key/k";
    var plain = new byte[10];
    for (int times = 0; times < 2; times++) {
      get(objects.put(put("a", body(plain, OptionalLong.of(10), 10))));
    }
    assertEquals(1, keys.seals.size(), "the store's key is made once");
    assertEquals(Purpose.STORE, keys.seals.getFirst().purpose());
    get(objects.put(put("b", body(plain, OptionalLong.of(10), 10), kms(arn, true))));
    assertEquals(Purpose.BUCKET_KEY, keys.seals.get(1).purpose());
    assertEquals(Map.of("aws:s3:arn", "arn:aws:s3:::bucket"), keys.seals.get(1).context());
    get(objects.put(put("c", body(plain, OptionalLong.of(10), 10), kms(arn, false))));
    assertEquals(Purpose.OBJECT_KEY, keys.seals.get(2).purpose());
    assertSame(arn, keys.seals.get(2).keyArn());
  }

  /** Tests DSSE-KMS, whose segments hold less plaintext in chunks of the same size. */
  @Test
  void dsseObjectRoundTrips() throws Exception {
    var arn = Optional.of("arn:aws:kms:us-east-1:000000000000:key/k");
    var twice = new ObjectEncryption(SseAlgorithm.AWS_KMS_DSSE, arn, false, Map.of());
    for (int length : new int[] {0, 10, 16_352, 16_353, SEGMENT - 16, SEGMENT, 2 * CHUNK + 777}) {
      var bytes = random(length);
      for (var body : List.of(new WholeBody(bytes), body(bytes, OptionalLong.of(length), 10_000))) {
        if (length <= SEGMENT - 16 || !(body instanceof WholeBody)) {
          get(objects.put(put("twice", body, twice)));
          assertArrayEquals(bytes, read("twice", 0, length));
        }
      }
      for (int from = 0; from < length; from += 1 + length / 7) {
        int end = Math.min(length, from + SEGMENT + 5);
        assertArrayEquals(
            Arrays.copyOfRange(bytes, from, end), read("twice", from, end - from), "from " + from);
      }
    }
    assertEquals(Purpose.DUAL_LAYER_KEY, keys.seals.getFirst().purpose());
    blobs.blobs.values().forEach(chunks -> chunks.getFirst()[5] ^= 1);
    assertEquals(Failure.INTERNAL, refused(() -> read("twice", 0, 1)));
  }

  /** Tests SSE-C, which does not use the key service. */
  @Test
  void sseCObjectRequiresItsKey() throws Exception {
    var bytes = random(CHUNK + 5);
    var how = ObjectEncryption.customer(KEY.seal());
    get(objects.put(put("own", body(bytes, OptionalLong.of(bytes.length), 70_001), how)));
    assertArrayEquals(bytes, read("own", 0, bytes.length));
    assertEquals(List.of(), keys.seals);
    var handle = get(objects.find(BUCKET, "own", Optional.empty())).orElseThrow();
    var other = CustomerKey.copyOf(random(CustomerKey.BYTES));
    assertEquals(
        Failure.INTERNAL,
        refused(() -> get(handle.read(0, 1, new Requester(CALLER, Optional.of(other))))));
  }

  @Test
  void streamedReadHoldsOnlyTheBlobsOfItsRange() throws Exception {
    var bytes = random(PART_BYTES_MIN);
    get(objects.put(put("key", body(bytes, OptionalLong.of(PART_BYTES_MIN), SEGMENT))));
    var first = List.copyOf(blobs.blobs.keySet());
    get(
        objects.append(
            put("key", body(bytes, OptionalLong.of(PART_BYTES_MIN), SEGMENT)), PART_BYTES_MIN));
    var both = List.copyOf(blobs.blobs.keySet());
    var handle = get(objects.find(BUCKET, "key", Optional.empty())).orElseThrow();

    assertEquals(2, handle.whileHeld(() -> streams.holds().spare(both)).size());
    get(handle.read(0, 100, REQUESTER));
    assertEquals(0, streams.holds().spare(both).size());
    get(handle.read(0, PART_BYTES_MIN, REQUESTER));
    assertEquals(first, List.copyOf(streams.holds().spare(both)));
  }

  private static ObjectEncryption kms(String arn, boolean bucketKey) {
    return ObjectEncryption.kms(arn, bucketKey);
  }

  private void assertNothingStored() throws Exception {
    assertEquals(Optional.empty(), get(index.find(BUCKET, "key", Optional.empty())));
    // The stream's own thread deletes the blob shortly after the response.
    var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
    while (!blobs.blobs.isEmpty() && System.nanoTime() < deadline) {
      Thread.onSpinWait();
    }
    assertEquals(Map.of(), blobs.blobs);
  }

  private byte[] read(String key, long from, long length) throws Exception {
    var handle = get(objects.find(BUCKET, key, Optional.empty())).orElseThrow();
    return get(get(handle.read(from, length, REQUESTER))
            .bytes()
            .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), SYSTEM))
        .toArray();
  }

  private static Objects.Put put(String key, Body body) {
    return put(key, body, ObjectEncryption.SSE_S3);
  }

  private static Objects.Put put(String key, Body body, ObjectEncryption encryption) {
    return new Objects.Put(
        BUCKET,
        key,
        Map.of(),
        encryption,
        Objects.EtagRule.OPAQUE,
        WriteCondition.NONE,
        body,
        REQUESTER);
  }

  private static Body body(byte[] bytes, OptionalLong announced, int pieceBytes) {
    var pieces = new ArrayList<ByteString>();
    for (int from = 0; from < bytes.length; from += pieceBytes) {
      pieces.add(ByteString.fromArray(bytes, from, Math.min(pieceBytes, bytes.length - from)));
    }
    return new FakeBody(
        Source.from(pieces),
        announced,
        CompletableFuture.completedFuture(
            new Body.Digests(bytes.length, Optional.empty(), Optional.empty())));
  }

  private record FakeBody(
      Source<ByteString, NotUsed> bytes, OptionalLong length, CompletionStage<Body.Digests> digests)
      implements Body {}

  private static byte[] random(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private interface Attempt {
    Object run() throws Exception;
  }

  private static Failure refused(Attempt attempt) {
    var failed = assertThrows(ExecutionException.class, attempt::run);
    return assertInstanceOf(StoreException.class, failed.getCause()).failure();
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(10, TimeUnit.SECONDS);
  }
}
