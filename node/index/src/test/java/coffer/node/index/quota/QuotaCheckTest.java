package coffer.node.index.quota;

import static coffer.node.index.record.Samples.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.database.IndexRows;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.BucketCount.BucketId;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Quota;
import coffer.store.bucket.QuotaUse;
import coffer.store.bucket.Versioning;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of quotas with the real decisions and counters, against a scan of the rows. */
final class QuotaCheckTest {
  private static final Bucket PLAIN = Samples.bucket("plain", 1);
  private static final WriteCondition ANY = WriteCondition.NONE;

  @TempDir Path folder;
  private IndexRows rows;
  private GroupQuotas quotas;
  private int streams;

  /** By key: the id of a completed upload is never used again. */
  private final Map<String, Integer> completions = new HashMap<>();

  @BeforeEach
  void open() {
    rows = new IndexRows(folder.resolve("rows"));
    quotas = new GroupQuotas(rows.counters());
  }

  @AfterEach
  void close() {
    rows.close();
  }

  private void apply(RowChanges changes) {
    rows.apply(new LogPosition(1, Math.max(0, rows.applied().index()) + 1), changes.encode());
  }

  private Bucket store(Bucket bucket, long bytes, long objects) {
    var limited = new Quota(Optional.of(bytes), Optional.of(objects)).in(bucket);
    apply(new RowChanges().put(RowKeys.bucket(bucket.name()), BucketCodec.encode(limited)));
    return limited;
  }

  private Extent extent(int number, long bytes) {
    return Samples.extent(number, ++streams, bytes, Samples.inline("x"));
  }

  private IndexCall.Write put(Bucket bucket, String key, long bytes) {
    return new IndexCall.Put(bucket, Samples.object(key, "e", extent(1, bytes)), ANY);
  }

  private RowChanges decide(IndexCall.Write call) {
    return rows.read(view -> CallDecisions.decide(view, call, NOW, Optional::empty).changes());
  }

  /** Empty if the changes are admitted. */
  private Optional<Failure> refusal(WriteLimits batch, RowChanges changes) {
    return rows.read(
        view -> {
          try {
            batch.admit(view, changes);
            return Optional.empty();
          } catch (StoreException refused) {
            return Optional.of(refused.failure());
          }
        });
  }

  private QuotaUse use(IndexRows of) {
    return of.counters().use(BucketId.of(PLAIN));
  }

  /** Every stored byte is in one extent, whatever that belongs to. */
  private static QuotaUse scanned(IndexView view) {
    var sum = QuotaUse.NONE;
    try (var cursor = view.cursorUpTo(RowKeys.end())) {
      for (cursor.seek(RowKeys.kind(RowKeys.OBJECT)); cursor.valid(); cursor.next()) {
        byte kind = cursor.key()[0];
        if (kind == RowKeys.EXTENT) {
          var extent = ExtentCodec.decode(cursor.value(), Optional.of(Samples.SEALED));
          sum = sum.plus(new QuotaUse(extent.plainLength(), 0));
        } else if (kind == RowKeys.OBJECT || kind == RowKeys.VERSION || kind == RowKeys.UPLOAD) {
          sum = sum.plus(new QuotaUse(0, 1));
        }
      }
    }
    return sum;
  }

  private IndexCall.Write randomCall(Random random, Bucket bucket) {
    var key = "k" + random.nextInt(4);
    var upload = Samples.upload(key, "u" + completions.getOrDefault(key, 0));
    var id = upload.upload().uploadId();
    return switch (random.nextInt(9)) {
      case 0, 1 -> put(bucket, key, random.nextInt(100));
      case 2 -> new IndexCall.CreateUpload(bucket, upload);
      case 3, 4 ->
          new IndexCall.PutPart(
              bucket, key, id, extent(1 + random.nextInt(2), random.nextInt(100)), List.of());
      case 5 -> new IndexCall.AbortUpload(bucket, key, id);
      case 6 -> complete(bucket, upload.upload());
      default ->
          bucket.versioning().isEmpty()
              ? new IndexCall.Delete(bucket, key, ANY, Optional.empty())
              : new IndexCall.DeleteVersion(
                  bucket,
                  key,
                  random.nextBoolean() ? Optional.of("null") : Optional.empty(),
                  ANY,
                  random.nextLong(),
                  Optional.empty(),
                  Optional.empty());
    };
  }

  /** Lists only the first part, so that a second one is dropped. */
  private IndexCall.Write complete(Bucket bucket, Uploads.Upload upload) {
    var group = RowKeys.uploadGroup(upload.key(), upload.uploadId());
    var etag =
        rows.read(view -> view.get(RowKeys.extent(bucket.id(), group, 1)))
            .map(row -> ExtentCodec.decode(row, Optional.of(Samples.SEALED)).etag())
            .orElse("");
    var parts = List.of(new Uploads.ListedPart(1, etag, Optional.empty()));
    return new IndexCall.CompleteUpload(
        new Uploads.Complete(
            bucket, upload, parts, Optional.empty(), OptionalLong.empty(), ANY, false),
        "e",
        NOW,
        Optional.empty());
  }

  @Test
  void randomCallsAreCountedAndOnlyGrowthIsRefused() {
    var random = new Random(1);
    var suspended = PLAIN.withVersioning(Versioning.SUSPENDED);
    for (var kind : List.of(PLAIN, suspended, PLAIN.withVersioning(Versioning.ENABLED))) {
      var bucket = store(kind, 200, 8);
      long refusedBefore = quotas.refusals(GroupQuotas.BUCKET);
      for (int turn = 0; turn < 1000; turn++) {
        var call = randomCall(random, bucket);
        RowChanges changes;
        try {
          changes = decide(call);
        } catch (StoreException noSuchUploadOrPart) {
          continue;
        }
        if (refusal(quotas.nextBatch(), changes).isPresent()) {
          assertTrue(
              call instanceof IndexCall.Put
                  || call instanceof IndexCall.PutPart
                  || call instanceof IndexCall.CreateUpload,
              call::toString);
          continue;
        }
        var expected = use(rows).plus(rows.read(view -> UseChange.of(view, changes)).total());
        apply(changes);
        if (call instanceof IndexCall.CompleteUpload done) {
          completions.merge(done.complete().upload().key(), 1, Integer::sum);
        }
        assertEquals(rows.read(QuotaCheckTest::scanned), use(rows));
        assertEquals(expected, use(rows));
        assertTrue(use(rows).bytes() <= 200);
      }
      assertTrue(quotas.refusals(GroupQuotas.BUCKET) > refusedBefore);
    }
    assertFalse(completions.isEmpty());
  }

  @Test
  void earlierWritesOfTheBatchCountAndTheStoredQuotaDecides() {
    store(PLAIN, 100, 10);
    apply(decide(put(PLAIN, "old", 30)));
    var batch = quotas.nextBatch();
    assertEquals(Optional.empty(), refusal(batch, decide(put(PLAIN, "a", 60))));
    var next = decide(put(PLAIN, "b", 40));
    assertEquals(Optional.of(Failure.QUOTA_EXCEEDED), refusal(batch, next));
    var delete = new IndexCall.Delete(PLAIN, "old", ANY, Optional.empty());
    assertEquals(Optional.empty(), refusal(batch, decide(delete)));
    assertEquals(Optional.empty(), refusal(batch, next));
  }

  @Test
  void withoutQuotasNothingIsChecked() {
    store(PLAIN, 0, 0);
    apply(new RowChanges().put(RowKeys.bucket("plain"), BucketCodec.encode(PLAIN)));
    assertSame(WriteLimits.NONE, quotas.nextBatch());
    store(PLAIN, 0, 0);
    apply(decide(new IndexCall.DeleteBucket(PLAIN)));
    assertSame(WriteLimits.NONE, quotas.nextBatch());
  }

  @Test
  void accountCountsItsOtherBucketsAndOtherGroups() {
    var other = store(Samples.bucket("other", 2), 1000, 1000);
    store(PLAIN, 1000, 1000);
    apply(decide(put(other, "k", 30)));
    quotas.limitAccounts(
        () -> Map.of(PLAIN.account(), new Quota(Optional.of(100L), Optional.empty())),
        account -> quotas.useOf(account).plus(new QuotaUse(50, 1)));
    var batch = quotas.nextBatch();
    assertEquals(Optional.empty(), refusal(batch, decide(put(PLAIN, "a", 20))));
    assertEquals(Optional.of(Failure.QUOTA_EXCEEDED), refusal(batch, decide(put(other, "b", 1))));
  }

  @Test
  void accountWithAQuotaAndOlderBucketsInTheRegionCanOnlyShrinkHere() {
    store(PLAIN, 1000, 1000);
    apply(decide(put(PLAIN, "k", 30)));
    try (var region = new IndexRows(folder.resolve("region"))) {
      var older = RowKeys.bucket("older");
      var row = BucketCodec.encode(Samples.bucket("older", 2));
      region.apply(new LogPosition(1, 1), new RowChanges().put(older, row).encode());
      var own = Map.of("region", new GroupQuotas(region.counters()), "objects", quotas);
      var all = new Quotas((_, _, _) -> fail(), own, _ -> "objects", List::of);
      assertEquals(Optional.empty(), refusal(quotas.nextBatch(), decide(put(PLAIN, "a", 1))));

      var quota = new Quota(Optional.of(100L), Optional.empty());
      all.start(() -> Map.of(PLAIN.account(), quota));
      assertEquals(
          Optional.of(Failure.INVALID_BUCKET_STATE),
          refusal(quotas.nextBatch(), decide(put(PLAIN, "a", 1))));
      assertEquals(Optional.empty(), refusal(quotas.nextBatch(), decide(put(PLAIN, "k", 20))));

      region.apply(new LogPosition(1, 2), new RowChanges().delete(older).encode());
      var batch = quotas.nextBatch();
      assertEquals(Optional.empty(), refusal(batch, decide(put(PLAIN, "a", 70))));
      assertEquals(Optional.of(Failure.QUOTA_EXCEEDED), refusal(batch, decide(put(PLAIN, "b", 1))));
    }
  }

  @Test
  void replicaThatIsBeingFilledCountsOnlyWhenItLeads() {
    store(PLAIN, 1000, 1000);
    apply(decide(put(PLAIN, "k", 30)));
    try (var region = new IndexRows(folder.resolve("region"))) {
      var reported = new IndexReply.Uses(Optional.of(Map.of(PLAIN.account(), new QuotaUse(90, 3))));
      var all =
          new Quotas(
              (_, _, _) -> CompletableFuture.completedStage(reported),
              Map.of("region", new GroupQuotas(region.counters()), "objects", quotas),
              _ -> "objects",
              () -> List.of("objects"));
      all.start(Map::of);
      assertEquals(Optional.empty(), all.useOfAccount(PLAIN.account()));
      all.askZones();
      assertEquals(Optional.of(new QuotaUse(90, 3)), all.useOfAccount(PLAIN.account()));
      assertEquals(new QuotaUse(30, 1), quotas.useEverywhere(PLAIN.account()));
    }
  }

  /** As a restore writes them, parts come before their uploads. */
  @Test
  void uploadsAreCountedAgainAfterARestartAndOnAnotherReplica() throws IOException {
    var bucket = store(PLAIN, 1_000_000, 1_000_000);
    var parts = new RowChanges();
    var uploads = new RowChanges();
    for (int upload = 1000; upload < 4000; upload++) {
      var group = RowKeys.uploadGroup("k", "u" + upload);
      parts.put(
          RowKeys.extent(bucket.id(), group, 1),
          ExtentCodec.encode(extent(1, 10), Optional.empty()));
      uploads.put(
          RowKeys.upload(bucket.id(), "k", "u" + upload),
          UploadCodec.encode(Samples.upload("k", "u" + upload)));
    }
    apply(parts);
    apply(uploads);
    assertEquals(new QuotaUse(30_000, 3000), use(rows));
    rows.persist();
    close();
    open();

    assertFalse(rows.counters().knowsUse());
    var early = decide(put(bucket, "k", 1));
    assertEquals(Optional.of(Failure.UNAVAILABLE), refusal(quotas.nextBatch(), early));
    for (var id : List.of("u1000", "u3999")) {
      var abort = decide(new IndexCall.AbortUpload(bucket, "k", id));
      assertEquals(Optional.empty(), refusal(quotas.nextBatch(), abort));
      apply(abort);
    }
    for (var id : List.of("u1001", "u3998")) {
      apply(decide(new IndexCall.PutPart(bucket, "k", id, extent(2, 7), List.of())));
    }
    countAll(rows);
    assertEquals(new QuotaUse(29_994, 2998), use(rows));

    var snapshot = new ByteArrayOutputStream();
    rows.writeSnapshot(snapshot);
    try (var replica = new IndexRows(folder.resolve("replica"))) {
      replica.installSnapshot(new ByteArrayInputStream(snapshot.toByteArray()));
      countAll(replica);
      assertEquals(use(rows), use(replica));
      var tooMuch = new IndexCall.CheckRoom(PLAIN, 1_000_000);
      assertThrows(StoreException.class, () -> new GroupQuotas(replica.counters()).answer(tooMuch));
    }
  }

  private static void countAll(IndexRows of) {
    boolean more = true;
    while (more) {
      more = of.countNext();
    }
    assertTrue(of.counters().knowsUse());
  }
}
