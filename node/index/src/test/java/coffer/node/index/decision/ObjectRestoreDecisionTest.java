package coffer.node.index.decision;

import static coffer.node.index.record.RestorePlacement.CURRENT;
import static coffer.node.index.record.RestorePlacement.KEPT;
import static coffer.node.index.record.RestorePlacement.MENDED;
import static coffer.node.index.record.RestorePlacement.OLDER;
import static coffer.node.index.record.RestorePlacement.ON_TOP;
import static coffer.node.index.record.RestorePlacement.THERE;
import static coffer.node.index.record.RestorePlacement.UNVERSIONED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.index.record.RestorePlacement;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.lock.ObjectLock;
import coffer.store.replication.ReplicationState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Objects of a backup meet those of a bucket that is in use. All have the key {@code k}. */
final class ObjectRestoreDecisionTest {
  private final MapView view = new MapView();
  private Bucket bucket = Samples.bucket("b", 1);
  private int blobs;

  private void create(Optional<Versioning> versioning) {
    bucket = versioning.map(bucket::withVersioning).orElse(bucket);
    view.apply(BucketDecisions.create(view, bucket));
  }

  private static ObjectVersion version(long order) {
    return new ObjectVersion(order, order, false);
  }

  /** Adds the extent of a new blob, as each restore does. */
  private ObjectRow object(String etag, ObjectVersion version, RowChanges rows) {
    var extent = Samples.extent(1, ++blobs, 5, Samples.run(blobs));
    var row = ObjectRow.of(Samples.object("k", etag, extent)).withVersion(version);
    rows.put(
        RowKeys.extent(bucket.id(), row.group(), 1), ExtentCodec.encode(extent, row.sealedKey()));
    return row;
  }

  private RowChanges current(String etag, ObjectVersion version) {
    var rows = new RowChanges();
    return rows.put(RowKeys.object(bucket.id(), "k"), object(etag, version, rows).encode());
  }

  private RowChanges older(String etag, ObjectVersion version) {
    var rows = new RowChanges();
    return add(VersionRow.of(object(etag, version, rows)), rows);
  }

  private RowChanges marker(long order) {
    return add(VersionRow.marker(version(order), Samples.NOW), new RowChanges());
  }

  private RowChanges add(VersionRow row, RowChanges rows) {
    return rows.put(RowKeys.version(bucket.id(), "k", row.version().order()), row.encode());
  }

  private RestorePlacement restore(RowChanges rows, boolean overwrite) {
    var call = new RestoredObjects("b", bucket.id(), overwrite, Samples.NOW, rows);
    var plan = call.plan(view, _ -> true).getFirst();
    view.apply(RestoreDecision.restore(view, call.encode()));
    return plan;
  }

  private String etag() {
    return ObjectDecisions.row(view, bucket, "k").map(row -> row.info().etag()).orElse("none");
  }

  private String etag(String versionId) {
    var found = ObjectDecisions.find(view, bucket, "k", Optional.of(versionId));
    return found.orElseThrow().info().etag();
  }

  @Test
  void objectStaysUnlessOverwritten() {
    create(Optional.empty());
    assertEquals(ON_TOP, restore(current("a", version(5)), false));
    assertEquals(THERE, restore(current("a", version(5)), false));
    assertEquals(KEPT, restore(current("b", version(6)), false));
    assertEquals(UNVERSIONED, restore(older("c", version(4)), true));
    assertEquals("a", etag());
    assertEquals(List.of(), view.garbage());
    assertEquals(1, view.count(RowKeys.EXTENT));
    assertEquals(ON_TOP, restore(current("b", version(6)), true));
    assertEquals("b", etag(ObjectVersion.NULL));
    assertEquals(List.of(1), view.garbage());
  }

  @Test
  void restoredVersionClaimsNoReplication() {
    create(Optional.of(Versioning.ENABLED));
    var rows = new RowChanges();
    var sent = object("a", version(5), rows).with(new ReplicationState("far/copy=COMPLETED"));
    restore(rows.put(RowKeys.object(bucket.id(), "k"), sent.encode()), false);
    var restored = ObjectDecisions.row(view, bucket, "k").orElseThrow();
    assertEquals(ReplicationState.NONE, ReplicationState.of(restored.info()));
  }

  @Test
  void versionsKeepTheirIds() {
    create(Optional.of(Versioning.ENABLED));
    assertEquals(CURRENT, restore(current("new", version(9)), false));
    assertEquals(OLDER, restore(older("old", version(5)), false));
    assertEquals(OLDER, restore(older("first", new ObjectVersion(2, 0, true)), false));
    assertEquals(THERE, restore(older("old", version(5)), false));
    assertEquals("new", etag());
    assertEquals("old", etag(version(5).id()));
    assertEquals("first", etag(ObjectVersion.NULL));
  }

  @Test
  void deletedObjectComesBackAboveItsMarker() {
    create(Optional.of(Versioning.SUSPENDED));
    restore(marker(20), false);
    restore(older("null", new ObjectVersion(2, 0, true)), false);
    assertEquals(ON_TOP, restore(current("a", version(9)), false));
    assertEquals(THERE, restore(current("a", version(9)), false));
    assertEquals("a", etag());
    assertEquals("null", etag(ObjectVersion.NULL));
    assertEquals(List.of(), view.garbage());
  }

  @Test
  void nothingOfTheBackupHidesAnObject() {
    create(Optional.of(Versioning.ENABLED));
    restore(current("live", version(5)), false);
    assertEquals(KEPT, restore(current("newer", version(9)), false));
    restore(marker(8), true);
    restore(older("between", version(7)), true);
    assertEquals("live", etag());
    assertEquals(0, view.count(RowKeys.VERSION));
  }

  @Test
  void olderVersionDoesNotPassForObjectThatWasLeftOut() {
    create(Optional.of(Versioning.ENABLED));
    restore(older("old", version(5)), false);
    assertEquals("none", etag());
    var latest = VersionDecisions.latest(view, bucket, "k").orElseThrow();
    assertEquals(Optional.empty(), latest.object());
    assertEquals("old", etag(version(5).id()));
  }

  @Test
  void overwritingTheSameVersionReplacesOnlyItsData() {
    create(Optional.of(Versioning.ENABLED));
    restore(current("new", version(9)), false);
    restore(older("old", version(5)), false);
    var rows = current("new", version(9));
    assertEquals(MENDED, restore(rows, true));
    // The same call again must not make its own blob garbage.
    restore(rows, true);
    assertEquals(MENDED, restore(older("old", version(5)), true));
    assertEquals(List.of(1, 2), view.garbage());
    assertEquals(1, view.count(RowKeys.VERSION));
    assertEquals("new", etag(version(9).id()));
    assertEquals("old", etag(version(5).id()));
  }

  @Test
  void objectWithoutItsExtentIsNotWritten() {
    create(Optional.empty());
    var row = object("a", version(5), new RowChanges());
    restore(new RowChanges().put(RowKeys.object(bucket.id(), "k"), row.encode()), false);
    assertEquals("none", etag());
  }

  @Test
  void lockDoesNotComeIntoBucketWithoutObjectLock() {
    create(Optional.empty());
    var rows = new RowChanges();
    var held = object("a", version(5), rows).withHeader(ObjectLock.LEGAL_HOLD, ObjectLock.ON);
    restore(rows.put(RowKeys.object(bucket.id(), "k"), held.encode()), false);
    assertFalse(LockDecisions.hasLock(ObjectDecisions.row(view, bucket, "k").orElseThrow()));
  }

  @Test
  void bucketThatWasMadeAgainIsRefused() {
    view.apply(BucketDecisions.create(view, Samples.bucket("b", 2)));
    var call = new RestoredObjects("b", bucket.id(), false, Samples.NOW, current("a", version(5)));
    MapView.assertRefused(
        Failure.NO_SUCH_BUCKET, () -> RestoreDecision.restore(view, call.encode()));
  }
}
