package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing.Write;
import coffer.node.index.call.IndexCall;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BucketDecisionsTest {
  private final MapView view = new MapView();
  private final Bucket bucket = Samples.bucket("b", 1);

  @Test
  void ofClosingAZoneAndCreatingABucketOnlyTheFirstSucceeds() {
    assertTrue(view.apply(BucketDecisions.closeZone(view, true)));
    assertThrows(StoreException.class, () -> BucketDecisions.create(view, bucket));
    var saved = new RowChanges().put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
    assertThrows(StoreException.class, () -> RestoreDecision.restore(view, saved.encode()));

    assertTrue(view.apply(BucketDecisions.closeZone(view, false)));
    assertEquals(Optional.empty(), view.apply(BucketDecisions.create(view, bucket)));
    assertFalse(view.apply(BucketDecisions.closeZone(view, true)));
  }

  @Test
  void bucketNamesAreUnique() {
    assertEquals(Optional.empty(), view.apply(BucketDecisions.create(view, bucket)));
    var second = Samples.bucket("b", 2);
    assertEquals(Optional.of(bucket), view.apply(BucketDecisions.create(view, second)));
    assertEquals(Optional.of(bucket), BucketDecisions.find(view, "b"));
  }

  @Test
  void changeRequiresCurrentVersion() {
    view.apply(BucketDecisions.create(view, bucket));
    var changed = bucket.withPolicy(Optional.of("{}"));
    var stored = view.apply(BucketDecisions.replace(view, changed));
    assertEquals(Optional.of(changed.withVersion(2)), stored);
    assertEquals(Optional.empty(), view.apply(BucketDecisions.replace(view, changed)));
    assertEquals(stored, BucketDecisions.find(view, "b"));
    assertRefused(
        Failure.NO_SUCH_BUCKET, () -> BucketDecisions.replace(view, Samples.bucket("b", 9)));
  }

  @Test
  void onlyEmptyBucketsAreDeleted() {
    view.apply(BucketDecisions.create(view, bucket));
    view.apply(
        ObjectDecisions.put(
            view, bucket, Samples.object("k", "e"), WriteCondition.NONE, Samples.NOW));
    assertRefused(
        Failure.BUCKET_NOT_EMPTY, () -> BucketDecisions.delete(view, bucket, Samples.NOW));
    view.apply(ObjectDecisions.delete(view, bucket, "k", WriteCondition.NONE, Samples.NOW));
    assertRefused(
        Failure.NO_SUCH_BUCKET,
        () -> BucketDecisions.delete(view, Samples.bucket("b", 2), Samples.NOW));
    view.apply(BucketDecisions.delete(view, bucket, Samples.NOW));
    assertEquals(Optional.empty(), BucketDecisions.find(view, "b"));
  }

  @Test
  void bucketsAreListedInPages() {
    for (var i = 1; i <= 5; i++) {
      view.apply(BucketDecisions.create(view, Samples.bucket("b" + i, i)));
    }
    assertEquals(List.of("b1", "b2"), names("", 2));
    assertEquals(List.of("b3", "b4"), names("b2", 2));
    assertEquals(List.of("b5"), names("b4", 2));
    assertEquals(
        List.of(), BucketDecisions.list(view, new IndexCall.ListBuckets("111111111111", "", 10)));
  }

  private List<String> names(String after, int limit) {
    return BucketDecisions.list(view, new IndexCall.ListBuckets("000000000000", after, limit))
        .stream()
        .map(Bucket::name)
        .toList();
  }

  private boolean write(Write... writes) {
    return view.apply(KeyRingDecisions.write(view, List.of(writes)));
  }

  @Test
  void keyRingWritesAreAtomic() {
    var value = new byte[] {1};
    assertTrue(write(new Write("a", 0, value), new Write("b", 0, value)));
    assertFalse(write(new Write("a", 0, value)));
    assertFalse(write(new Write("a", 1, value), new Write("b", 2, value)));
    assertTrue(write(new Write("a", 1, value), new Write("b", 1, null)));
    assertFalse(write(new Write("b", 1, value)));
    assertTrue(write(new Write("a", 2, null)));
    assertEquals(0, view.count(RowKeys.KEY_RING));
    assertThrows(
        IllegalArgumentException.class,
        () -> write(new Write("a", 0, value), new Write("a", 1, null)));
  }
}
