package coffer.node.object.filesystem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.s3.operation.GeneratedBody;
import coffer.policy.Principal;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.EtagRule;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import coffer.store.object.Uploads.Upload;
import coffer.store.object.WriteCondition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class FileUploadsTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("file-uploads-test");
  private static final Bucket BUCKET =
      new Bucket(
          "files-ext-s3alias",
          BucketKind.GENERAL_PURPOSE,
          "fsx:files",
          "000000000000",
          "us-east-1",
          Optional.empty(),
          Optional.empty(),
          Instant.EPOCH,
          BucketConfiguration.INITIAL,
          1);

  @TempDir Path folder;

  private FileTree tree;
  private FileUploads uploads;

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @BeforeEach
  void open() throws IOException {
    tree = new FileTree(folder);
    var threads = new FileThreads();
    var bodies = new FileBodies(threads, SystemMaterializer.get(SYSTEM).materializer());
    uploads = new FileUploads(Map.of(BUCKET.id(), tree), threads, bodies, Clock.systemUTC());
  }

  @AfterEach
  void close() {
    tree.close();
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Upload upload(String key, String id) {
    return new Upload(
        key,
        id,
        Instant.EPOCH,
        Map.of(),
        ObjectEncryption.SSE_S3,
        EtagRule.MD5,
        Optional.empty(),
        Optional.empty(),
        "");
  }

  private Upload create(String key) {
    return get(uploads.create(BUCKET, upload(key, ""), Principal.root("000000000000")));
  }

  private ObjectInfo complete(Upload upload, String etag) {
    return get(uploads.complete(completion(upload, etag), Requester.of(Principal.ANONYMOUS)));
  }

  private static Uploads.Complete completion(Upload upload, String etag) {
    return completion(upload, etag, Optional.empty());
  }

  private static Uploads.Complete completion(
      Upload upload, String etag, Optional<Checksum> ofPart) {
    return new Uploads.Complete(
        BUCKET,
        upload,
        List.of(new Uploads.ListedPart(1, etag, ofPart)),
        Optional.empty(),
        OptionalLong.empty(),
        WriteCondition.NONE,
        false);
  }

  private static Failure refusal(Runnable call) {
    var failed = assertThrows(CompletionException.class, call::run);
    return ((StoreException) StageFailure.cause(failed)).failure();
  }

  @Test
  void completionCanBeRepeatedUntilTheFileIsReplaced() throws IOException {
    var upload = create("a");
    var body = GeneratedBody.of("content".getBytes(StandardCharsets.UTF_8));
    var anybody = Requester.of(Principal.root(BUCKET.account()));
    var part = get(uploads.putPart(BUCKET, upload, 1, body, anybody));
    var first = complete(upload, part.etag());
    assertEquals("content", Files.readString(folder.resolve("a")));
    assertEquals(first.etag(), complete(upload, part.etag()).etag());
    get(uploads.abort(BUCKET, "a", upload.uploadId()));
    assertEquals("content", Files.readString(folder.resolve("a")));
    assertEquals(Failure.NO_SUCH_UPLOAD, refusal(() -> get(uploads.abort(BUCKET, "a", "other"))));
    Files.delete(folder.resolve("a"));
    assertEquals(Failure.NO_SUCH_UPLOAD, refusal(() -> complete(upload, part.etag())));
  }

  private Uploads.Part put(Upload upload, String content) {
    var body = GeneratedBody.of(content.getBytes(StandardCharsets.UTF_8));
    return get(uploads.putPart(BUCKET, upload, 1, body, Requester.of(Principal.ANONYMOUS)));
  }

  @Test
  void partThatIsReplacedAfterItsCheckIsNotJoined() {
    var upload = create("a");
    var checked = put(upload, "first");
    put(upload, "other");

    var refused =
        assertThrows(
            StoreException.class,
            () -> new UploadFolder(tree.own()).join(upload.uploadId(), List.of(checked)));
    assertEquals(Failure.INVALID_PART, refused.failure());
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void truncatedPartIsRefusedUntilItIsUploadedAgain() throws IOException {
    var upload = create("a");
    var etag = put(upload, "content").etag();
    try (var files = Files.walk(folder)) {
      var bytes = files.filter(file -> file.getFileName().toString().startsWith("bytes-"));
      Files.writeString(bytes.findAny().orElseThrow(), "cont");
    }
    assertEquals(Failure.INVALID_PART, refusal(() -> complete(upload, etag)));

    complete(upload, put(upload, "content").etag());
    assertEquals("content", Files.readString(folder.resolve("a")));
  }

  /** A client may send any text, also a path out of the folder for uploads. */
  @Test
  void uploadIdsAreNoPaths() throws IOException {
    Files.writeString(folder.resolve("part-1"), "x");
    var id = create("a").uploadId();
    for (var other : List.of(id + "/../..", "/..", "..", "", "0".repeat(300))) {
      assertEquals(Optional.empty(), get(uploads.find(BUCKET, "a", other)));
      assertEquals(Failure.NO_SUCH_UPLOAD, refusal(() -> complete(upload("a", other), "x")), other);
      assertEquals(Failure.NO_SUCH_UPLOAD, refusal(() -> get(uploads.abort(BUCKET, "a", other))));
    }
    assertEquals("x", Files.readString(folder.resolve("part-1")));
  }

  /** UTF-16 would have them the other way round. */
  @Test
  void uploadsAreListedInTheOrderOfTheBytesOfTheirKeys() {
    var keys = List.of("a", "\uE000", "\uD83D\uDE00");
    keys.reversed().forEach(this::create);
    var after = "";
    for (var key : keys) {
      var page = get(uploads.list(new Uploads.ListQuery(BUCKET, "", "", after, "", 1)));
      assertEquals(List.of(key), page.uploads().stream().map(Upload::key).toList());
      after = key;
    }
  }

  @Test
  void anotherCompletionIsNoRepetition() {
    var upload = create("a");
    var anybody = Requester.of(Principal.root(BUCKET.account()));
    complete(
        upload,
        get(uploads.putPart(BUCKET, upload, 1, GeneratedBody.of(new byte[1]), anybody)).etag());

    assertEquals(Failure.NO_SUCH_UPLOAD, refusal(() -> complete(upload, "0".repeat(32))));
  }

  @Test
  void recordOfAnEarlierReleaseIsComparedByItsEtag() {
    var part = FileMetadata.md5(new byte[1]);
    var etag = FileMetadata.md5(HexFormat.of().parseHex(part)) + "-1";
    var record = new FileRecord(1, 0, etag, Map.of(), null, null, null, "u", null);

    assertTrue(record.isRepeatedBy(completion(upload("a", "u"), part)));
    assertFalse(record.isRepeatedBy(completion(upload("a", "u"), "0".repeat(32))));
    assertFalse(record.isRepeatedBy(completion(upload("a", "u"), "no MD5")));
  }

  @Test
  void partIsListedWithAnyOfItsChecksums() throws IOException {
    var upload = create("a");
    var crc32 = new Checksum(ChecksumAlgorithm.CRC32, Checksum.Type.FULL_OBJECT, "AAAAAA==");
    var other = new Checksum(ChecksumAlgorithm.CRC32, Checksum.Type.FULL_OBJECT, "AAAAAQ==");
    var etag = FileMetadata.md5(new byte[0]);
    var record = FileRecord.of(etag, Map.of(), Optional.empty());
    new UploadFolder(tree.own())
        .put(
            upload.uploadId(),
            1,
            Files.createFile(tree.own().newFile()),
            record,
            List.of(crc32),
            0);

    assertEquals(
        Failure.INVALID_PART,
        refusal(
            () ->
                get(
                    uploads.complete(
                        completion(upload, etag, Optional.of(other)),
                        Requester.of(Principal.ANONYMOUS)))));
    assertEquals(
        0,
        get(uploads.complete(
                completion(upload, etag, Optional.of(crc32)), Requester.of(Principal.ANONYMOUS)))
            .size());
  }
}
