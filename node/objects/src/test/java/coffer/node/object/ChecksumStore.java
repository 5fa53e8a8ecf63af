package coffer.node.object;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.envelope.CustomerKey;
import coffer.kms.envelope.SealedKey.Purpose;
import coffer.node.index.MemoryIndex;
import coffer.node.index.ObjectIndex;
import coffer.node.index.OpenChecksums;
import coffer.node.index.SampleBucket;
import coffer.node.index.decision.Decision;
import coffer.node.index.decision.MapView;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.storage.SuspectChunks;
import coffer.policy.Principal;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * A store in memory that notes the checksums of all that it is given, and finds them in its rows.
 */
final class ChecksumStore {
  static final Bucket BUCKET = SampleBucket.BUCKET;
  static final CustomerKey CUSTOMER = CustomerKey.copyOf(new byte[CustomerKey.BYTES]);
  static final Requester KEYLESS = Requester.of(Principal.root("000000000000"));
  static final Requester CLIENT = new Requester(KEYLESS.principal(), Optional.of(CUSTOMER));
  static final StreamOwner OBJECT = StreamOwner.version(BUCKET, "k", "null");
  static final ObjectEncryption KMS = ObjectEncryption.kms("key", false);
  static final ObjectEncryption SSE_C = ObjectEncryption.customer(CUSTOMER.seal());
  static final List<ObjectEncryption> KMS_MODES =
      List.of(
          KMS,
          ObjectEncryption.kms("key", true),
          new ObjectEncryption(SseAlgorithm.AWS_KMS_DSSE, Optional.of("key"), false, Map.of()));

  enum Way {
    PUT,
    APPENDS,
    COMPOSITE_UPLOAD,
    FULL_OBJECT_UPLOAD,
    UPLOAD_WITHOUT_ALGORITHM,
    COMPLETION_WITHOUT_KEY,
    OPEN_UPLOAD
  }

  final MapView rows = new MapView();
  final MemoryKeys keys = new MemoryKeys();
  final MemoryBlobStore blobs = new MemoryBlobStore();
  final ObjectIndex index =
      MemoryIndex.of(
          rows, Clock.systemUTC(), () -> true, _ -> CompletableFuture.completedStage(true));
  final ActorSystem system;
  final StoredStreams streams;
  final StoredObjects objects;
  final StoredUploads uploads;
  final List<Optional<Checksum>> answers = new ArrayList<>();
  final List<Uploads.ListedPart> listed = new ArrayList<>();
  final List<String> digests = new ArrayList<>();
  final ObjectEncryption mode;
  final ChecksumAlgorithm algorithm;
  Optional<Uploads.Upload> upload = Optional.empty();
  List<Uploads.Upload> begun = List.of();
  boolean seals;

  ChecksumStore(
      ActorSystem system, boolean seals, ObjectEncryption mode, ChecksumAlgorithm algorithm) {
    this.system = system;
    streams = newStreams();
    objects = new StoredObjects(index, streams);
    uploads = new StoredUploads(index, streams);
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
        Materializer.matFromSystem(system),
        Clock.systemUTC(),
        SuspectChunks.NONE,
        () -> seals);
  }

  ChecksumStore write(Way way) {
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
          body(content, type.isPresent() ? algorithm : ChecksumAlgorithm.CRC64NVME, type.isEmpty());
      var part = get(uploads.putPart(BUCKET, upload.get(), listed.size() + 1, body, CLIENT));
      answers.add(part.checksum());
      listed.add(
          new Uploads.ListedPart(part.number(), part.etag(), Optional.of(sum(algorithm, content))));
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
    var info = get(object.withChecksums(CLIENT));
    return Stream.concat(
            Stream.of(info.checksum()), info.parts().stream().map(ObjectInfo.PartInfo::checksum))
        .toList();
  }

  StreamOwner owner() {
    return upload.map(open -> StreamOwner.upload(BUCKET, "k", open.uploadId())).orElse(OBJECT);
  }

  boolean convert(boolean keyIsGone) {
    seals = true;
    var search = search();
    var sealing = new ChecksumSealing(index, streams, _ -> keyIsGone);
    var found = search.page(BUCKET, new byte[0]).found();
    found.forEach(finding -> get(sealing.seal(finding)));
    return !found.isEmpty();
  }

  OpenChecksums search() {
    return new OpenChecksums(
        "region",
        new OpenChecksums.Snapshots() {
          @Override
          public <T> T read(Function<IndexView, T> reader) {
            synchronized (rows) {
              return reader.apply(rows);
            }
          }
        });
  }

  /** Completions are forgotten by then. */
  void reencrypt() {
    seals = true;
    var changes = new RowChanges();
    rows.forEach(new byte[] {RowKeys.COMPLETED}, (key, _) -> changes.delete(key));
    rows.apply(new Decision<>(changes, true));
    var plan = new ReencryptionPlan(same -> same, _ -> true, KEYLESS, ReencryptionPlan.Pacer.NONE);
    assertEquals(
        Reencryptor.Outcome.REENCRYPTED, new Reencryptor(index, streams).reencrypt(owner(), plan));
  }

  Objects.Put put(String content) {
    return put("k", content);
  }

  Objects.Put put(String key, String content) {
    return new Objects.Put(
        BUCKET,
        key,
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
    for (byte kind = RowKeys.META; kind <= RowKeys.JOB; kind++) {
      rows.forEach(RowKeys.kind(kind), (_, value) -> text.append(new String(value, ISO_8859_1)));
    }
    return Stream.concat(
            digests.stream(), answers.stream().flatMap(Optional::stream).map(Checksum::value))
        .map(value -> value.replaceFirst("-.*", ""))
        .filter(value -> !value.isEmpty() && forms(value).anyMatch(form -> text.indexOf(form) >= 0))
        .toList();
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

  static Checksum sum(ChecksumAlgorithm algorithm, String content) {
    var running = RunningChecksum.of(algorithm);
    running.update(content.getBytes(ISO_8859_1), 0, content.length());
    return new Checksum(algorithm, Checksum.Type.FULL_OBJECT, running.finishBase64());
  }

  static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
