package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ChosenGroupsCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.node.peer.placement.ChosenGroups;
import coffer.node.peer.placement.Scope;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RestoreDecisionTest {
  private static final byte[] KEY = RowKeys.keyRing("iam/000000000000/user/ann");

  private final MapView view = new MapView();
  private final Bucket bucket = Samples.bucket("b", 1);

  private static byte[] backup(Bucket bucket, byte identity) {
    var rows = new RowChanges();
    rows.put(KEY, new byte[] {identity});
    rows.put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
    return rows.encode();
  }

  @Test
  void repeatedRestoreKeepsLaterChanges() {
    view.apply(RestoreDecision.restore(view, backup(bucket, (byte) 1)));
    assertEquals(Optional.of(bucket), BucketDecisions.find(view, "b"));
    var changed = view.apply(BucketDecisions.replace(view, bucket.withPolicy(Optional.of("{}"))));
    view.apply(RestoreDecision.restore(view, backup(bucket, (byte) 2)));
    assertEquals(changed, BucketDecisions.find(view, "b"));
    assertArrayEquals(new byte[] {1}, view.get(KEY).orElseThrow());
  }

  @Test
  void extentNeitherReplacesAPartNorNamesGarbage() {
    view.apply(BucketDecisions.create(view, bucket));
    view.apply(UploadDecisions.create(view, bucket, Samples.upload("k", "u")));
    putPart(1);
    var key = RowKeys.extent(bucket.id(), RowKeys.uploadGroup("k", "u"), 1);
    var saved = new RowChanges().put(key, view.get(key).orElseThrow()).encode();
    putPart(2);
    var replaced = view.get(key).orElseThrow();

    view.apply(RestoreDecision.restore(view, saved));
    assertArrayEquals(replaced, view.get(key).orElseThrow());

    view.apply(UploadDecisions.abort(view, bucket, "k", "u", Samples.NOW));
    assertRefused(Failure.INVALID_REQUEST, () -> RestoreDecision.restore(view, saved));
  }

  private void putPart(int blob) {
    var part = Samples.extent(1, blob, 10, Samples.run(blob));
    view.apply(UploadDecisions.putPart(view, bucket, "k", "u", part, List.of(), Samples.NOW));
  }

  private static byte[] objects(long revision, State state) {
    var group = ChosenGroup.planned("objects", new Scope.Region(), Set.of()).with(state);
    return ChosenGroupsCodec.encode(new ChosenGroups(revision, List.of(group), Optional.empty()));
  }

  private void put(byte[] key, byte[] value) {
    view.apply(BucketDecisions.done(new RowChanges().put(key, value)));
  }

  @Test
  void regionGetsNoFurtherBucketOnceIndexNodesAreReady() {
    view.apply(RestoreDecision.restore(view, backup(bucket, (byte) 1)));
    put(ChosenGroupsCodec.key(), objects(1, State.READY));

    view.apply(RestoreDecision.restore(view, backup(bucket, (byte) 1)));
    var other = backup(Samples.bucket("other", 2), (byte) 1);
    assertRefused(Failure.INVALID_REQUEST, () -> RestoreDecision.restore(view, other));
  }

  @Test
  void indexNodesDoNotBecomeReadyDuringRestore() {
    put(ChosenGroupsCodec.key(), objects(1, State.FORMING));
    var mark = RowKeys.keyRing(RestoreDecision.MARK);
    put(mark, new byte[] {1});
    assertTrue(view.apply(GroupDecisions.store(view, objects(2, State.FORMING))));
    assertRefused(
        Failure.INVALID_REQUEST, () -> GroupDecisions.store(view, objects(3, State.READY)));

    view.apply(BucketDecisions.done(new RowChanges().delete(mark)));
    assertTrue(view.apply(GroupDecisions.store(view, objects(3, State.READY))));
  }

  @Test
  void bucketOfClientIsNotReplaced() {
    view.apply(BucketDecisions.create(view, Samples.bucket("b", 2)));
    assertRefused(
        Failure.BUCKET_EXISTS, () -> RestoreDecision.restore(view, backup(bucket, (byte) 1)));
  }
}
