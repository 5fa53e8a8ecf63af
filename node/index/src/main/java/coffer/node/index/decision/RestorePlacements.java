package coffer.node.index.decision;

import coffer.node.index.decision.RestoredObjects.Item;
import coffer.node.index.record.RestorePlacement;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.VersionRow;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.PartKeys;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The place of a backup's objects in a bucket that is in use. A key that has an object keeps it
 * unless {@code overwrite} is set, and no version is ever lost. Pure functions.
 */
record RestorePlacements(IndexView view, Bucket bucket, boolean overwrite) {
  RestorePlacement of(Item item) {
    return switch (item) {
      case Item.Current(var key, var row) -> ofCurrent(key, row);
      case Item.Older(var key, var row) -> ofOlder(key, row);
    };
  }

  /** As {@link #of(Item)}, but an object that nobody could read does not take another's place. */
  RestorePlacement of(Item item, Predicate<String> enabled) {
    var placement = of(item);
    var saved =
        switch (item) {
          case Item.Current current -> Optional.of(current.row());
          case Item.Older older -> older.row().object();
        };
    if (saved.isEmpty()) {
      return placement;
    }
    var info = saved.get().info();
    boolean ownKeyUsable = info.encryption().kmsKeyArn().stream().allMatch(enabled);
    boolean partKeysUsable = PartKeys.of(info.headers()).stream().allMatch(enabled);
    boolean makesUnreadable =
        switch (placement) {
          case CURRENT, ON_TOP ->
              !(ownKeyUsable && partKeysUsable)
                  && ObjectDecisions.row(view, bucket, item.key()).isPresent();
          // The version that is mended has the same encryption, and so needs that key already.
          case MENDED -> !partKeysUsable;
          case THERE, KEPT, KEY_UNUSABLE, UNVERSIONED, OLDER -> false;
        };
    return makesUnreadable ? RestorePlacement.KEY_UNUSABLE : placement;
  }

  private RestorePlacement ofCurrent(String key, ObjectRow row) {
    var present = ObjectDecisions.row(view, bucket, key);
    if (isSameWrite(present, Optional.of(row))) {
      return overwrite ? RestorePlacement.MENDED : RestorePlacement.THERE;
    }
    boolean stays = present.isPresent() && !overwrite;
    if (bucket.versioning().isEmpty()) {
      return stays ? RestorePlacement.KEPT : RestorePlacement.ON_TOP;
    }
    var version = row.versionOrNull();
    boolean vacant = isVacant(key, version);
    boolean newest = version.order() > latestOrder(key);
    if (stays) {
      return vacant && !newest ? RestorePlacement.OLDER : RestorePlacement.KEPT;
    }
    return vacant && newest ? RestorePlacement.CURRENT : RestorePlacement.ON_TOP;
  }

  private RestorePlacement ofOlder(String key, VersionRow row) {
    if (bucket.versioning().isEmpty()) {
      return RestorePlacement.UNVERSIONED;
    }
    var known = VersionDecisions.version(view, bucket, key, row.version().id());
    if (known.isPresent() && row.object().isEmpty()) {
      return RestorePlacement.THERE;
    }
    if (isSameWrite(known.flatMap(VersionRow::object), row.object())) {
      return overwrite ? RestorePlacement.MENDED : RestorePlacement.THERE;
    }
    // With overwrite, the backup's own object comes on top first.
    return isVacant(key, row.version()) && (overwrite || !isAboveObject(key, row.version()))
        ? RestorePlacement.OLDER
        : RestorePlacement.KEPT;
  }

  /** Whether the key has an object that is older than this version. */
  boolean isAboveObject(String key, ObjectVersion version) {
    return ObjectDecisions.row(view, bucket, key)
        .filter(present -> present.versionOrNull().order() < version.order())
        .isPresent();
  }

  /** Of the key's newest version or delete marker; 0 without any. */
  long latestOrder(String key) {
    return VersionDecisions.latest(view, bucket, key).map(row -> row.version().order()).orElse(0L);
  }

  /** Whether no version of the key has this one's id or order. */
  private boolean isVacant(String key, ObjectVersion version) {
    return VersionDecisions.version(view, bucket, key, version.id()).isEmpty()
        && latestOrder(key) != version.order()
        && view.get(RowKeys.version(bucket.id(), key, version.order())).isEmpty();
  }

  /** A restore keeps all of these, and no two writes have them in common. */
  private static boolean isSameWrite(Optional<ObjectRow> present, Optional<ObjectRow> saved) {
    if (present.isEmpty() || saved.isEmpty()) {
      return false;
    }
    var one = present.get().info();
    var other = saved.get().info();
    return one.lastModified().equals(other.lastModified())
        && one.etag().equals(other.etag())
        && one.size() == other.size()
        && one.encryption().equals(other.encryption())
        && present.get().extents() == saved.get().extents();
  }
}
