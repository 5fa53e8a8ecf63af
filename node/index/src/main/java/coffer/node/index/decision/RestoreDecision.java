package coffer.node.index.decision;

import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.Optional;

/**
 * The decision about rows of a backup. Buckets, KMS keys and identities that exist stay as they
 * are, and so do extents and locked objects: an interrupted restore is repeated while clients may
 * already use what it has restored. A pure function.
 */
public final class RestoreDecision {
  /** The id of the row of the key ring that is there while a whole store is being restored. */
  public static final String MARK = "restore";

  private RestoreDecision() {}

  /** Whether a whole store is being restored, by the region's rows. */
  static boolean isUnfinished(IndexView region) {
    return region.get(RowKeys.keyRing(MARK)).isPresent();
  }

  static Decision<Void> restore(IndexView view, byte[] encoded) {
    if (isOfObjects(encoded)) {
      return ObjectRestoreDecision.restore(view, RestoredObjects.decode(encoded));
    }
    BucketDecisions.requireOpenZone(view);
    var changes = new RowChanges();
    RowChanges.decode(encoded)
        .rows()
        .forEach(
            (key, row) -> {
              var value = row.orElseThrow();
              if (isNew(view, key, value)) {
                changes.put(key, value);
              }
            });
    return BucketDecisions.done(changes);
  }

  /** Whether a call restores objects into a bucket that is in use, and not a whole store. */
  public static boolean isOfObjects(byte[] encoded) {
    return encoded.length > 0 && encoded[0] == RestoredObjects.VERSION;
  }

  /** A delete marker that follows a version at once, the same for each call. */
  public static VersionRow markerAbove(ObjectRow object) {
    return VersionRow.marker(
        new ObjectVersion(object.versionOrNull().order() + 1, object.tail(), false),
        object.info().lastModified());
  }

  private static boolean isNew(IndexView view, byte[] key, byte[] value) {
    if (key[0] == RowKeys.EXTENT) {
      return isNewExtent(view, key, value);
    }
    if (key[0] == RowKeys.OBJECT || key[0] == RowKeys.VERSION) {
      return view.get(key).filter(present -> isLocked(key[0], present)).isEmpty();
    }
    if (key[0] != RowKeys.BUCKET && key[0] != RowKeys.KEY_RING) {
      return true;
    }
    var present = view.get(key);
    if (key[0] == RowKeys.BUCKET
        && present.isPresent()
        && !BucketCodec.id(present.get()).equals(BucketCodec.id(value))) {
      throw new StoreException(Failure.BUCKET_EXISTS);
    }
    if (key[0] == RowKeys.BUCKET && present.isEmpty() && GroupDecisions.objectsAreReady(view)) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "The region takes no buckets, since the cluster has index nodes.");
    }
    return present.isEmpty();
  }

  /** One that is there may be a part that was replaced. Garbage is deleted whoever names it. */
  private static boolean isNewExtent(IndexView view, byte[] key, byte[] value) {
    if (view.get(key).isPresent()) {
      return false;
    }
    if (ExtentCodec.blobId(value).filter(id -> GarbageDecisions.isGarbage(view, id)).isPresent()) {
      throw new StoreException(
          Failure.INVALID_REQUEST, "The data was restored and deleted already.");
    }
    return true;
  }

  private static boolean isLocked(byte kind, byte[] row) {
    var object =
        kind == RowKeys.OBJECT
            ? Optional.of(ObjectRow.decode("", row))
            : VersionRow.decode("", row).object();
    return object.filter(LockDecisions::hasLock).isPresent();
  }
}
