package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.clients.StubStore.Reply;
import coffer.node.client.RemoteFailure;
import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.listing.Version;
import coffer.node.config.StartException;
import coffer.node.importer.Import;
import coffer.node.importer.ImportOptions;
import coffer.node.importer.hidden.RecordedArchive;
import coffer.node.importer.object.Job;
import coffer.node.importer.report.PrintedReport;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ImportSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * {@code coffer import} from one Coffer or a {@link StubStore} into another; each test has a bucket
 * of its own. {@code deploy/verify/import/check.py} does the same with MinIO.
 */
final class ImportIT {
  private static final String ODD = "a b+c/../ü\n%?#";
  private static final Map<String, String> OF_SOURCE =
      Map.of(
          "COFFER_SOURCE_ACCESS_KEY_ID", StartedServer.ACCESS_KEY,
          "COFFER_SOURCE_SECRET_ACCESS_KEY", StartedServer.SECRET);

  private static StartedServer source;
  private static StartedServer target;
  private static S3Client old;
  private static S3Client fresh;

  @BeforeAll
  static void start() throws Exception {
    source = StartedServer.embedded();
    target = StartedServer.embedded();
    old = source.s3();
    fresh = target.s3();
  }

  @AfterAll
  static void stop() throws IOException {
    try (var _ = source;
        var _ = target;
        var _ = old) {
      fresh.close();
    }
  }

  private static Map<String, String> ofTarget(String key, String secret) {
    return Map.of(
        "AWS_ENDPOINT_URL",
        target.endpoint().toString(),
        "AWS_ACCESS_KEY_ID",
        key,
        "AWS_SECRET_ACCESS_KEY",
        secret);
  }

  private static SignedClient root() {
    return SignedClient.of(S3Access.of(ofTarget(StartedServer.ACCESS_KEY, StartedServer.SECRET)));
  }

  /** Runs it in this process; returns what it prints, and its failure after {@code coffer:}. */
  private static String run(String bucket, Job.Mode mode, String... flags) {
    return run(source.endpoint().toString(), List.of(bucket), mode, flags);
  }

  private static String run(StubStore store, Job.Mode mode, String... flags) {
    return run(store.url(), List.of(store.bucket()), mode, flags);
  }

  private static String run(String from, List<String> buckets, Job.Mode mode, String... flags) {
    var given = List.of(flags);
    var options =
        new ImportOptions(
            Optional.of(from),
            // A run over all buckets must not meet those of an earlier stub with the same port.
            buckets.isEmpty() ? Optional.of("whole-store") : Optional.empty(),
            buckets,
            given.contains("public") ? Set.copyOf(buckets) : Set.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            mode,
            given.contains("delete"),
            given.contains("max-delete=20") ? OptionalLong.of(20) : OptionalLong.empty(),
            given.contains("merge"),
            given.contains("recheck"),
            given.contains("overwrite"),
            given.contains("skip-hidden-keys"),
            false,
            0,
            0,
            4,
            Duration.ofSeconds(5));
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    try {
      new Import(
              options, OF_SOURCE, new PrintedReport(out, options.mode() == Job.Mode.DRY_RUN), out)
          .run(ImportIT::root);
    } catch (StartException failed) {
      out.println("coffer: " + failed.getMessage());
    }
    return printed.toString(StandardCharsets.UTF_8);
  }

  private static void assertSays(String expected, String printed) {
    assertTrue(printed.contains(expected), printed);
    assertEquals(expected.contains("coffer: "), printed.contains("coffer: "), printed);
  }

  private static void assertFinds(String expected, String printed) {
    assertTrue(printed.contains(expected) && printed.contains("; findings: "), printed);
  }

  private static String put(S3Client s3, String bucket, String key, String content) {
    return s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(content))
        .versionId();
  }

  private static String get(String bucket, String key) {
    return fresh.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
  }

  private static void tag(S3Client s3, String bucket, String key, String name) {
    s3.putObjectTagging(
        put ->
            put.bucket(bucket)
                .key(key)
                .tagging(set -> set.tagSet(Tag.builder().key(name).value("v").build())));
  }

  private static Set<String> tags(String bucket, String key) {
    return fresh.getObjectTagging(get -> get.bucket(bucket).key(key)).tagSet().stream()
        .map(Tag::key)
        .collect(Collectors.toSet());
  }

  private static void versioning(String bucket, BucketVersioningStatus status) {
    old.putBucketVersioning(
        put -> put.bucket(bucket).versioningConfiguration(on -> on.status(status)));
  }

  private static List<String> history(S3Client s3, String bucket) {
    var page = s3.listObjectVersions(list -> list.bucket(bucket).encodingType("url"));
    return Stream.concat(
            page.versions().stream()
                .map(one -> one.key() + one.eTag() + one.lastModified() + one.isLatest()),
            page.deleteMarkers().stream()
                .map(one -> one.key() + one.lastModified() + one.isLatest()))
        .toList();
  }

  @Test
  void commandCopiesVersionsLocksAndSettings(@TempDir Path folder) throws Exception {
    var bucket = "whole";
    old.createBucket(create -> create.bucket(bucket));
    put(old, bucket, ODD, "before versioning");
    old.putBucketVersioning(
        put ->
            put.bucket(bucket)
                .versioningConfiguration(on -> on.status(BucketVersioningStatus.ENABLED)));
    var first = put(old, bucket, ODD, "first");
    old.deleteObject(delete -> delete.bucket(bucket).key(ODD));
    old.putObjectLockConfiguration(
        put ->
            put.bucket(bucket)
                .objectLockConfiguration(
                    lock ->
                        lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                            .rule(
                                rule ->
                                    rule.defaultRetention(
                                        days ->
                                            days.mode(ObjectLockRetentionMode.GOVERNANCE)
                                                .days(1)))));
    var until = Instant.now().plus(Duration.ofDays(9)).truncatedTo(ChronoUnit.SECONDS);
    old.putObject(
        put ->
            put.bucket(bucket)
                .key("large")
                .tagging("a=b+c")
                .metadata(Map.of("name", "=?UTF-8?Q?caf=C3=A9?="))
                .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                .objectLockMode(ObjectLockMode.COMPLIANCE)
                .objectLockRetainUntilDate(until)
                .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON),
        RequestBody.fromString("0123456789a".repeat(1 << 20)));
    assertSays("total: 4 to copy (11 MiB)", run(bucket, Job.Mode.DRY_RUN));
    assertTrue(fresh.listBuckets().buckets().stream().noneMatch(one -> one.name().equals(bucket)));

    var table = folder.resolve("ids.csv");
    var words =
        List.of(
            "import",
            "--from",
            source.endpoint().toString(),
            "--bucket",
            bucket,
            "--version-table",
            table.toString());
    var inParts = Map.of("COFFER_JAVA_OPTS", "-Dcoffer.import.whole-bytes=" + (10 << 20));
    var command = Coffer.process(inParts, words);
    command.environment().putAll(OF_SOURCE);
    command.environment().putAll(ofTarget(StartedServer.ACCESS_KEY, StartedServer.SECRET));

    var process = command.start();
    assertSays(
        "total: 4 copied",
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(0, process.waitFor());

    assertEquals(history(old, bucket), history(fresh, bucket));
    var renamed =
        Files.readAllLines(table).stream()
            .filter(row -> row.contains(first))
            .findFirst()
            .orElseThrow()
            .split(",")[3];
    var version = fresh.getObjectAsBytes(get -> get.bucket(bucket).key(ODD).versionId(renamed));
    assertEquals("first", version.asUtf8String());
    assertEquals(null, version.response().objectLockMode());
    var large = fresh.headObject(head -> head.bucket(bucket).key("large").partNumber(1));
    assertEquals(
        List.of(3, until, ServerSideEncryption.AWS_KMS),
        List.of(
            large.partsCount(), large.objectLockRetainUntilDate(), large.serverSideEncryption()));
    assertEquals(
        old.getObjectLockConfiguration(get -> get.bucket(bucket)).objectLockConfiguration(),
        fresh.getObjectLockConfiguration(get -> get.bucket(bucket)).objectLockConfiguration());
    assertSays("total: 4 equal", run(bucket, Job.Mode.VERIFY));

    old.putObjectLegalHold(
        put ->
            put.bucket(bucket)
                .key("large")
                .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.OFF)));
    assertFinds("the target keeps a legal hold", run(bucket, Job.Mode.COPY, "delete"));
    assertFinds("only the target has a legal hold", run(bucket, Job.Mode.VERIFY));
    assertSays(
        "total: 1 with new tags or locks, 3 unchanged", run(bucket, Job.Mode.COPY, "overwrite"));
    assertSays("total: 4 equal", run(bucket, Job.Mode.VERIFY));
  }

  @Test
  void laterRunsCopyChangesAndSpareWhatClientsWrote() {
    var bucket = "changing";
    old.createBucket(create -> create.bucket(bucket));
    Stream.of("changed", "deleted", "same", "tagged", "taken")
        .forEach(key -> put(old, bucket, key, "old"));
    assertSays("total: 5 copied", run(bucket, Job.Mode.COPY));
    put(old, bucket, "changed", "new");
    old.deleteObject(delete -> delete.bucket(bucket).key("deleted"));
    old.putObjectTagging(
        put ->
            put.bucket(bucket)
                .key("tagged")
                .tagging(set -> set.tagSet(Tag.builder().key("a").value("b").build())));
    fresh.copyObject(
        copy ->
            copy.sourceBucket(bucket)
                .sourceKey("same")
                .destinationBucket(bucket)
                .destinationKey("own"));
    assertSays("coffer: source and target differ; findings: 3", run(bucket, Job.Mode.VERIFY));
    assertSays(
        "1 copied (3 B), 1 with new tags or locks, 2 unchanged, 1 gone from the source and kept, 1"
            + " only in the target",
        run(bucket, Job.Mode.COPY, "recheck"));
    assertEquals(List.of("new", "old"), List.of(get(bucket, "changed"), get(bucket, "deleted")));

    put(fresh, bucket, "taken", "of a client");
    assertSays(
        "coffer: not everything was carried over; findings: 1",
        run(bucket, Job.Mode.COPY, "delete"));
    var keys =
        fresh.listObjectsV2(list -> list.bucket(bucket)).contents().stream()
            .map(one -> one.key())
            .toList();
    assertEquals(List.of("changed", "own", "same", "tagged", "taken"), keys);
    assertEquals("of a client", get(bucket, "taken"));
  }

  @Test
  void bucketWithOtherObjectsIsLeftAloneWithoutMerge() {
    var bucket = "existing";
    old.createBucket(create -> create.bucket(bucket));
    put(old, bucket, "theirs", "x");
    fresh.createBucket(create -> create.bucket(bucket));
    put(fresh, bucket, "ours", "y");
    assertTrue(run(bucket, Job.Mode.COPY).contains("--merge imports into it"));
    assertEquals(1, history(fresh, bucket).size());
    assertSays(
        "1 copied (1 B), 1 only in the target", run(bucket, Job.Mode.COPY, "merge", "delete"));
  }

  @Test
  void fullTargetEndsTheRunWhichCanBeRepeated() {
    var bucket = "full";
    old.createBucket(create -> create.bucket(bucket));
    put(old, bucket, "large", "x".repeat(1 << 20));
    fresh.createBucket(create -> create.bucket(bucket));
    try (var client = root()) {
      var quota = "<QuotaConfiguration><Bytes>1000</Bytes></QuotaConfiguration>";
      client.send(
          "PUT",
          "/" + bucket,
          Map.of("quota", ""),
          Map.of(),
          quota.getBytes(StandardCharsets.UTF_8));
      assertSays(
          "coffer: full/large: the target answers QuotaExceeded", run(bucket, Job.Mode.COPY));
      client.send("DELETE", "/" + bucket, Map.of("quota", ""));
    }
    assertSays("total: 1 copied", run(bucket, Job.Mode.COPY));
  }

  @Test
  void verifyFindsOtherContentUnderTheSameEtag() {
    var bucket = "forged";
    old.createBucket(create -> create.bucket(bucket));
    put(old, bucket, "k", "abc");
    var listed = old.listObjectsV2(list -> list.bucket(bucket)).contents().getFirst();
    fresh.createBucket(create -> create.bucket(bucket));
    try (var client = root()) {
      forge(client, bucket, listed.lastModified(), Version.bareEtag(listed.eTag()));
    }
    assertTrue(run(bucket, Job.Mode.VERIFY).contains("forged/k: the content differs at byte 2"));
  }

  @Test
  void tagsThatWereSetInTheTargetStayUntilOverwritten() {
    var bucket = "tagged";
    old.createBucket(create -> create.bucket(bucket));
    for (var key : List.of("edited", "untouched")) {
      put(old, bucket, key, "x");
      tag(old, bucket, key, "first");
    }
    assertSays("total: 2 copied", run(bucket, Job.Mode.COPY));
    tag(fresh, bucket, "edited", "ours");
    tag(old, bucket, "untouched", "second");

    assertFinds("tagged/edited: the target keeps tags", run(bucket, Job.Mode.COPY, "recheck"));
    assertEquals(Set.of("first", "ours"), tags(bucket, "edited"));
    assertEquals(Set.of("second"), tags(bucket, "untouched"));
    assertSays("1 with new tags", run(bucket, Job.Mode.COPY, "recheck", "overwrite"));
    assertSays("total: 2 equal", run(bucket, Job.Mode.VERIFY));
    try (var client = root()) {
      assertEquals(
          Optional.empty(),
          client.send("HEAD", "/tagged/edited", Map.of()).header(ImportSource.HEADER));
    }
  }

  @Test
  void undeletedObjectComesBack() {
    var bucket = "undone";
    old.createBucket(create -> create.bucket(bucket));
    versioning(bucket, BucketVersioningStatus.ENABLED);
    put(old, bucket, "k", "data");
    versioning(bucket, BucketVersioningStatus.SUSPENDED);
    old.deleteObject(delete -> delete.bucket(bucket).key("k"));
    assertSays("total: 2 copied", run(bucket, Job.Mode.COPY));
    old.deleteObject(delete -> delete.bucket(bucket).key("k").versionId("null"));

    assertFinds("differs: undone/k", run(bucket, Job.Mode.VERIFY));
    assertSays("would delete: undone/k", run(bucket, Job.Mode.DRY_RUN, "delete"));
    assertSays("1 deleted", run(bucket, Job.Mode.COPY, "delete"));
    assertEquals("data", get(bucket, "k"));
    assertSays("total: 1 equal", run(bucket, Job.Mode.VERIFY));

    put(fresh, bucket, "k", "of a client");
    assertFinds("undone/k: a read without a version id gets another", run(bucket, Job.Mode.VERIFY));
  }

  @Test
  void sourcesThatShareABucketSpareEachOther() throws IOException {
    try (var first = new StubStore("joined", "both", "of-first");
        var second = new StubStore("joined", "of-second")) {
      assertSays("total: 2 copied", run(first, Job.Mode.COPY));
      assertSays("2 only in the target", run(second, Job.Mode.COPY, "merge", "delete"));
      assertSays("2 only in the target", run(second, Job.Mode.VERIFY));
      second.objects.put("both", "other");
      assertFinds(
          "joined/both: the target has an object from 127.0.0.1",
          run(second, Job.Mode.COPY, "delete", "overwrite"));
      first.objects.remove("of-first");
      assertSays("would delete: joined/of-first", run(first, Job.Mode.DRY_RUN, "delete"));
      assertSays("pass --source-name 127.0.0.1", run(first, Job.Mode.DRY_RUN));
      assertSays(
          "total: 1 unchanged, 1 deleted, 1 only in the target",
          run(first, Job.Mode.COPY, "delete"));
      assertEquals(
          List.of("both", "of-second"), List.of(get("joined", "both"), get("joined", "of-second")));

      first.on(
          request -> request.has("lifecycle"),
          _ ->
              Reply.of(
                  200,
                  "<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status><Filter/><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>"));
      assertFinds("they would also expire", run(first, Job.Mode.COPY));
    }
  }

  @Test
  void versionOfAnUnrecordedSourceIsNamedBeforeItIsDeleted() throws IOException {
    try (var store = new StubStore("unrecorded");
        var client = root()) {
      fresh.createBucket(create -> create.bucket(store.bucket()));
      forge(client, store.bucket(), Instant.EPOCH, "e");
      assertFinds(
          "unrecorded/k: the source lacks it", run(store, Job.Mode.COPY, "merge", "delete"));
      assertFinds("unrecorded/k: the source lacks it", run(store, Job.Mode.COPY, "delete"));
      assertSays("total: 1 deleted", run(store, Job.Mode.COPY, "delete", "overwrite"));
    }
  }

  @Test
  void defaultRetentionIsNotShortened() {
    var bucket = "retained";
    for (var s3 : List.of(old, fresh)) {
      int days = s3.equals(old) ? 1 : 2;
      s3.createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
      s3.putObjectLockConfiguration(
          put ->
              put.bucket(bucket)
                  .objectLockConfiguration(
                      lock ->
                          lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                              .rule(
                                  rule ->
                                      rule.defaultRetention(
                                          kept -> kept.mode("GOVERNANCE").days(days)))));
    }
    assertFinds("the target keeps its own", run(bucket, Job.Mode.COPY));
    assertEquals(
        2,
        fresh
            .getObjectLockConfiguration(get -> get.bucket(bucket))
            .objectLockConfiguration()
            .rule()
            .defaultRetention()
            .days());
  }

  @Test
  void tagsArriveThatAListingWithMetadataLeavesOut() throws IOException {
    try (var store = new StubStore("older", "uncounted", "counted")) {
      store.on(
          request -> request.has("metadata"),
          page -> page.replacing("</Size>", "$0<UserMetadata/>"));
      store.on(
          request -> request.has("tagging"),
          reply -> reply.replacing("<TagSet>", "$0<Tag><Key>keep</Key><Value>v</Value></Tag>"));
      store.on(
          request -> request.path().endsWith("/counted"),
          reply -> reply.with("x-amz-tagging-count", "1"));
      assertSays("total: 2 copied", run(store, Job.Mode.COPY));
      assertEquals(Set.of("keep"), tags("older", "counted"));
      assertFinds("older/uncounted: the tags differ", run(store, Job.Mode.VERIFY));
      assertSays("1 with new tags", run(store, Job.Mode.COPY, "recheck"));
      assertSays("total: 2 equal", run(store, Job.Mode.VERIFY));
    }
  }

  @Test
  void bodyThatIsLongerThanListedIsNeverCut() throws IOException {
    try (var store = new StubStore("zipped", "log")) {
      var inflated = "log, and much more".getBytes(StandardCharsets.UTF_8);
      Predicate<StubStore.Request> reads = request -> request.query().isEmpty();
      Predicate<StubStore.Request> takesGzip =
          request -> request.header("Accept-encoding").contains("gzip");
      store.on(reads.and(takesGzip), reply -> reply.with("content-encoding", "gzip"));
      store.on(reads.and(takesGzip.negate()), reply -> reply.streaming(inflated));
      assertSays("total: 1 copied (3 B)", run(store, Job.Mode.COPY));
      assertEquals(
          "gzip", fresh.headObject(head -> head.bucket("zipped").key("log")).contentEncoding());
      assertSays("total: 1 equal", run(store, Job.Mode.VERIFY));

      store.on(reads, reply -> reply.streaming(inflated));
      assertFinds("zipped/log: the content differs at byte 3", run(store, Job.Mode.VERIFY));
      store.objects.put("new", "log");
      assertFinds("zipped/new: the source sends more bytes", run(store, Job.Mode.COPY));
      assertEquals(1, history(fresh, "zipped").size());
    }
  }

  @Test
  void oddObjectsAndPagesDoNotStopARun() throws IOException {
    try (var store = new StubStore("odd", "copy", "price")) {
      store.on(
          request -> request.has("metadata"), page -> page.replacing("</Size>", "$0<price\\$/>"));
      store.on(
          request -> "1000".equals(request.query().get("max-keys")),
          page -> page.streaming(new byte[17 << 20]));
      store.on(
          request -> request.path().endsWith("/price"),
          reply -> reply.with("x-amz-meta-price$", "1"));
      store.on(
          request -> request.path().endsWith("/copy"),
          reply -> reply.with("x-amz-checksum-crc32", "AAAAAA==-2"));
      assertSays("total: 2 copied", run(store, Job.Mode.COPY));
      assertSays("total: 2 equal", run(store, Job.Mode.VERIFY));

      store.objects.put("a-secret", "x");
      store.on(request -> request.path().endsWith("/a-secret"), _ -> Reply.of(403, "no"));
      assertFinds("total: 2 unchanged, 1 not carried over", run(store, Job.Mode.COPY));

      store.on(request -> request.has("encoding-type"), _ -> Reply.of(200, "<"));
      assertFinds("not carried over: bucket odd", run(store, Job.Mode.COPY));
      assertFinds("not verified: bucket odd", run(store, Job.Mode.VERIFY));
    }
  }

  @Test
  void verifyNamesWhatDiffersAndWhatItCannotRead() throws IOException {
    try (var store = new StubStore("compared", "denied", "kms", "meta", "retained", "sse-c")) {
      assertSays("total: 5 copied", run(store, Job.Mode.COPY));
      store.on(
          request -> request.path().endsWith("/denied") && request.has("tagging"),
          _ -> Reply.of(403, "no"));
      store.on(
          request -> request.path().endsWith("/kms"),
          reply -> reply.with("x-amz-server-side-encryption", "aws:kms"));
      store.on(
          request -> request.path().endsWith("/meta"), reply -> reply.with("x-amz-meta-a", "b"));
      store.on(
          request -> request.path().endsWith("/retained"),
          reply -> reply.with(ObjectLock.MODE, "COMPLIANCE"));
      store.on(
          request -> request.path().endsWith("/sse-c"),
          _ ->
              Reply.of(
                  400,
                  "<Error><Code>InvalidRequest</Code><Message>Server Side"
                      + " Encryption</Message></Error>"));
      store.objects.put("new", "x");

      var printed = run(store, Job.Mode.VERIFY);
      assertFinds("not verified: compared/denied", printed);
      assertFinds("compared/kms: only the source has it under SSE-KMS", printed);
      assertFinds("compared/meta: the metadata differs in x-amz-meta-a", printed);
      assertFinds("compared/new: the target lacks it", printed);
      assertFinds("compared/retained: the retention is COMPLIANCE", printed);
      assertFinds("not verified: compared/sse-c: the source serves it only with", printed);
    }
  }

  @Test
  void bucketIsFollowedToItsRegionAndNamedOnceItIsGone() throws IOException {
    try (var store = new StubStore("abroad", "k")) {
      store.on(
          request ->
              request.path().startsWith("/abroad")
                  && !request.header("Authorization").contains("/eu-west-3/"),
          _ -> Reply.of(301, "moved").with("x-amz-bucket-region", "eu-west-3"));
      assertSays("total: 1 copied", run(store.url(), List.of(), Job.Mode.COPY));
      assertSays("total: 1 equal", run(store.url(), List.of(), Job.Mode.VERIFY));

      store.on(
          request -> request.path().equals("/"), _ -> Reply.of(200, "<ListAllMyBucketsResult/>"));
      assertFinds(
          "not carried over: bucket abroad", run(store.url(), List.of(), Job.Mode.COPY, "delete"));
      assertFinds("differs: bucket abroad", run(store.url(), List.of(), Job.Mode.VERIFY));
    }
  }

  @Test
  void keyThatMinioHidesIsReportedOrCopiedAndNeverDeleted() throws IOException {
    try (var store = new StubStore("shadow", "a", "a/b")) {
      store.on(
          request -> request.has("list-type"),
          page -> page.replacing("<Contents><Key>a/b.*</Contents>", "").with("server", "MinIO"));
      assertFinds(
          "not carried over: bucket shadow: MinIO does not list", run(store, Job.Mode.COPY));
      assertFinds("not verified: bucket shadow", run(store, Job.Mode.VERIFY));
      assertSays("total: 1 equal", run(store, Job.Mode.VERIFY, "skip-hidden-keys"));

      var archive = RecordedArchive.bytes();
      store.on(
          request -> request.path().endsWith("/inspect-data"),
          _ -> new Reply(200, Map.of(), archive, true));
      assertFinds("shadow/a/b: the target lacks it", run(store, Job.Mode.VERIFY));
      assertSays("total: 1 copied", run(store, Job.Mode.COPY));
      assertFinds(
          "shadow/a/b: it is kept", run(store, Job.Mode.COPY, "delete", "skip-hidden-keys"));
      assertFinds(
          "shadow/a/b: the source serves it", run(store, Job.Mode.VERIFY, "skip-hidden-keys"));
      assertEquals("a/b", get("shadow", "a/b"));
      assertSays("total: 2 equal", run(store, Job.Mode.VERIFY));
    }
  }

  @Test
  void nothingIsDeletedWithoutASearchEvenIfAProxyHidesMinio() throws IOException {
    try (var store = new StubStore("unsearched", "lost", "sound")) {
      assertSays("total: 2 copied", run(store, Job.Mode.COPY));
      var owner =
          "<Owner><ID>02d6176db174dc93cb1b899f7c6078f08654445fe8cf1b6ce98d8855f66bdbf4</ID></Owner>";
      store.on(
          request -> request.has("fetch-owner"), page -> page.replacing("</Size>", "$0" + owner));
      store.objects.remove("lost");
      for (var flag : List.of("skip-hidden-keys", "max-delete=20", "overwrite")) {
        assertFinds("none is deleted: the search", run(store, Job.Mode.COPY, "delete", flag));
      }
      assertEquals("lost", get("unsearched", "lost"));
    }
  }

  @Test
  void nothingIsDeletedAfterAListingWithAGapOrAFailure() throws IOException {
    try (var store = new StubStore("gapped", "deleted", "sound", "unlisted")) {
      assertSays("total: 3 copied", run(store, Job.Mode.COPY));
      store.objects.remove("deleted");
      store.on(
          request -> request.has("list-type"),
          page -> page.replacing("<Contents><Key>unlisted.*</Contents>", ""));
      assertFinds("none is deleted: others", run(store, Job.Mode.COPY, "delete"));
      store.on(request -> request.path().endsWith("/unlisted"), _ -> Reply.of(403, "no"));
      assertFinds("none is deleted: others", run(store, Job.Mode.COPY, "delete"));
      assertEquals(3, history(fresh, "gapped").size());
    }
  }

  @Test
  void largeShareIsDeletedOnlyOnRequest() throws IOException {
    var keys = IntStream.range(0, 13).mapToObj(number -> "folder/" + number).toArray(String[]::new);
    try (var store = new StubStore("vanished", keys)) {
      store.objects.put("other", "x");
      assertSays("total: 14 copied", run(store, Job.Mode.COPY));
      store.objects.keySet().removeAll(List.of(keys));
      for (var mode : List.of(Job.Mode.DRY_RUN, Job.Mode.COPY)) {
        assertFinds("pass --max-delete 13", run(store, mode, "delete"));
      }
      assertEquals(14, history(fresh, "vanished").size());
      assertSays("13 deleted", run(store, Job.Mode.COPY, "delete", "max-delete=20"));
      assertSays("total: 1 equal", run(store, Job.Mode.VERIFY));
    }
  }

  private static String policy(String effect, String resource) {
    return "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"%s\",\"Principal\":\"*\",\"Action\":\"s3:GetObject\",\"Resource\":\"arn:aws:s3:::%s\"}]}"
        .formatted(effect, resource);
  }

  private static void configure(S3Client s3, String bucket, int days, String versioning) {
    s3.putBucketPolicy(put -> put.bucket(bucket).policy(policy("Deny", bucket + "/" + days)));
    var rule =
        LifecycleRule.builder()
            .id("r")
            .status("Enabled")
            .filter(all -> all.prefix(""))
            .expiration(after -> after.days(days))
            .build();
    s3.putBucketLifecycleConfiguration(
        put -> put.bucket(bucket).lifecycleConfiguration(all -> all.rules(rule)));
    s3.putBucketVersioning(
        put -> put.bucket(bucket).versioningConfiguration(on -> on.status(versioning)));
  }

  private static void assertConfigured(String bucket, int days, String versioning) {
    assertTrue(
        fresh.getBucketPolicy(get -> get.bucket(bucket)).policy().contains(bucket + "/" + days));
    var rules = fresh.getBucketLifecycleConfiguration(get -> get.bucket(bucket)).rules();
    assertEquals(days, rules.getFirst().expiration().days());
    assertEquals(versioning, fresh.getBucketVersioning(get -> get.bucket(bucket)).statusAsString());
  }

  @Test
  void settingsFollowTheSourceUntilTheyAreChangedInTheTarget() {
    var bucket = "configured";
    old.createBucket(create -> create.bucket(bucket));
    configure(old, bucket, 1, "Enabled");
    assertSays("total:", run(bucket, Job.Mode.COPY));
    configure(old, bucket, 2, "Suspended");
    assertSays("total:", run(bucket, Job.Mode.COPY));
    assertConfigured(bucket, 2, "Suspended");

    configure(fresh, bucket, 3, "Enabled");
    assertFinds("findings: 3", run(bucket, Job.Mode.DRY_RUN));
    assertSays("total:", run(bucket, Job.Mode.DRY_RUN, "overwrite"));
    assertFinds("findings: 3", run(bucket, Job.Mode.COPY));
    assertConfigured(bucket, 3, "Enabled");
    assertSays("total:", run(bucket, Job.Mode.COPY, "overwrite"));
    assertConfigured(bucket, 2, "Suspended");

    // Release 0.3.0 recorded no settings.
    fresh.deleteBucketTagging(delete -> delete.bucket(bucket));
    assertSays("total:", run(bucket, Job.Mode.COPY));
  }

  @Test
  void settingsSpareObjectsOfClientsThatTheTagDoesNotShow() {
    var bucket = "private";
    old.createBucket(create -> create.bucket(bucket));
    assertSays("total:", run(bucket, Job.Mode.COPY));
    put(fresh, bucket, "secret", "x");
    configure(old, bucket, 1, "Enabled");
    old.deletePublicAccessBlock(delete -> delete.bucket(bucket));
    old.putBucketPolicy(put -> put.bucket(bucket).policy(policy("Allow", bucket + "/*")));

    var printed = run(bucket, Job.Mode.COPY);
    assertFinds("policy: it would also govern", printed);
    assertFinds("lifecycle: they would also expire", printed);
    assertTrue(
        fresh
            .getPublicAccessBlock(get -> get.bucket(bucket))
            .publicAccessBlockConfiguration()
            .restrictPublicBuckets());
  }

  private static boolean isPublic(String bucket) {
    return fresh.getBucketPolicyStatus(get -> get.bucket(bucket)).policyStatus().isPublic();
  }

  @Test
  void bucketBecomesPublicOnlyIfItIsNamed() {
    for (var bucket : List.of("open-without-block", "open-with-block")) {
      old.createBucket(create -> create.bucket(bucket));
      old.deletePublicAccessBlock(delete -> delete.bucket(bucket));
      if (bucket.equals("open-with-block")) {
        old.putPublicAccessBlock(
            put ->
                put.bucket(bucket).publicAccessBlockConfiguration(on -> on.blockPublicAcls(true)));
      }
      var denial = policy("Deny", bucket + "/secret").replaceAll(".*\\[|]}", "");
      old.putBucketPolicy(
          put ->
              put.bucket(bucket)
                  .policy(policy("Allow", bucket + "/*").replace("]}", "," + denial + "]}")));

      assertFinds("--public-bucket " + bucket, run(bucket, Job.Mode.DRY_RUN));
      assertFinds("--public-bucket " + bucket, run(bucket, Job.Mode.COPY));
      assertFinds("--public-bucket " + bucket, run(bucket, Job.Mode.COPY, "overwrite"));
      assertFalse(isPublic(bucket));
      assertTrue(fresh.getBucketPolicy(get -> get.bucket(bucket)).policy().contains("/secret"));
      assertTrue(
          fresh
              .getPublicAccessBlock(get -> get.bucket(bucket))
              .publicAccessBlockConfiguration()
              .restrictPublicBuckets());

      assertSays("total:", run(bucket, Job.Mode.COPY, "public"));
      assertSays("total:", run(bucket, Job.Mode.COPY));
      assertTrue(isPublic(bucket));
    }
  }

  @Test
  void eachKmsKeyOfTheSourceGetsAKeyOfItsOwn() throws IOException {
    try (var store = new StubStore("keyed", "payroll/1", "payroll/2", "shop/1")) {
      for (var name : List.of("payroll", "shop")) {
        store.on(
            request -> request.path().contains(name),
            reply ->
                reply
                    .with(CopyHeaders.ENCRYPTION, "aws:kms")
                    .with(CopyHeaders.KMS_KEY, "arn:aws:kms:" + name));
      }
      for (int time = 0; time < 2; time++) {
        assertSays(
            "would copy: KMS key shop as the new key alias/shop", run(store, Job.Mode.DRY_RUN));
      }
      assertSays("total: 3 copied", run(store, Job.Mode.COPY));
      store.objects.put("shop/2", "x");
      assertSays("total: 1 copied", run(store, Job.Mode.COPY));
      var keys =
          store.objects.keySet().stream()
              .map(key -> fresh.headObject(head -> head.bucket("keyed").key(key)).ssekmsKeyId())
              .toList();
      assertEquals(List.of(0, 0, 2, 2), keys.stream().map(keys::indexOf).toList());
    }
  }

  @Test
  void quotaIsRaisedBeforeTheObjects() throws IOException {
    try (var store = new StubStore("grown")) {
      store.on(_ -> true, reply -> reply.with("server", "coffer"));
      for (int size : List.of(10, 1 << 20)) {
        var quota = "<QuotaConfiguration><Bytes>" + 2 * size + "</Bytes></QuotaConfiguration>";
        store.on(request -> request.has("quota"), _ -> Reply.of(200, quota));
        store.objects.put("k" + size, "x".repeat(size));
        assertSays("total: 1 copied", run(store, Job.Mode.COPY));
      }
    }
  }

  @Test
  void lockIsTightenedButNotGuessed() throws IOException {
    try (var store = new StubStore("locks", "a", "z")) {
      fresh.createBucket(create -> create.bucket("locks").objectLockEnabledForBucket(true));
      var enabled = "<ObjectLockEnabled>Enabled</ObjectLockEnabled>";
      store.on(
          request -> request.has("object-lock"),
          _ -> Reply.of(200, "<ObjectLockConfiguration>" + enabled + "</ObjectLockConfiguration>"));
      assertSays("total: 2 copied", run(store, Job.Mode.COPY));
      var later = Instant.now().plus(Duration.ofDays(1));
      for (var retention :
          List.of(
              Map.entry("GOVERNANCE", Instant.EPOCH),
              Map.entry("GOVERNANCE", later),
              Map.entry("COMPLIANCE", later))) {
        store.on(
            request -> request.path().endsWith("/a"),
            reply ->
                reply
                    .with(ObjectLock.MODE, retention.getKey())
                    .with(ObjectLock.RETAIN_UNTIL, retention.getValue().toString()));
        assertSays("total:", run(store, Job.Mode.COPY));
        assertSays("total: 2 equal", run(store, Job.Mode.VERIFY));
      }
      store.on(
          request -> request.path().endsWith("/z") && request.has("legal-hold"),
          _ -> Reply.of(403, "no"));
      assertFinds(
          "locks/z: the source's credentials may not read", run(store, Job.Mode.COPY, "recheck"));
    }
  }

  @Test
  void storedBytesAreFoundWithoutALength() throws IOException {
    try (var store = new StubStore("chunked", "plain", "zipped")) {
      store.on(request -> request.query().isEmpty(), reply -> reply.streaming(reply.body()));
      Predicate<StubStore.Request> takesGzip =
          request -> request.header("Accept-encoding").contains("gzip");
      store.on(takesGzip, reply -> reply.with("content-encoding", "gzip"));
      store.on(
          request ->
              request.query().isEmpty()
                  && takesGzip.test(request) == request.path().endsWith("/plain"),
          reply -> reply.streaming(new byte[20]));
      store.on(
          request -> request.header("Authorization").contains("accept-encoding"),
          _ -> Reply.of(403, "no"));
      assertSays("total: 2 copied", run(store, Job.Mode.COPY));
      assertSays("total: 2 equal", run(store, Job.Mode.VERIFY));
    }
  }

  @Test
  void lastingFaultsAreNamedAndTheRunGoesOn() throws IOException {
    try (var store = new StubStore("faulty", "etag", "signature", "sound")) {
      store.on(request -> request.path().endsWith("/etag"), reply -> reply.with("etag", "other"));
      store.on(
          request -> request.path().endsWith("/signature"),
          _ -> Reply.of(403, "<Error><Code>SignatureDoesNotMatch</Code></Error>"));
      assertFinds("total: 1 copied (5 B), 2 not carried over", run(store, Job.Mode.COPY));
      store.on(request -> request.has("list-type"), page -> page.replacing("false", "true"));
      assertFinds("bucket faulty: in the source, a page", run(store, Job.Mode.COPY));
    }
  }

  private static void forge(SignedClient client, String bucket, Instant time, String etag) {
    var query =
        Map.of(
            "import",
            "",
            "position",
            "0001" + "0".repeat(28),
            "last-modified",
            time.toString(),
            "etag",
            etag,
            "source-version-id",
            "null");
    client.send(
        "PUT", "/" + bucket + "/k", query, Map.of(), "abd".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void settingATimeNeedsItsOwnPermissionAndIsAudited() throws Exception {
    var bucket = "guarded";
    fresh.createBucket(create -> create.bucket(bucket));
    try (var root = root()) {
      var user = Map.of("UserName", "writer");
      root.query("iam", "CreateUser", user);
      var policy =
          "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:*\",\"Resource\":\"*\"}}";
      root.query(
          "iam",
          "PutUserPolicy",
          Map.of("UserName", "writer", "PolicyName", "all", "PolicyDocument", policy));
      var key = root.query("iam", "CreateAccessKey", user).child("AccessKey").orElseThrow();
      var access =
          ofTarget(
              key.childText("AccessKeyId").orElseThrow(),
              key.childText("SecretAccessKey").orElseThrow());
      try (var writer = SignedClient.of(S3Access.of(access))) {
        writer.send("PUT", "/guarded/plain", Map.of());
        var grant =
            "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":{\"AWS\":\"arn:aws:iam::000000000000:user/writer\"},\"Action\":\"s3:ImportObject\",\"Resource\":\"arn:aws:s3:::guarded/*\"}}";
        writer.send(
            "PUT",
            "/guarded",
            Map.of("policy", ""),
            Map.of(),
            grant.getBytes(StandardCharsets.UTF_8));
        for (var method : List.of("PUT", "POST", "DELETE")) {
          assertEquals(
              "AccessDenied",
              assertThrows(
                      RemoteFailure.class,
                      () -> writer.send(method, "/guarded/k", Map.of("import", "")))
                  .code());
        }
      }
      var tomorrow = Instant.now().plus(Duration.ofDays(1));
      assertEquals(
          "InvalidArgument",
          assertThrows(RemoteFailure.class, () -> forge(root, bucket, tomorrow, "e")).code());
      forge(root, bucket, Instant.parse("2001-02-03T04:05:06Z"), "chosen");
    }
    target.restart();
    assertTrue(
        Files.readAllLines(target.data().resolve("audit.log")).stream()
            .anyMatch(
                line ->
                    Stream.of(
                            "\"ImportObject\"",
                            "\"key\":\"k\"",
                            "2001-02-03T04:05:06Z",
                            "\"chosen\"")
                        .allMatch(line::contains)));
  }
}
