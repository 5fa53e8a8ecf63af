package coffer.node.index.decision;

import coffer.node.index.record.Extent;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.PartKeys;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The decision to put an object under another KMS key. Pure functions. */
final class KeyDecisions {
  /** Leaves room for the row of the object and the answer in one log entry. */
  private static final long CHANGES_BYTES_MAX = (3L << 20) - (64 << 10);

  private KeyDecisions() {}

  /**
   * Replaces the keys of all streams of an object at once.
   *
   * @param trusted the time by which retention ends, see {@link LockDecisions}
   */
  static Decision<Optional<ObjectRecord>> reencrypt(
      IndexView view,
      Bucket bucket,
      String key,
      Optional<String> versionId,
      NewKeys keys,
      boolean despiteLock,
      Supplier<Optional<Instant>> trusted) {
    var streams = new RowChanges();
    var decision =
        VersionDecisions.change(
            view,
            bucket,
            key,
            versionId,
            row -> {
              // A locked version under SSE-S3 must not come to need a key that can be deleted.
              if (!despiteLock || !row.info().encryption().algorithm().usesKms()) {
                requireUnlocked(row, trusted);
              }
              NewKeys.requireMovable(row.info(), keys.encryption(), trusted.get());
              requireSame(ObjectDecisions.withoutData(view, bucket, row), keys);
              var wrapped = keys.wrappedKeys().iterator();
              row.forEachExtent(
                  view,
                  bucket.id(),
                  (extentKey, stored) -> {
                    var extent =
                        ExtentCodec.decode(stored, row.sealedKey())
                            .rewrapped(keys.sealedKey(), wrapped.next());
                    streams.put(
                        extentKey, ExtentCodec.encode(extent, Optional.of(keys.sealedKey())));
                    if (streams.bytes() > CHANGES_BYTES_MAX) {
                      throw NewKeys.tooMany();
                    }
                  });
              return row.withHeader(PartKeys.HEADER, "").under(keys.encryption(), keys.sealedKey());
            });
    decision.changes().addAll(streams);
    return decision;
  }

  private static void requireUnlocked(ObjectRow row, Supplier<Optional<Instant>> trusted) {
    try {
      LockDecisions.requireDeletable(Optional.of(row), false, trusted);
    } catch (StoreException locked) {
      throw NewKeys.locked();
    }
  }

  private static void requireSame(List<Extent> extents, NewKeys keys) {
    boolean same =
        extents.size() == keys.before().size() && extents.size() == keys.wrappedKeys().size();
    for (int at = 0; same && at < extents.size(); at++) {
      same = Arrays.equals(extents.get(at).wrappedKey(), keys.before().get(at));
    }
    if (!same) {
      throw new StoreException(Failure.CONFLICT);
    }
  }
}
