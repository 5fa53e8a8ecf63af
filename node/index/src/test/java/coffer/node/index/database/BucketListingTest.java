package coffer.node.index.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.BucketLimits;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.BucketOutlines;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowCursor;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the listing and counting of buckets from the outlines that a replica keeps. */
final class BucketListingTest {
  private static final List<String> ACCOUNTS = List.of("000000000000", "111111111111");

  @TempDir Path folder;

  /** The rows of a view with only its outlines, or with all but these. */
  private record Restricted(IndexView view, boolean inMemory) implements IndexView {
    @Override
    public Optional<byte[]> get(byte[] key) {
      assertEquals(false, inMemory && key[0] == RowKeys.BUCKET, "a bucket's row was read");
      return view.get(key);
    }

    @Override
    public RowCursor cursorUpTo(byte[] end) {
      assertEquals(false, inMemory, "rows were scanned");
      return view.cursorUpTo(end);
    }

    @Override
    public Optional<BucketOutlines> outlines() {
      return view.outlines().filter(_ -> inMemory);
    }
  }

  private static Bucket bucket(String name, int id, String account) {
    var sample = Samples.bucket(name, id);
    return new Bucket(
        name,
        sample.kind(),
        sample.id(),
        account,
        sample.region(),
        sample.zone(),
        sample.locationType(),
        sample.created(),
        sample.configuration(),
        1);
  }

  private static void apply(IndexRows rows, RowChanges changes) {
    rows.apply(new LogPosition(1, rows.applied().index() + 1), changes.encode());
  }

  private static RowChanges put(RowChanges changes, Bucket bucket) {
    return changes.put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
  }

  private static List<Bucket> list(IndexView view, IndexCall.ListBuckets call) {
    return ((IndexReply.Buckets) CallDecisions.read(view, call)).buckets();
  }

  /** Rows without a key are not authenticated, so those from before a start are read again. */
  @Test
  void outlinesAgreeWithTheRowsAndReadNoneThatWasWrittenSinceTheStart() {
    var random = new Random(1);
    for (boolean restarted : List.of(false, true)) {
      try (var rows = new IndexRows(folder)) {
        for (int step = 1; step <= 200; step++) {
          var name = "b" + random.nextInt(30);
          var bucket =
              bucket(name, step, ACCOUNTS.get(random.nextInt(2)))
                  .withLifecycle(Optional.of("rules"));
          apply(
              rows,
              random.nextInt(4) == 0
                  ? new RowChanges().delete(RowKeys.bucket(name))
                  : put(new RowChanges(), bucket));
          var account = step % 3 == 2 ? Buckets.ANY_ACCOUNT : ACCOUNTS.get(step % 3);
          var call =
              new IndexCall.ListBuckets(account, "b" + random.nextInt(30), 1 + random.nextInt(9));
          var listed = rows.read(view -> list(restarted ? view : new Restricted(view, true), call));
          assertEquals(rows.read(view -> list(new Restricted(view, false), call)), listed);
          listed.forEach(outline -> assertEquals(Optional.of(""), outline.lifecycle()));
        }
        rows.persist();
      }
    }
  }

  @Test
  void pageOfWholeBucketsIsRefusedRatherThanShortOrHuge() {
    try (var rows = new IndexRows(folder)) {
      var all = new ArrayList<Bucket>();
      for (int i = 1; i <= 9; i++) {
        all.add(Samples.bucket("b" + i, i).withLifecycle(Optional.of("x".repeat(1 << 20))));
        apply(rows, put(new RowChanges(), all.getLast()));
      }
      var few = new IndexCall.ListBuckets(Buckets.ANY_ACCOUNT, "", 2, Optional.empty());
      var many = new IndexCall.ListBuckets(Buckets.ANY_ACCOUNT, "", 9, Optional.empty());

      assertEquals(all.subList(0, 2), rows.read(view -> list(view, few)));
      assertThrows(StoreException.class, () -> rows.read(view -> list(view, many)));
    }
  }

  @Test
  void accountHasTenThousandBucketsAtMost() {
    try (var rows = new IndexRows(folder)) {
      var changes = new RowChanges();
      for (int i = 1; i < 10_000; i++) {
        put(changes, bucket("b" + i, i, ACCOUNTS.getFirst()));
      }
      apply(rows, changes);
      create(rows, bucket("last", 10_000, ACCOUNTS.getFirst()));
      var further = bucket("further", 10_001, ACCOUNTS.getFirst());

      assertEquals(
          Failure.TOO_MANY_BUCKETS,
          assertThrows(StoreException.class, () -> create(rows, further)).failure());
      create(rows, bucket("other", 10_002, ACCOUNTS.getLast()));
      apply(rows, new RowChanges().delete(RowKeys.bucket("last")));
      create(rows, further);
    }
  }

  private static void create(IndexRows rows, Bucket bucket) {
    var call = new IndexCall.CreateBucket(bucket);
    rows.read(
        view -> {
          BucketLimits.DEFAULT.check(view, call);
          return call;
        });
    apply(
        rows,
        rows.decide(view -> CallDecisions.decide(view, call, Samples.NOW, Optional::empty))
            .changes());
  }
}
