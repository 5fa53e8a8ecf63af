package coffer.node.object;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.CustomerKey;
import coffer.kms.envelope.SealedKey.Purpose;
import coffer.kms.stage.StageFailure;
import coffer.node.bucket.SampleBucket;
import coffer.node.index.MemoryIndex;
import coffer.node.index.ObjectIndex;
import coffer.node.index.decision.Decision;
import coffer.node.index.decision.MapView;
import coffer.node.index.record.Extent;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.storage.SuspectChunks;
import coffer.policy.Principal;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.RunningChecksum;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Body;
import coffer.store.object.CompletionDigest;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each way of writing runs on a store that seals checksums and on one that does not yet. The
 * answers must be equal, and only the second may have a digest in its rows, which are as the root
 * key opens them.
 */
final class SealedChecksumsTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("checksums");
  private static final Bucket BUCKET = SampleBucket.BUCKET;
  private static final CustomerKey CUSTOMER = CustomerKey.copyOf(new byte[CustomerKey.BYTES]);
  private static final Requester KEYLESS = Requester.of(Principal.root("000000000000"));
  private static final Requester CLIENT = new Requester(KEYLESS.principal(), Optional.of(CUSTOMER));
  private static final StreamOwner OBJECT = StreamOwner.version(BUCKET, "k", "null");
  private static final ObjectEncryption KMS = ObjectEncryption.kms("key", false);
  private static final ObjectEncryption SSE_C = ObjectEncryption.customer(CUSTOMER.seal());
  private static final List<ObjectEncryption> KMS_MODES =
      List.of(
          KMS,
          ObjectEncryption.kms("key", true),
          new ObjectEncryption(SseAlgorithm.AWS_KMS_DSSE, Optional.of("key"), false, Map.of()));

  private enum Way {
    PUT,
    APPENDS,
    COMPOSITE_UPLOAD,
    FULL_OBJECT_UPLOAD,
    UPLOAD_WITHOUT_ALGORITHM,
    COMPLETION_WITHOUT_KEY,
    OPEN_UPLOAD
  }

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @ParameterizedTest
  @EnumSource
  void answersStayAndRowsHaveNoDigest(Way way) {
    for (var mode : Stream.concat(KMS_MODES.stream(), Stream.of(SSE_C)).toList()) {
      for (var algorithm : ChecksumAlgorithm.values()) {
        var name = mode.algorithm() + " " + algorithm;
        var earlier = new Store(false, mode, algorithm).write(way);
        var sealing = new Store(true, mode, algorithm).write(way);
        assertEquals(earlier.answers, sealing.answers, name);
        assertEquals(earlier.read(), sealing.read(), name);
        assertNotEquals(List.of(), earlier.digestsInRows(), name);
        assertEquals(List.of(), sealing.digestsInRows(), name);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void conversionAndReencryptionKeepTheAnswers(Way way) {
    for (var mode : KMS_MODES) {
      for (var algorithm : ChecksumAlgorithm.values()) {
        var converted = new Store(false, mode, algorithm).write(way);
        var reencrypted = new Store(false, mode, algorithm).write(way);
        var before = converted.read();
        converted.upgrade();
        reencrypted.upgrade();
        assertTrue(converted.convert(false));
        assertFalse(converted.convert(false));
        reencrypted.reencrypt();
        for (var store : List.of(converted, reencrypted)) {
          assertEquals(List.of(), store.digestsInRows());
          assertEquals(before, store.read());
          store.reencrypt();
          assertEquals(List.of(), store.digestsInRows());
          assertEquals(before, store.read());
          store.upload.ifPresent(_ -> store.complete(store.request(true), CLIENT));
        }
      }
    }
  }

  @Test
  void moveToAKmsKeySealsChecksumsAndDropsTheEtagsOfParts() {
    var store =
        new Store(true, ObjectEncryption.SSE_S3, ChecksumAlgorithm.SHA256).write(Way.APPENDS);
    var before = store.read();
    assertNotEquals(List.of(), store.digestsInRows());
    get(store.objects.reencrypt(BUCKET, "k", Optional.empty(), KMS, KEYLESS));
    assertEquals(List.of(), store.digestsInRows());
    assertEquals(before, store.read());
    var extents = get(store.index.streams(OBJECT, 0)).orElseThrow().extents();
    assertEquals(List.of(""), extents.stream().map(Extent::etag).distinct().toList());
  }

  @Test
  void checksumsWhoseKeyIsGoneKeepOnlyTheirAlgorithm() {
    var store = new Store(false, KMS, ChecksumAlgorithm.CRC32).write(Way.APPENDS);
    store.upgrade();
    assertTrue(store.convert(true));
    assertEquals(List.of(), store.digestsInRows());
    var object = get(store.objects.find(BUCKET, "k", Optional.empty())).orElseThrow();
    assertEquals(ChecksumAlgorithm.CRC32, object.info().checksum().orElseThrow().algorithm());
    assertEquals(
        Optional.empty(), get(object.withChecksums(0, object.info().size(), CLIENT)).checksum());
  }

  @Test
  void appendsAcrossTheUpgradeAndThroughAnotherNodeAddUp() {
    var store = new Store(false, KMS, ChecksumAlgorithm.CRC64NVME);
    var other = new StoredObjects(store.index, store.newStreams());
    var content = "";
    for (int at = 0; at < 600; at++) {
      store.seals = at > 1;
      var piece = "piece " + at;
      var node = at % 50 < 45 && at != 10 ? store.objects : other;
      var info = get(node.append(store.put(piece), content.length()));
      content += piece;
      assertEquals(Optional.of(sum(store.algorithm, content)), info.checksum());
    }
  }

  @Test
  void completionOfSeveralPartsIsCheckedAndRepeatedAfterItsObjectIsDeleted() {
    for (var mode : List.of(KMS, SSE_C)) {
      var store = new Store(true, mode, ChecksumAlgorithm.CRC32C);
      var first = "x".repeat(5 << 20);
      store.begin(Optional.of(Checksum.Type.FULL_OBJECT), first, "end");
      var whole = sum(store.algorithm, first + "end");
      var wrong = sum(store.algorithm, "other");
      var parts = store.listed;
      var falsePart =
          List.of(
              parts.getFirst(),
              new Uploads.ListedPart(2, parts.getLast().etag(), Optional.of(wrong)));
      assertRefused(
          Failure.INVALID_PART, () -> store.complete(store.request(falsePart, whole), CLIENT));
      assertRefused(
          Failure.CHECKSUM_MISMATCH, () -> store.complete(store.request(parts, wrong), CLIENT));
      var right = store.request(parts, whole);
      assertEquals(Optional.of(whole), store.complete(right, CLIENT));
      assertEquals(Optional.of(whole), store.read().getFirst());
      get(store.objects.delete(BUCKET, "k", Optional.empty(), WriteCondition.NONE));
      assertEquals(Optional.of(whole), store.complete(right, CLIENT));
      assertRefused(
          Failure.NO_SUCH_UPLOAD, () -> store.complete(store.request(parts, wrong), CLIENT));
      if (mode.equals(SSE_C)) {
        assertRefused(Failure.NO_SUCH_UPLOAD, () -> store.complete(right, KEYLESS));
      }
      assertEquals(List.of(), store.digestsInRows());
    }
  }

  private static final class Store {
    final MapView rows = new MapView();
    final MemoryKeys keys = new MemoryKeys();
    final MemoryBlobStore blobs = new MemoryBlobStore();
    final ObjectIndex index =
        MemoryIndex.of(
            rows, Clock.systemUTC(), () -> true, _ -> CompletableFuture.completedStage(true));
    final StoredStreams streams = newStreams();
    final StoredObjects objects = new StoredObjects(index, streams);
    final StoredUploads uploads = new StoredUploads(index, streams);
    final List<Optional<Checksum>> answers = new ArrayList<>();
    final List<Uploads.ListedPart> listed = new ArrayList<>();
    final List<String> digests = new ArrayList<>();
    final ObjectEncryption mode;
    final ChecksumAlgorithm algorithm;
    Optional<Uploads.Upload> upload = Optional.empty();
    List<Uploads.Upload> begun = List.of();
    boolean seals;

    Store(boolean seals, ObjectEncryption mode, ChecksumAlgorithm algorithm) {
      this.seals = seals;
      this.mode = mode;
      this.algorithm = algorithm;
      get(index.createBucket(BUCKET));
    }

    StoredStreams newStreams() {
      return new StoredStreams(
          keys,
          (_, arn, context, caller) -> keys.seal(Purpose.BUCKET_KEY, arn, context, caller),
          blobs,
          Materializer.matFromSystem(SYSTEM),
          Clock.systemUTC(),
          SuspectChunks.NONE,
          () -> seals);
    }

    Store write(Way way) {
      switch (way) {
        case PUT -> answers.add(get(objects.put(put("4711"))).checksum());
        case APPENDS -> {
          for (int at = 0; at < 3; at++) {
            answers.add(get(objects.append(put("471" + at), 4L * at)).checksum());
          }
        }
        case COMPOSITE_UPLOAD -> completeTwice(Optional.of(Checksum.Type.COMPOSITE));
        case FULL_OBJECT_UPLOAD -> completeTwice(Optional.of(Checksum.Type.FULL_OBJECT));
        case UPLOAD_WITHOUT_ALGORITHM -> completeTwice(Optional.empty());
        case COMPLETION_WITHOUT_KEY -> {
          begin(Optional.empty(), "4711");
          complete(request(false), KEYLESS);
          answers.add(complete(request(false), CLIENT));
        }
        case OPEN_UPLOAD -> begin(Optional.empty(), "4711");
      }
      return this;
    }

    void completeTwice(Optional<Checksum.Type> type) {
      begin(type, "4711");
      answers.addAll(read());
      answers.add(complete(request(true), CLIENT));
      answers.add(complete(request(true), CLIENT));
      answers.add(complete(request(false), CLIENT));
    }

    /** Without a type, the upload has no algorithm, and its parts have further checksums. */
    void begin(Optional<Checksum.Type> type, String... parts) {
      var draft =
          new Uploads.Upload(
              "k",
              "",
              Instant.EPOCH,
              Map.of(),
              mode,
              Objects.EtagRule.OPAQUE,
              type.map(_ -> algorithm),
              type,
              "initiator");
      upload = Optional.of(get(uploads.create(BUCKET, draft, CLIENT.principal())));
      begun = List.of(upload.get());
      for (var content : parts) {
        var body =
            body(
                content,
                type.isPresent() ? algorithm : ChecksumAlgorithm.CRC64NVME,
                type.isEmpty());
        var part = get(uploads.putPart(BUCKET, upload.get(), listed.size() + 1, body, CLIENT));
        answers.add(part.checksum());
        listed.add(
            new Uploads.ListedPart(
                part.number(), part.etag(), Optional.of(sum(algorithm, content))));
      }
    }

    Uploads.Complete request(boolean withChecksums) {
      var parts =
          listed.stream()
              .map(
                  part ->
                      new Uploads.ListedPart(
                          part.number(), part.etag(), part.checksum().filter(_ -> withChecksums)));
      return request(parts.toList(), Optional.empty());
    }

    Uploads.Complete request(List<Uploads.ListedPart> parts, Checksum whole) {
      return request(parts, Optional.of(whole));
    }

    Uploads.Complete request(List<Uploads.ListedPart> parts, Optional<Checksum> whole) {
      return new Uploads.Complete(
          BUCKET, begun.getFirst(), parts, whole, OptionalLong.empty(), WriteCondition.NONE, false);
    }

    Optional<Checksum> complete(Uploads.Complete request, Requester requester) {
      digests.add(CompletionDigest.of(request).checksums());
      var checksum = get(uploads.complete(request, requester)).checksum();
      checksum.ifPresent(whole -> digests.add(whole.value()));
      upload = Optional.empty();
      return checksum;
    }

    /** The checksums that clients get: of the object and its parts, or of the uploaded parts. */
    List<Optional<Checksum>> read() {
      if (upload.isPresent()) {
        return get(uploads.parts(BUCKET, upload.get(), 0, 10, CLIENT)).stream()
            .map(part -> part.checksum().filter(_ -> upload.get().checksumAlgorithm().isPresent()))
            .toList();
      }
      var object = get(objects.find(BUCKET, "k", Optional.empty())).orElseThrow();
      var info = get(object.withChecksums(0, object.info().size(), CLIENT));
      return Stream.concat(
              Stream.of(info.checksum()), info.parts().stream().map(ObjectInfo.PartInfo::checksum))
          .toList();
    }

    /** By then, completions are forgotten. */
    void upgrade() {
      seals = true;
      var changes = new RowChanges();
      rows.forEach(new byte[] {RowKeys.COMPLETED}, (key, _) -> changes.delete(key));
      rows.apply(new Decision<>(changes, true));
    }

    StreamOwner owner() {
      return upload.map(open -> StreamOwner.upload(BUCKET, "k", open.uploadId())).orElse(OBJECT);
    }

    boolean convert(boolean keyIsGone) {
      return get(new ChecksumSealing(index, streams, _ -> keyIsGone).seal(owner()));
    }

    void reencrypt() {
      var plan =
          new ReencryptionPlan(same -> same, _ -> true, KEYLESS, ReencryptionPlan.Pacer.NONE);
      assertEquals(
          Reencryptor.Outcome.REENCRYPTED,
          new Reencryptor(index, streams).reencrypt(owner(), plan));
    }

    Objects.Put put(String content) {
      return new Objects.Put(
          BUCKET,
          "k",
          Map.of(),
          mode,
          Objects.EtagRule.OPAQUE,
          WriteCondition.NONE,
          body(content, algorithm, false),
          CLIENT);
    }

    Body body(String content, ChecksumAlgorithm own, boolean withOthers) {
      var all = Stream.of(ChecksumAlgorithm.values()).map(each -> sum(each, content)).toList();
      all.forEach(checksum -> digests.add(checksum.value()));
      var others = all.stream().filter(each -> withOthers && each.algorithm() != own).toList();
      return new SummedBody(ByteString.fromString(content), sum(own, content), others);
    }

    /** Those that any row has in base64, in hex or as bytes. */
    List<String> digestsInRows() {
      var text = new StringBuilder();
      rows.forEach(new byte[0], (_, value) -> text.append(new String(value, ISO_8859_1)));
      return Stream.concat(
              digests.stream(), answers.stream().flatMap(Optional::stream).map(Checksum::value))
          .map(value -> value.replaceFirst("-.*", ""))
          .filter(
              value -> !value.isEmpty() && forms(value).anyMatch(form -> text.indexOf(form) >= 0))
          .toList();
    }
  }

  private static Stream<String> forms(String base64) {
    var raw = Base64.getDecoder().decode(base64);
    return Stream.of(base64, HexFormat.of().formatHex(raw), new String(raw, ISO_8859_1));
  }

  private record SummedBody(ByteString content, Checksum own, List<Checksum> others)
      implements Body {
    @Override
    public OptionalLong length() {
      return OptionalLong.of(content.size());
    }

    @Override
    public Source<ByteString, NotUsed> bytes() {
      return Source.single(content);
    }

    @Override
    public Optional<ByteString> whole() {
      return Optional.of(content);
    }

    @Override
    public CompletionStage<Digests> digests() {
      return CompletableFuture.completedStage(
          new Digests(content.size(), Optional.of(own), Optional.empty()));
    }

    @Override
    public CompletionStage<List<Checksum>> otherChecksums() {
      return CompletableFuture.completedStage(others);
    }
  }

  private static Checksum sum(ChecksumAlgorithm algorithm, String content) {
    var running = RunningChecksum.of(algorithm);
    running.update(content.getBytes(ISO_8859_1), 0, content.length());
    return new Checksum(algorithm, Checksum.Type.FULL_OBJECT, running.finishBase64());
  }

  private static void assertRefused(Failure expected, Runnable request) {
    var thrown = assertThrows(CompletionException.class, request::run);
    assertEquals(expected, ((StoreException) StageFailure.cause(thrown)).failure());
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
