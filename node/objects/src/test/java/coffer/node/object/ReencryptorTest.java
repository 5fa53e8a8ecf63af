package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.SealedKey.Purpose;
import coffer.node.index.MemoryIndex;
import coffer.node.index.ObjectIndex;
import coffer.node.index.SampleBucket;
import coffer.node.index.call.IndexCall;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.StreamOwner;
import coffer.node.object.Reencryptor.Outcome;
import coffer.node.storage.SuspectChunks;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.PartKeys;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Objects;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Re-encryption with the real ciphers and decisions, on rows and blobs in memory. */
final class ReencryptorTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("reencryption");
  private static final Bucket BUCKET = SampleBucket.BUCKET;
  private static final Requester REQUESTER = Requester.of(Principal.root("000000000000"));
  private static final StreamOwner OBJECT = StreamOwner.version(BUCKET, "k", "null");
  private static final ObjectEncryption OLD = ObjectEncryption.kms("old", false);
  private static final Predicate<SealedKey> IS_OLD = key -> key.keyArn().equals("old");

  private final MemoryBlobStore blobs = new MemoryBlobStore();
  private final MemoryKeys keys = new MemoryKeys();
  private final ObjectIndex index = MemoryIndex.of(Clock.systemUTC(), () -> true, this::beforeCall);
  private final StoredStreams streams =
      new StoredStreams(
          keys,
          (_, arn, context, caller) -> keys.seal(Purpose.BUCKET_KEY, arn, context, caller),
          blobs,
          Materializer.matFromSystem(SYSTEM),
          Clock.systemUTC(),
          SuspectChunks.NONE,
          () -> true);
  private final StoredObjects objects = new StoredObjects(index, streams);
  private final StoredUploads uploads = new StoredUploads(index, streams);
  private final Reencryptor reencryptor = new Reencryptor(index, streams);

  /** What happens just before each of the next commits. */
  private final ArrayDeque<Runnable> beforeCommits = new ArrayDeque<>();

  private final List<NewStreams> commits = new ArrayList<>();

  private CompletionStage<?> beforeCall(IndexCall call) {
    if (call instanceof IndexCall.ReplaceStreams commit) {
      Optional.ofNullable(beforeCommits.poll()).ifPresent(Runnable::run);
      commits.add(commit.streams());
    }
    return CompletableFuture.completedStage(true);
  }

  @BeforeEach
  void createBucket() {
    get(index.createBucket(BUCKET));
  }

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 60_000})
  void everyModeGetsNewKeysAndKeepsItsMetadata(int length) {
    var dualLayer =
        new ObjectEncryption(
            SseAlgorithm.AWS_KMS_DSSE, Optional.of("old"), false, Map.of("a", "b"));
    for (var mode :
        List.of(ObjectEncryption.SSE_S3, OLD, ObjectEncryption.kms("old", true), dualLayer)) {
      get(objects.put(put(mode, "x".repeat(length))));
      var before = stored();
      var plan =
          new ReencryptionPlan(same -> same, _ -> true, REQUESTER, ReencryptionPlan.Pacer.NONE);
      assertEquals(Outcome.REENCRYPTED, reencryptor.reencrypt(OBJECT, plan));
      assertEquals(before.info(), stored().info());
      assertEquals("x".repeat(length), content());
      var old = before.extents().getFirst();
      // The fake leaves data keys unwrapped, so these are the keys themselves.
      assertFalse(Arrays.equals(old.wrappedKey(), stored().extents().getFirst().wrappedKey()));
      if (old.location() instanceof Extent.Blob blob) {
        assertTrue(
            get(index.garbage("region", 100)).stream()
                .anyMatch(garbage -> garbage.runId().equals(blob.blobId())));
      }
    }
  }

  @Test
  void interruptedMoveLeavesAReadableObjectThatNamesBothKeysAndIsResumed() {
    for (int part = 0; part < 70; part++) {
      get(objects.append(put(OLD, "%02d".formatted(part)), 2L * part));
    }
    var content = content();
    var before = stored().info();
    beforeCommits.add(() -> {});
    beforeCommits.add(
        () -> {
          throw new StoreException(Failure.UNAVAILABLE);
        });
    assertThrows(StoreException.class, () -> move(OBJECT));
    assertEquals(content, content());
    assertEquals(OLD, stored().info().encryption());
    assertEquals(List.of("new"), PartKeys.of(stored().info().headers()));
    assertTrue(reencryptor.dependsOn(OBJECT, IS_OLD));

    assertEquals(Outcome.REENCRYPTED, move(OBJECT));
    assertEquals(Outcome.UNCHANGED, move(OBJECT));
    assertEquals(
        List.of(32, 32, 6), commits.stream().map(commit -> commit.replacements().size()).toList());
    assertEquals(content, content());
    assertEquals(before.headers(), stored().info().headers());
    assertEquals(before.parts(), stored().info().parts());
    assertFalse(reencryptor.dependsOn(OBJECT, IS_OLD));
  }

  @Test
  void overwriteWins() {
    get(objects.put(put(OLD, "x".repeat(60_000))));
    beforeCommits.add(() -> get(objects.put(put(OLD.withKey("new"), "later"))));
    assertEquals(Outcome.UNCHANGED, move(OBJECT));
    assertEquals("later", content());
    assertEquals(1, blobs.blobs.size(), "only the garbage of the overwrite is left");
  }

  @Test
  void deletionWins() {
    get(objects.put(put(OLD, "first")));
    beforeCommits.add(
        () -> get(objects.delete(BUCKET, "k", Optional.empty(), WriteCondition.NONE)));
    assertEquals(Outcome.GONE, move(OBJECT));
    assertEquals(Optional.empty(), get(index.find(BUCKET, "k", Optional.empty())));
  }

  @Test
  void appendIsKeptAndMovedToo() {
    get(objects.put(put(OLD, "first")));
    beforeCommits.add(() -> get(objects.append(put(OLD, " more"), 5)));
    assertEquals(Outcome.REENCRYPTED, move(OBJECT));
    assertEquals("first more", content());
    assertEquals(
        List.of(1, 2),
        commits.stream()
            .map(commit -> commit.replacements().getFirst().extent().partNumber())
            .toList());
    assertFalse(reencryptor.dependsOn(OBJECT, IS_OLD));
  }

  @Test
  void repeatedCommitIsNotRefused() {
    get(objects.put(put(OLD, "x".repeat(60_000))));
    move(OBJECT);
    get(index.replaceStreams(OBJECT, commits.getFirst()));
    assertEquals(1, get(index.garbage("region", 100)).size());
  }

  @Test
  void openUploadCanBeCompletedAfterwards() {
    var draft =
        new Uploads.Upload(
            "k",
            "",
            Instant.EPOCH,
            Map.of(),
            OLD,
            Objects.EtagRule.OPAQUE,
            Optional.empty(),
            Optional.empty(),
            "initiator");
    var upload = get(uploads.create(BUCKET, draft, REQUESTER.principal()));
    var owner = StreamOwner.upload(BUCKET, "k", upload.uploadId());
    var part = get(uploads.putPart(BUCKET, upload, 1, put(OLD, "part").body(), REQUESTER));
    var underOldKey = get(index.streams(owner, 0)).orElseThrow().extents().getFirst();
    assertEquals(Outcome.REENCRYPTED, move(owner));
    assertThrows(
        CompletionException.class,
        () -> get(index.putPart(BUCKET, "k", upload.uploadId(), underOldKey, List.of())));
    var listed = List.of(new Uploads.ListedPart(1, part.etag(), Optional.empty()));
    get(
        uploads.complete(
            new Uploads.Complete(
                BUCKET,
                upload,
                listed,
                Optional.empty(),
                OptionalLong.empty(),
                WriteCondition.NONE,
                false),
            REQUESTER));
    assertEquals("part", content());
    assertEquals(OLD.withKey("new"), stored().info().encryption());
    assertFalse(reencryptor.dependsOn(OBJECT, IS_OLD));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rewrappingKeepsTheDataKeyUnlessItHasLeaked(boolean leaked) {
    get(objects.put(put(OLD, "data")));
    var dataKey = stored().extents().getFirst().wrappedKey();
    get(
        new StoredObjects(index, streams, () -> leaked)
            .reencrypt(BUCKET, "k", Optional.empty(), OLD.withKey("new"), REQUESTER));
    assertEquals(!leaked, Arrays.equals(dataKey, stored().extents().getFirst().wrappedKey()));
    assertFalse(reencryptor.dependsOn(OBJECT, IS_OLD));
  }

  /** Inline parts fill a log entry sooner than the 8,000 and more of a multipart upload. */
  @Test
  void objectThatExceedsALogEntryIsRewrappedInPagesAndKeepsItsBlobs() {
    var inline = "x".repeat(16_000);
    get(objects.put(put(OLD, "y".repeat(60_000))));
    for (int part = 0; part < 210; part++) {
      get(objects.append(put(OLD, inline), 60_000 + (long) part * inline.length()));
    }
    var content = content();
    var before = stored();
    Runnable rewrap =
        () -> get(objects.reencrypt(BUCKET, "k", Optional.empty(), OLD.withKey("new"), REQUESTER));
    beforeCommits.add(() -> {});
    beforeCommits.add(
        () -> {
          throw new StoreException(Failure.UNAVAILABLE);
        });
    assertThrows(CompletionException.class, rewrap::run);
    assertEquals(content, content());
    assertEquals(List.of("new"), PartKeys.of(stored().info().headers()));

    rewrap.run();
    assertEquals(content, content());
    assertEquals(OLD.withKey("new"), stored().info().encryption());
    assertEquals(before.info().headers(), stored().info().headers());
    assertFalse(reencryptor.dependsOn(OBJECT, IS_OLD));
    assertEquals(before.extents().getFirst().location(), stored().extents().getFirst().location());
    assertEquals(List.of(), get(index.garbage("region", 100)));
  }

  private Outcome move(StreamOwner owner) {
    return reencryptor.reencrypt(
        owner,
        new ReencryptionPlan(
            present -> present.withKey("new"), IS_OLD, REQUESTER, ReencryptionPlan.Pacer.NONE));
  }

  private static Objects.Put put(ObjectEncryption encryption, String content) {
    return new Objects.Put(
        BUCKET,
        "k",
        Map.of("x-amz-meta-a", "b"),
        encryption,
        Objects.EtagRule.OPAQUE,
        WriteCondition.NONE,
        new WholeBody(content.getBytes(StandardCharsets.UTF_8)),
        REQUESTER);
  }

  private ObjectRecord stored() {
    return get(index.find(BUCKET, "k", Optional.empty())).orElseThrow();
  }

  private String content() {
    var object = get(objects.find(BUCKET, "k", Optional.empty())).orElseThrow();
    var bytes = get(object.read(0, object.info().size(), REQUESTER)).bytes();
    return get(bytes.runFold(ByteString.emptyByteString(), ByteString::concat, SYSTEM))
        .utf8String();
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
