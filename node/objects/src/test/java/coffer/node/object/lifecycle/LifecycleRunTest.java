package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.Bookmarks;
import coffer.metrics.Metrics;
import coffer.node.index.MemoryIndex;
import coffer.node.index.ObjectIndex;
import coffer.node.index.call.IndexCall;
import coffer.node.index.database.IndexRows;
import coffer.node.index.record.Extent;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.Samples;
import coffer.node.storage.quarantine.Quarantine;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import coffer.worker.CrashCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs of rules against the real decisions. A page takes two seconds of the fake clock. */
@Timeout(120)
final class LifecycleRunTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration DAY = Duration.ofDays(1);
  private static final CompletionStage<?> GO = CompletableFuture.completedStage(true);
  private static final String DUE = "<Expiration><Days>1</Days></Expiration>";
  private static final String NOT_DUE = "<Expiration><Days>99</Days></Expiration>";
  private static final String KEEP_TWO =
      "<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays>"
          + "<NewerNoncurrentVersions>2</NewerNoncurrentVersions></NoncurrentVersionExpiration>";

  /** More pages than a pass needs to save its position. */
  private static final int LARGE = 18_000;

  @TempDir Path folder;
  @TempDir Path crashes;
  private IndexRows rows;
  private Bookmarks<Position> saved;
  private Instant now = Samples.NOW;
  private boolean trusted = true;
  private boolean leads = true;
  private long nanos;
  private int streams;

  /** The bucket and the start of each page that was listed. */
  private final List<String> pages = new ArrayList<>();

  private Function<IndexCall, CompletionStage<?>> hook = call -> GO;
  private final ObjectIndex index = MemoryIndex.of(() -> now, () -> leads, this::before);
  private final Metrics metrics = new Metrics();
  private final LifecycleProgress progress = new LifecycleProgress(metrics);

  @BeforeEach
  void open() {
    rows = new IndexRows(folder);
    saved = new Bookmarks<>(Optional.of(MemoryIndex.keyRing(rows)), "lifecycle", Position.class);
  }

  @AfterEach
  void close() {
    rows.close();
  }

  private CompletionStage<?> before(IndexCall call) {
    if (call instanceof IndexCall.ListObjects(var query)) {
      pages.add(query.bucket().name() + " " + query.after());
      nanos += Duration.ofSeconds(2).toNanos();
    } else if (call instanceof IndexCall.ListVersions(var query)) {
      pages.add(query.bucket().name() + " " + query.after());
    }
    return hook.apply(call);
  }

  /** Does something once, before the page with that number is listed. */
  private void beforePage(int number, Runnable action) {
    hook =
        call -> {
          if (pages.size() == number) {
            hook = later -> GO;
            action.run();
          }
          return GO;
        };
  }

  private static Optional<String> rules(String action) {
    return Optional.of(
        "<LifecycleConfiguration><Rule><ID>r</ID><Filter/><Status>Enabled</Status>"
            + action
            + "</Rule></LifecycleConfiguration>");
  }

  private Bucket bucket(String name, String action, int objects) {
    var bucket = Samples.bucket(name, ++streams).withLifecycle(rules(action));
    get(index.createBucket(bucket));
    for (int i = 0; i < objects; i++) {
      put(bucket, key(i));
    }
    return bucket;
  }

  @Test
  void objectWithManyExtentsExpires() {
    var bucket = bucket("logs", DUE, 0);
    var extents =
        IntStream.rangeClosed(1, 2 * PagedObject.UNPAGED_MAX)
            .mapToObj(number -> Samples.extent(number, ++streams, 3, Samples.inline("abc")));
    get(
        index.put(
            bucket,
            Samples.object("log", "e", extents.toArray(Extent[]::new)),
            WriteCondition.NONE));

    start().run();

    assertEquals(List.of(), left(bucket));
  }

  private Bucket versioned(String action) {
    var bucket = bucket("versions", action, 0).withVersioning(Versioning.ENABLED);
    return get(index.replaceBucket(bucket)).orElseThrow();
  }

  private static String key(int number) {
    return "k" + (100_000 + number);
  }

  private String put(Bucket bucket, String key) {
    var extent = Samples.extent(1, ++streams, 3, Samples.inline("abc"));
    return get(index.put(bucket, Samples.object(key, "e", extent), WriteCondition.NONE)).orElse("");
  }

  private List<Objects.ListedVersion> left(Bucket bucket) {
    var query = new Objects.VersionQuery(bucket, "", "", "", Optional.empty(), Integer.MAX_VALUE);
    var versions = get(index.listVersions(query)).versions();
    pages.removeLast();
    return versions;
  }

  /** As a node has it an interval after its start, days after the objects were written. */
  private LifecycleRun start() {
    var run = restart();
    nanos += INTERVAL.toNanos();
    return run;
  }

  private LifecycleRun restart() {
    return restart(INTERVAL);
  }

  private LifecycleRun restart(Duration interval) {
    now = Samples.NOW.plus(DAY.multipliedBy(5));
    pages.clear();
    return new LifecycleRun(
        new AccountBuckets(index, () -> Set.of("000000000000")),
        bucket -> leads,
        new LifecycleSettings(interval, DAY, INTERVAL, INTERVAL, Quarantine.USUAL_PERIOD),
        () -> Optional.of(now).filter(time -> trusted),
        () -> nanos,
        saved,
        new CrashCounts(crashes, Clock.systemUTC()),
        progress);
  }

  private static <R> R get(CompletionStage<R> stage) {
    return stage.toCompletableFuture().join();
  }

  private void assertMetric(String line) {
    assertTrue(metrics.render().contains(line + "\n"), line);
  }

  @Test
  void deletionsAreUnderWayTogetherButLeaveRoomInALogEntry() throws InterruptedException {
    var bucket = bucket("large", DUE, 2 * Deletions.IN_FLIGHT_MAX);
    var waiting = new LinkedBlockingQueue<CompletableFuture<Boolean>>();
    hook =
        call -> {
          if (!(call instanceof IndexCall.Delete)) {
            return GO;
          }
          var commit = new CompletableFuture<Boolean>();
          waiting.add(commit);
          return commit;
        };
    var thread = Thread.ofPlatform().daemon().start(start()::run);
    for (int count = 0; count < 2 * Deletions.IN_FLIGHT_MAX; count++) {
      int expected = Math.min(Deletions.IN_FLIGHT_MAX, 2 * Deletions.IN_FLIGHT_MAX - count);
      while (waiting.size() < expected || thread.getState() != Thread.State.WAITING) {
        Thread.sleep(Duration.ZERO);
      }
      assertEquals(expected, waiting.size());
      waiting.take().complete(true);
    }
    thread.join();
    assertEquals(List.of(), left(bucket));
    assertMetric("coffer_lifecycle_deleted_total 96");
  }

  @Test
  void roundListsTheBucketsOfAllAccountsOnceAndReadsOnlyThoseWithRules() {
    bucket("rules", NOT_DUE, 0);
    get(index.createBucket(Samples.bucket("plain", ++streams)));
    var calls = new ArrayList<IndexCall>();
    hook =
        call -> {
          calls.add(call);
          return GO;
        };
    var accounts = IntStream.range(0, 50).mapToObj("%012d"::formatted).collect(Collectors.toSet());
    var names = new ArrayList<String>();

    new AccountBuckets(index, () -> accounts)
        .forEach(
            outline -> outline.lifecycle().isPresent(),
            bucket -> names.add(bucket.name() + bucket.lifecycle()));

    assertEquals(List.of("rules" + rules(NOT_DUE)), names);
    assertEquals(3, calls.size(), calls.toString());
  }

  @Test
  void passesOfLargeBucketsWaitForRoomAndAllEnd() {
    var tags = Map.of("long", "x".repeat((int) LifecycleRun.OPEN_LENGTH_MAX));
    var all = List.of(bucket("a", DUE, 2_001), bucket("b", DUE, 2_001));
    all.forEach(bucket -> get(index.replaceBucket(bucket.withTags(tags))));

    start().run();

    assertEquals(
        List.of("a", "b", "a", "a", "b", "b"),
        pages.stream().limit(6).map(page -> page.substring(0, 1)).toList());
    all.forEach(bucket -> assertEquals(List.of(), left(bucket)));
  }

  @Test
  void versionsGoOnlyByRulesWhoseFilterMatches() {
    var rule =
        "<Rule><Status>Enabled</Status><Filter>%s</Filter><NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration></Rule>";
    var xml =
        "<LifecycleConfiguration>"
            + rule.formatted("<ObjectSizeGreaterThan>3</ObjectSizeGreaterThan>")
            + rule.formatted("<Prefix>b/</Prefix>")
            + "</LifecycleConfiguration>";
    var bucket =
        get(index.replaceBucket(versioned(DUE).withLifecycle(Optional.of(xml)))).orElseThrow();
    List.of("a", "a", "b/1", "b/1", "c", "c").forEach(key -> put(bucket, key));

    start().run();

    assertEquals(
        List.of("a", "a", "b/1", "c", "c"), left(bucket).stream().map(each -> each.key()).toList());
  }

  @Test
  void firstPassDoesNotWaitForALongInterval() {
    var bucket = bucket("small", DUE, 3);
    var run = restart(DAY);
    nanos += Duration.ofMinutes(1).toNanos();

    run.run();

    assertEquals(List.of(), left(bucket));
  }

  @Test
  void objectThatIsWrittenAgainBeforeItsDeletionStays() {
    var bucket = bucket("small", DUE, 3);
    hook =
        call -> {
          if (call instanceof IndexCall.Delete delete && delete.key().equals(key(1))) {
            put(bucket, key(1));
          }
          return GO;
        };
    start().run();
    assertEquals(List.of(key(1)), left(bucket).stream().map(each -> each.key()).toList());
    assertMetric("coffer_lifecycle_failed_total 0");
  }

  /** Leaves a pass after its first save, as a node does that is killed or loses the lead. */
  private Bucket cutShort() {
    var bucket = bucket("large", NOT_DUE, LARGE);
    beforePage(LifecycleRun.SAVE_PAGES_MIN + 1, () -> leads = false);
    start().run();
    assertEquals(List.of("large"), saved.names());
    leads = true;
    return bucket;
  }

  @Test
  void passGoesOnAtItsSavedPositionWithoutWaitingForTheInterval() {
    var bucket = cutShort();
    get(index.replaceBucket(bucket.withTags(Map.of("other", "change"))));
    restart().run();
    assertEquals(List.of("large " + key(15_999), "large " + key(16_999)), pages);
    assertEquals(List.of(), saved.names());
  }

  @Test
  void changedRulesBeginAtTheStart() {
    var bucket = cutShort();
    get(index.replaceBucket(bucket.withLifecycle(rules(DUE))));
    restart().run();
    assertEquals(List.of(), left(bucket));
  }

  @Test
  void bucketOfTheSameNameBeginsAtTheStartAndOneThatIsGoneLeavesNoPosition() {
    var earlier = Position.start(Samples.bucket("again", 999).withLifecycle(rules(DUE)));
    var late = new Position(earlier.group(), earlier.rules(), 0, "z", 0);
    saved.save("again", late);
    saved.save("gone", late);
    var bucket = bucket("again", DUE, 3);
    restart().run();
    assertEquals(List.of(), left(bucket));
    assertEquals(List.of(), saved.names());
  }

  @Test
  void rulesThatChangeDuringAPassDeleteNoMore() {
    var bucket = bucket("large", DUE, 3_000);
    beforePage(2, () -> get(index.replaceBucket(bucket.withLifecycle(rules(NOT_DUE)))));
    start().run();
    assertEquals(2_000, left(bucket).size());
  }

  @Test
  void otherChangeOfTheBucketSkipsNothing() {
    var bucket = bucket("large", DUE, 3_000);
    beforePage(2, () -> get(index.replaceBucket(bucket.withTags(Map.of("a", "b")))));
    start().run();
    assertEquals(List.of(), left(bucket));
  }

  @Test
  void smallBucketHasItsPassesDuringThatOfALargeOneWhichThenRests() {
    bucket("large", NOT_DUE, LARGE);
    bucket("small", DUE, 1);
    var run = start();
    run.run();
    assertEquals(List.of("large ", "small "), pages.subList(0, 2));
    assertTrue(pages.stream().filter("small "::equals).count() >= 3, pages.toString());
    pages.clear();
    nanos += INTERVAL.toNanos();
    run.run();
    assertEquals(List.of("small "), pages);
    nanos += INTERVAL.toNanos();
    run.run();
    assertTrue(pages.contains("large "));
  }

  @Test
  void clockThatIsNoLongerTrustedPausesAPass() {
    var bucket = bucket("large", DUE, 3_000);
    beforePage(1, () -> trusted = false);
    var run = start();
    run.run();
    assertEquals(2_000, left(bucket).size());
    assertMetric("coffer_lifecycle_unfinished_buckets 1");
    now = Samples.NOW;
    trusted = true;
    run.run();
    assertEquals(2_000, left(bucket).size());
  }

  @Test
  void outageRepeatsItsPageAndAnotherFailureSkipsOneObject() {
    var bucket = bucket("large", DUE, 2_000);
    hook = call -> failing(call, key(1_500), Failure.UNAVAILABLE);
    var run = start();
    run.run();
    assertEquals(500, left(bucket).size());
    pages.clear();
    hook = call -> failing(call, key(1_500), Failure.INTERNAL);
    run.run();
    assertEquals(List.of("large " + key(999)), pages);
    assertEquals(1, left(bucket).size());
    assertMetric("coffer_lifecycle_failed_total 1");
  }

  private static CompletionStage<?> failing(IndexCall call, String key, Failure error) {
    return call instanceof IndexCall.Delete delete && delete.key().equals(key)
        ? CompletableFuture.failedStage(new StoreException(error))
        : GO;
  }

  @Test
  void keyThatIsWrittenAllTheTimeLosesItsOldVersions() {
    var bucket = versioned(KEEP_TWO);
    for (int i = 0; i < 2_500; i++) {
      put(bucket, "hot");
    }
    beforePage(2, () -> put(bucket, "hot"));
    start().run();
    assertEquals(4, left(bucket).size());
  }

  @Test
  void versionThatBecomesTheLatestBetweenTwoPagesStays() {
    var bucket = versioned(KEEP_TWO);
    var ids = new ArrayList<String>();
    for (int i = 0; i < 1_010; i++) {
      ids.add(put(bucket, "key"));
    }
    beforePage(
        2,
        () ->
            ids.subList(1_007, 1_010)
                .forEach(
                    id -> get(index.delete(bucket, "key", Optional.of(id), WriteCondition.NONE))));
    start().run();
    assertEquals(
        ids.subList(7, 10).reversed(),
        left(bucket).stream().map(each -> each.versionId()).toList());
  }

  @Test
  void positionAmongVersionsIsNeverInsideAKey() {
    var bucket = versioned(KEEP_TWO);
    put(bucket, "a");
    for (int i = 0; i < 2_500; i++) {
      put(bucket, "b");
    }
    hook = call -> pages.size() == 2 ? outage() : GO;
    var run = start();
    run.run();
    pages.clear();
    hook = call -> GO;
    run.run();
    assertEquals("versions a", pages.getFirst());
    assertEquals(4, left(bucket).size());
  }

  private static CompletionStage<?> outage() {
    return CompletableFuture.failedStage(new StoreException(Failure.BUSY));
  }

  @Test
  void uploadsOfSeveralPagesAreAborted() {
    var bucket =
        bucket(
            "uploads",
            "<AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>"
                + "</AbortIncompleteMultipartUpload>",
            0);
    for (int i = 0; i < 2_100; i++) {
      get(index.createUpload(bucket, Samples.upload(key(i / 700), "upload" + i)));
    }
    start().run();
    var all = new Uploads.ListQuery(bucket, "", "", "", "", 10);
    assertEquals(List.of(), get(index.listUploads(all)).uploads());
  }

  @Test
  void rulesThatEndedTheNodeAreSkippedUntilTheyChange() throws IOException {
    var bucket = bucket("fatal", DUE, 1);
    var noted = new ArrayList<File>();
    hook =
        _ -> {
          noted.addAll(List.of(crashes.toFile().listFiles()));
          return GO;
        };
    start().run();
    assertEquals(List.of(), List.of(crashes.toFile().list()));

    Files.write(noted.getFirst().toPath(), new byte[CrashCounts.CRASHES_MAX]);
    bucket("other", DUE, 1);
    start().run();
    assertEquals(List.of("other "), pages);

    get(index.replaceBucket(bucket.withLifecycle(bucket.lifecycle().map(xml -> xml + " "))));
    start().run();
    assertEquals(List.of("fatal ", "other "), pages);
  }
}
